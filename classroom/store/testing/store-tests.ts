import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createFakeRecord } from '../../../grader/verdict/testing/fake-record.ts';
import type { ClassStore } from '../class-store.ts';
import type { JobQueue, NewJob, TryResult } from '../job-queue.ts';
import type { StoredLearner, StoredWork } from '../parse-rows.ts';

/** A class whose store is tested. */
export interface TestedClass {
  /** The store of this class, each time another connection with the same. */
  open(): Promise<ClassStore>;
  openCopy(): Promise<ClassStore>;
  /** Lets time pass for the leases of jobs. */
  pass(ms: number): Promise<void>;
  /** Removes all of it. */
  end(): Promise<void>;
}

const minute = 60_000;
const job = (id: string): NewJob => ({
  id,
  exercise: 'etcd/watch',
  tree: `tree of ${id}`,
  file: 'f.ts',
  suite: 's',
});
const work = (learner: string, id: string | null): StoredWork => {
  return {
    learner,
    exercise: 'etcd/watch',
    job: id,
    missing: id === null ? 'not-submitted' : null,
  };
};
const learner = (id: string): StoredLearner => ({
  id,
  name: id,
  email: '',
  group: '',
  extension: null,
  entry: `/in/${id}`,
  kind: 'folder',
  tree: 't',
  submittedMs: 1,
  problem: null,
  remarks: [],
  inRoster: true,
});

/** What every store of a class must do, whatever it is made of. */
export function testClassStore(begin: () => Promise<TestedClass>): void {
  let tested: TestedClass;
  let store: ClassStore;
  let queue: JobQueue;

  beforeEach(async () => {
    tested = await begin();
    store = await tested.open();
    queue = store.queue;
    await queue.put([job('a'), job('b')]);
    await enroll([learner('ada'), learner('bob')], [work('ada', 'a'), work('bob', 'b')]);
  });

  /** Enrolls the class, and begins a run. */
  async function enroll(learners: StoredLearner[], works: StoredWork[]): Promise<void> {
    await store.data.enroll(learners, works);
    await queue.startRun(() => true);
  }

  afterEach(async () => {
    await store.close();
    await tested.end();
  });

  describe('a job', () => {
    it('is claimed by one owner and recorded once', async () => {
      expect(await queue.claim('x', minute)).toMatchObject([{ id: 'a', tries: 0 }]);
      expect(await queue.claim('y', minute)).toMatchObject([{ id: 'b' }]);
      expect(await queue.claim('z', minute)).toEqual([]);
      expect(await queue.record('a', 'y', { record: createFakeRecord() })).toBe('not-yours');
      expect(await queue.record('a', 'x', { record: createFakeRecord() })).toBe('done');
      expect(await queue.record('a', 'x', { record: createFakeRecord({ points: 0 }) })).toBe(
        'not-yours',
      );
      expect(await store.data.getRecord('a')).toEqual(createFakeRecord());
      expect(await store.data.progress()).toEqual({ all: 2, done: 1 });
    });

    it('is claimed together with all others of its submission', async () => {
      const own = [job('c'), job('d')].map((each) => ({ ...each, tree: 'tree of a' }));
      await queue.put(own);
      await enroll(
        [learner('ada')],
        [work('ada', 'a'), { ...work('ada', 'd'), exercise: 'etcd/lease' }],
      );
      expect((await queue.claim('x', minute)).map(({ id }) => id)).toEqual(['a', 'd']);
      expect(await queue.claim('y', minute)).toEqual([]);
    });

    it('is free again when its lease runs out, unless that was renewed', async () => {
      await queue.claim('x', minute);
      await queue.claim('x', minute);
      await tested.pass(minute * 0.6);
      expect(await queue.renew(['a'], 'x', minute)).toBe(true);
      await tested.pass(minute * 0.6);
      expect(await queue.claim('y', minute)).toMatchObject([{ id: 'b' }]);
      expect(await queue.renew(['b'], 'x', minute)).toBe(false);
      expect(await queue.record('b', 'x', { record: createFakeRecord() })).toBe('not-yours');
    });

    it('whose lease ran out comes before one that was tried, in the order of all', async () => {
      await queue.claim('x', minute);
      await queue.claim('x', 1e9);
      expect(await queue.record('b', 'x', { failure: 'the power went' })).toBe('again');
      await tested.pass(minute + 1);
      expect(await queue.claim('y', minute)).toMatchObject([{ id: 'a', tries: 0 }]);
      expect(await queue.claim('y', minute)).toMatchObject([{ id: 'b', tries: 1 }]);
    });

    it('is free at once when its owner is known to be gone', async () => {
      await queue.claim('dead', 1e9);
      await queue.claim('alive', 1e9);
      await queue.startRun((owner) => owner === 'alive');
      expect(await queue.claim('y', minute)).toMatchObject([{ id: 'a' }]);
      expect(await queue.claim('y', minute)).toEqual([]);
    });

    it('survives a store that was closed', async () => {
      await queue.claim('x', minute);
      await queue.record('a', 'x', { record: createFakeRecord() });
      await store.close();
      store = await tested.open();
      expect(await store.data.getRecord('a')).toEqual(createFakeRecord());
    });

    it('that nobody hands in any more is not graded', async () => {
      await enroll([learner('ada')], [work('ada', 'a')]);
      await queue.claim('x', minute);
      expect(await queue.claim('x', minute)).toEqual([]);
    });

    it('put again stays as it is', async () => {
      await queue.claim('x', minute);
      await queue.record('a', 'x', { record: createFakeRecord() });
      await queue.put([job('a')]);
      expect(await store.data.summary('a')).toMatchObject({ done: true, points: 60 });
    });
  });

  describe('a try that decides nothing', () => {
    const tryThree = async (result: TryResult) => {
      await enroll([learner('ada')], [work('ada', 'a')]);
      const ends: string[] = [];
      for (let i = 0; i < 3; i += 1) {
        await queue.claim('x', minute);
        ends.push(await queue.record('a', 'x', result));
      }
      expect(ends).toEqual(['again', 'again', 'aside']);
      return store.data.summary('a');
    };

    it('comes after jobs that were not tried yet', async () => {
      await queue.claim('x', minute);
      await queue.record('a', 'x', { failure: 'the power went' });
      expect(await queue.claim('x', minute)).toMatchObject([{ id: 'b' }]);
      expect(await queue.claim('x', minute)).toMatchObject([{ id: 'a', tries: 1 }]);
    });

    it('sets the job aside after the third time, without a grade when the trouble is ours', async () => {
      expect(await tryThree({ failure: 'the power went' })).toMatchObject({
        done: true,
        status: null,
        points: 0,
        aside: 'the power went (3 times)',
      });
    });

    it('keeps the verdict of a submission that ended its own box each time', async () => {
      expect(await tryThree({ record: createFakeRecord({ boxesEnded: 1 }) })).toMatchObject({
        status: 'failed',
        points: 60,
        aside: 'it exited or crashed its sandbox (3 times)',
      });
    });

    it('gets a new chance in the next run when the trouble was ours, not when there is a verdict', async () => {
      await tryThree({ failure: 'the power went' });
      expect(await store.data.listPendingTrees(), 'are shared before the run begins').toEqual([
        'tree of a',
      ]);
      await queue.startRun(() => true);
      expect(await store.data.summary('a')).toMatchObject({ done: false, aside: null });
      await tryThree({ record: createFakeRecord({ boxesEnded: 1 }) });
      await queue.startRun(() => true);
      expect(await store.data.summary('a')).toMatchObject({ done: true });
    });

    it('is followed by one that counts', async () => {
      await queue.claim('x', minute);
      await queue.record('a', 'x', { record: createFakeRecord({ status: 'error', points: 0 }) });
      await enroll([learner('ada')], [work('ada', 'a')]);
      await queue.claim('x', minute);
      expect(await queue.record('a', 'x', { record: createFakeRecord() })).toBe('done');
      expect(await store.data.summary('a')).toMatchObject({
        status: 'failed',
        points: 60,
        aside: null,
      });
    });
  });

  it("a learner's earlier works are kept", async () => {
    await enroll([learner('ada')], [work('ada', 'b')]);
    await enroll([learner('ada')], [work('ada', 'b')]);
    expect(await store.data.formerWorks('ada', 'etcd/watch')).toMatchObject([{ job: 'a' }]);
    expect(await store.data.formerWorks('bob', 'etcd/watch'), 'left the class').toMatchObject([
      { job: 'b' },
    ]);
    expect(await store.data.works()).toEqual([
      { ...work('ada', 'b'), attempt: 1, submittedMs: null, late: null },
    ]);
  });

  it('a work that was handed in at another time is the same work', async () => {
    const again = { ...work('ada', 'a'), attempt: 1, submittedMs: 5, late: true };
    await enroll([learner('ada')], [again]);
    expect(await store.data.works()).toEqual([again]);
    expect(await store.data.formerWorks('ada', 'etcd/watch')).toEqual([]);
  });

  it('overrides are all kept, in order', async () => {
    await store.data.adjustments.override({
      learner: 'ada',
      exercise: 'etcd/watch',
      points: 5,
      reason: 'one',
    });
    await store.data.adjustments.override({
      learner: 'ada',
      exercise: 'etcd/watch',
      points: null,
      reason: 'two',
    });
    expect(
      (await store.data.adjustments.overrides()).map(({ points, reason }) => [points, reason]),
    ).toEqual([
      [5, 'one'],
      [null, 'two'],
    ]);
  });

  describe('a copy of the store', () => {
    it('changes nothing that counts, but keeps what was graded in it', async () => {
      const copy = await tested.openCopy();
      await copy.queue.put([job('new')]);
      await copy.data.enroll([learner('ada')], [work('ada', 'new')]);
      await copy.queue.startRun(() => true);
      await copy.data.adjustments.override({
        learner: 'ada',
        exercise: 'etcd/watch',
        points: 5,
        reason: 'one',
      });
      await copy.queue.claim('x', minute);
      await copy.queue.record('new', 'x', { record: createFakeRecord() });
      await copy.close();
      expect(await store.data.learners()).toHaveLength(2);
      expect((await store.data.works()).map((one) => one.job)).toEqual(['a', 'b']);
      expect(await store.data.adjustments.overrides()).toEqual([]);
      expect(await store.data.summary('new')).toMatchObject({ done: true, points: 60 });
    });

    it('leaves the gradings that count as they are, also where it graded them', async () => {
      const copy = await tested.openCopy();
      await copy.queue.claim('x', minute);
      await copy.queue.record('a', 'x', { record: createFakeRecord() });
      await copy.close();
      expect(await store.data.summary('a')).toMatchObject({ done: false });
    });
  });
}
