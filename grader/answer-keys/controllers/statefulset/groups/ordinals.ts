import { formatTime } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { ordinalOf, wantedOrdinals } from '#exercise/controllers/statefulset';
import { attachCalls, callAll } from '#suite';
import { now, type PodState, pod, web } from '../objects.ts';
import { askNeeds } from './ask.ts';

function ordinals(...names: string[]): unknown[] {
  let found: unknown[] = [];
  attachCalls(() =>
    names.map((name, i) => `ordinalOf(pod) -> ${found[i]}\n  The name of the Pod is ${name}`),
  );
  found = callAll(names.map((name) => ({ on: ordinalOf, args: [pod(name)] })));
  return found;
}

/** Which ordinals there are, and which a name has. */
export function testOrdinals(): void {
  describe('Ordinals', () => {
    it('a name ends with the ordinal (rule 1)', () => {
      expect(ordinals('web-0', 'web-7', 'web-10')).toEqual([0, 7, 10]);
      expect(ordinals('web-4294967296'), 'A number of more than 32 bits').toEqual([4_294_967_296]);
    });

    it('only the last part of the name is the ordinal (rule 1)', () => {
      expect(ordinals('my-web-3', 'web-2-5', 'db.v2-4')).toEqual([3, 5, 4]);
    });

    it('a name without a number at its end has none (rule 1)', () => {
      const names = ['web', 'web-a', '1-bar', 'web-1a', 'web7', '12', 'web-1e3'];
      expect(ordinals(...names)).toEqual(names.map(() => -1));
    });

    it('replicas says how many ordinals are wanted (rule 2)', () => {
      const steps = [3, 0, undefined].map((each) => ({ on: wantedOrdinals, args: [web(each)] }));
      const wanted = callAll(steps);
      expect(wanted[0], 'replicas is 3').toEqual([0, 1, 2]);
      expect(wanted[1], 'replicas is 0').toEqual([]);
      expect(wanted[2], 'replicas is absent').toEqual([0]);
    });

    it('the first ordinal can be another one than 0 (rule 2)', () => {
      expect(wantedOrdinals(web(3, { ordinals: { start: 5 } }))).toEqual([5, 6, 7]);
    });
  });
}

/** What one ordinal needs. */
export function testOneOrdinal(): void {
  const needs = (...states: PodState[]) =>
    askNeeds({}, ...states.map((state) => pod('web-1', state)));

  describe('One ordinal', () => {
    it('an ordinal without a Pod needs one, and one with an available Pod needs nothing (rules 3 and 6)', () => {
      expect(askNeeds({}, undefined, pod('web-1'))).toEqual(['create', 'nothing']);
    });

    it('a Pod that is being deleted still has its name and its disk (rule 4)', () => {
      expect(needs('ending')).toEqual(['wait']);
      const stuck = pod('web-1', 'ending');
      Object.assign(stuck.metadata, { deletionTimestamp: formatTime(now - 24 * 3_600_000) });
      expect(askNeeds({}, stuck), 'Its deletionTimestamp was a day ago').toEqual(['wait']);
    });

    it('a Pod that has ended must go first, however it has ended (rule 5)', () => {
      expect(needs('failed', 'succeeded')).toEqual(['delete', 'delete']);
    });

    it('a Pod that has ended must go, even if its last condition was Ready (rules 5 and 6)', () => {
      const lost = pod('web-1', 'failed', { isReady: true });
      expect(askNeeds({}, lost), 'The phase is Failed, and the condition Ready is True').toEqual([
        'delete',
      ]);
    });

    it('a Pod that has ended is deleted only once (rules 4 and 5)', () => {
      const going = pod('web-1', 'failed', { isGoing: true });
      expect(askNeeds({}, going)).toEqual(['wait']);
    });

    it('a Pod that is not ready needs time (rule 6)', () => {
      expect(needs('pending', 'starting', 'unknown')).toEqual(['wait', 'wait', 'wait']);
      const crashing = pod('web-1', 'starting');
      crashing.status!.containerStatuses = [
        { waiting: { reason: 'CrashLoopBackOff' } },
        { terminated: { exitCode: 1 } },
      ].map((state, i) => {
        return { name: `c${i}`, image: 'web', imageID: '', ready: false, restartCount: 7, state };
      });
      expect(askNeeds({}, crashing), 'Its containers crash, but its phase is Running').toEqual([
        'wait',
      ]);
      const { status: _, ...unseen } = pod('web-1');
      expect(askNeeds({}, unseen), 'It is so new that it has no status').toEqual(['wait']);
    });

    it('a Pod that has just become ready can need time, too (rule 6)', () => {
      const readyFor = (readyForSeconds: number) => pod('web-1', 'ready', { readyForSeconds });
      const answers = askNeeds({ minReadySeconds: 10 }, readyFor(9), readyFor(10));
      expect(answers, 'minReadySeconds is 10; the Pod is ready for 9 s, then for 10 s').toEqual([
        'wait',
        'nothing',
      ]);
    });
  });
}
