import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createFakeRecord } from '../../../grader/verdict/testing/fake-record.ts';
import { createFakeLearner } from '../../testing/fake-rows.ts';
import type { ClassStore } from '../class-store.ts';
import type { JobQueue, NewJob, TryResult } from '../job-queue.ts';
import type { StoredLearner, StoredWork } from '../parse-rows.ts';

/** A fixture that provides one class's store to the shared tests. */
export interface StoreFixture {
  /** Opens a new connection to the same store. */
  open(): Promise<ClassStore>;
  openCopy(): Promise<ClassStore>;
  /** Advances the clock that job leases use. */
  advanceTime(ms: number): Promise<void>;
  /** Deletes the class. */
  destroy(): Promise<void>;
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
const learner = (id: string) => createFakeLearner(id, { kind: 'folder', submittedMs: 1 });

/**
 * Defines the contract tests that every `ClassStore` implementation must pass. A job grades one
 * file, a work links a student to a job, and a tree identifies a submission. Each test starts with
 * jobs `a` (Ada's) and `b` (Bob's). `x`, `y` and `z` are workers, which claim jobs under a lease.
 * Recording a result returns `done`, `again` (retry), `aside` (given up) or `not-yours`. A fake
 * record has 60 points by default.
 */
export function testClassStore(createFixture: () => Promise<StoreFixture>): void {
  let fixture: StoreFixture;
  let store: ClassStore;
  let queue: JobQueue;

  beforeEach(async () => {
    fixture = await createFixture();
    store = await fixture.open();
    queue = store.queue;
    await queue.put([job('a'), job('b')]);
    await enroll([learner('ada'), learner('bob')], [work('ada', 'a'), work('bob', 'b')]);
  });

  /** Enrolls the class and starts a run. */
  async function enroll(learners: StoredLearner[], works: StoredWork[]): Promise<void> {
    await store.data.enroll(learners, works);
    await queue.startRun(() => true);
  }

  afterEach(async () => {
    await store.close();
    await fixture.destroy();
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

    it('is claimed together with the other jobs of its submission', async () => {
      const sameSubmission = [job('c'), job('d')].map((each) => ({ ...each, tree: 'tree of a' }));
      await queue.put(sameSubmission);
      await enroll(
        [learner('ada')],
        [work('ada', 'a'), { ...work('ada', 'd'), exercise: 'etcd/lease' }],
      );
      expect((await queue.claim('x', minute)).map(({ id }) => id)).toEqual(['a', 'd']);
      expect(await queue.claim('y', minute)).toEqual([]);
    });

    it('can be claimed again when its lease expires, unless the lease was renewed', async () => {
      await queue.claim('x', minute);
      await queue.claim('x', minute);
      await fixture.advanceTime(minute * 0.6);
      expect(await queue.renew(['a'], 'x', minute)).toBe(true);
      await fixture.advanceTime(minute * 0.6);
      expect(await queue.claim('y', minute)).toMatchObject([{ id: 'b' }]);
      expect(await queue.renew(['b'], 'x', minute)).toBe(false);
      expect(await queue.record('b', 'x', { record: createFakeRecord() })).toBe('not-yours');
    });

    it('with an expired lease is claimed before one that was already tried', async () => {
      await queue.claim('x', minute);
      await queue.claim('x', 1e9);
      expect(await queue.record('b', 'x', { failure: 'the power went' })).toBe('again');
      await fixture.advanceTime(minute + 1);
      expect(await queue.claim('y', minute)).toMatchObject([{ id: 'a', tries: 0 }]);
      expect(await queue.claim('y', minute)).toMatchObject([{ id: 'b', tries: 1 }]);
    });

    it('is released immediately when its owner is known to be dead', async () => {
      await queue.claim('dead', 1e9);
      await queue.claim('alive', 1e9);
      await queue.startRun((owner) => owner === 'alive');
      expect(await queue.claim('y', minute)).toMatchObject([{ id: 'a' }]);
      expect(await queue.claim('y', minute)).toEqual([]);
    });

    it('keeps its result after the store is reopened', async () => {
      await queue.claim('x', minute);
      await queue.record('a', 'x', { record: createFakeRecord() });
      await store.close();
      store = await fixture.open();
      expect(await store.data.getRecord('a')).toEqual(createFakeRecord());
    });

    it("isn't graded once no work points to it", async () => {
      await enroll([learner('ada')], [work('ada', 'a')]);
      await queue.claim('x', minute);
      expect(await queue.claim('x', minute)).toEqual([]);
    });

    it('is unchanged when it is added again', async () => {
      await queue.claim('x', minute);
      await queue.record('a', 'x', { record: createFakeRecord() });
      await queue.put([job('a')]);
      expect(await store.data.summary('a')).toMatchObject({ done: true, points: 60 });
    });
  });

  describe('an inconclusive try', () => {
    const tryThreeTimes = async (result: TryResult) => {
      await enroll([learner('ada')], [work('ada', 'a')]);
      const outcomes: string[] = [];
      for (let i = 0; i < 3; i += 1) {
        await queue.claim('x', minute);
        outcomes.push(await queue.record('a', 'x', result));
      }
      expect(outcomes).toEqual(['again', 'again', 'aside']);
      return store.data.summary('a');
    };

    it('puts the job behind untried ones', async () => {
      await queue.claim('x', minute);
      await queue.record('a', 'x', { failure: 'the power went' });
      expect(await queue.claim('x', minute)).toMatchObject([{ id: 'b' }]);
      expect(await queue.claim('x', minute)).toMatchObject([{ id: 'a', tries: 1 }]);
    });

    it('sets the job aside without a grade after three internal failures', async () => {
      expect(await tryThreeTimes({ failure: 'the power went' })).toMatchObject({
        done: true,
        status: null,
        points: 0,
        aside: 'the power went (3 times)',
      });
    });

    it('keeps the verdict of a submission that crashed its sandbox every time', async () => {
      expect(await tryThreeTimes({ record: createFakeRecord({ boxesEnded: 1 }) })).toMatchObject({
        status: 'failed',
        points: 60,
        aside: 'it exited or crashed its sandbox (3 times)',
      });
    });

    it('is retried in the next run after an internal failure, but not if there is a verdict', async () => {
      await tryThreeTimes({ failure: 'the power went' });
      expect(await store.data.listPendingTrees(), 'shared before the run starts').toEqual([
        'tree of a',
      ]);
      await queue.startRun(() => true);
      expect(await store.data.summary('a')).toMatchObject({ done: false, aside: null });
      await tryThreeTimes({ record: createFakeRecord({ boxesEnded: 1 }) });
      await queue.startRun(() => true);
      expect(await store.data.summary('a')).toMatchObject({ done: true });
    });

    it('can be followed by a successful one', async () => {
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

  it("archives a student's replaced work", async () => {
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

  it("doesn't archive work when only its submission time changes", async () => {
    const resubmitted = { ...work('ada', 'a'), attempt: 1, submittedMs: 5, late: true };
    await enroll([learner('ada')], [resubmitted]);
    expect(await store.data.works()).toEqual([resubmitted]);
    expect(await store.data.formerWorks('ada', 'etcd/watch')).toEqual([]);
  });

  it('keeps every override, in order', async () => {
    await store.data.adjustments.append('overrides', {
      learner: 'ada',
      exercise: 'etcd/watch',
      points: 5,
      reason: 'one',
    });
    await store.data.adjustments.append('overrides', {
      learner: 'ada',
      exercise: 'etcd/watch',
      points: null,
      reason: 'two',
    });
    expect(
      (await store.data.adjustments.list('overrides')).map(({ points, reason }) => [
        points,
        reason,
      ]),
    ).toEqual([
      [5, 'one'],
      [null, 'two'],
    ]);
  });

  describe('a preview copy', () => {
    it('discards its changes and its grading results', async () => {
      const copy = await fixture.openCopy();
      await copy.queue.put([job('new')]);
      await copy.data.enroll([learner('ada')], [work('ada', 'new')]);
      await copy.queue.startRun(() => true);
      await copy.data.adjustments.append('overrides', {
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
      expect(await store.data.adjustments.list('overrides')).toEqual([]);
      expect(await store.data.summary('new')).toBeNull();
    });

    it("doesn't overwrite jobs that the real class uses", async () => {
      const copy = await fixture.openCopy();
      await copy.queue.claim('x', minute);
      await copy.queue.record('a', 'x', { record: createFakeRecord() });
      await copy.close();
      expect(await store.data.summary('a')).toMatchObject({ done: false });
    });
  });
}
