import { formatTime } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { ordinalOf, wantedOrdinals } from '#exercise/controllers/statefulset';
import { attachCalls, callAll } from '#suite';
import { now, type PodState, pod, web } from '../objects.ts';
import { callNeedOf } from './calls.ts';

function callOrdinalOf(...names: string[]): unknown[] {
  let results: unknown[] = [];
  attachCalls(() =>
    names.map((name, i) => `ordinalOf(pod) -> ${results[i]}\n  The Pod is named ${name}`),
  );
  results = callAll(names.map((name) => ({ on: ordinalOf, args: [pod(name)] })));
  return results;
}

/**
 * Tests `ordinalOf` and `wantedOrdinals`. An ordinal is the number at the end of a StatefulSet
 * Pod's name, and `web(3)` is a StatefulSet with 3 replicas.
 */
export function testOrdinals(): void {
  describe('Ordinals', () => {
    it('reads the ordinal from the end of the name (rule 1)', () => {
      expect(callOrdinalOf('web-0', 'web-7', 'web-10')).toEqual([0, 7, 10]);
      expect(callOrdinalOf('web-4294967296'), 'A number that needs more than 32 bits').toEqual([
        4_294_967_296,
      ]);
    });

    it('uses only the last part of the name (rule 1)', () => {
      expect(callOrdinalOf('my-web-3', 'web-2-5', 'db.v2-4')).toEqual([3, 5, 4]);
    });

    it("returns -1 for a name that doesn't end in a number (rule 1)", () => {
      const names = ['web', 'web-a', '1-bar', 'web-1a', 'web7', '12', 'web-1e3'];
      expect(callOrdinalOf(...names)).toEqual(names.map(() => -1));
    });

    it('returns as many ordinals as there are replicas (rule 2)', () => {
      const steps = [3, 0, undefined].map((each) => ({ on: wantedOrdinals, args: [web(each)] }));
      const wanted = callAll(steps);
      expect(wanted[0], 'replicas is 3').toEqual([0, 1, 2]);
      expect(wanted[1], 'replicas is 0').toEqual([]);
      expect(wanted[2], 'replicas is not set').toEqual([0]);
    });

    it('supports a first ordinal other than 0 (rule 2)', () => {
      expect(wantedOrdinals(web(3, { ordinals: { start: 5 } }))).toEqual([5, 6, 7]);
    });
  });
}

/**
 * Tests `needOf`, which decides the next action for a single ordinal. Among the Pod states,
 * `starting` is running but not ready, and `ending` is being deleted.
 */
export function testNeedOf(): void {
  const needs = (...states: PodState[]) =>
    callNeedOf({}, ...states.map((state) => pod('web-1', state)));

  describe('What an ordinal needs', () => {
    it('returns create if there is no Pod, and nothing for an available one (rules 3 and 6)', () => {
      expect(callNeedOf({}, undefined, pod('web-1'))).toEqual(['create', 'nothing']);
    });

    it('waits for a Pod that is being deleted, which still has its name and disk (rule 4)', () => {
      expect(needs('ending')).toEqual(['wait']);
      const stuck = pod('web-1', 'ending');
      Object.assign(stuck.metadata, { deletionTimestamp: formatTime(now - 24 * 3_600_000) });
      expect(callNeedOf({}, stuck), 'Its deletionTimestamp was a day ago').toEqual(['wait']);
    });

    it('deletes a finished Pod, whether it succeeded or failed (rule 5)', () => {
      expect(needs('failed', 'succeeded')).toEqual(['delete', 'delete']);
    });

    it('deletes a finished Pod, even if it last reported Ready (rules 5 and 6)', () => {
      const lost = pod('web-1', 'failed', { isReady: true });
      expect(callNeedOf({}, lost), 'The phase is Failed, and the Ready condition is True').toEqual([
        'delete',
      ]);
    });

    it('deletes a finished Pod only once (rules 4 and 5)', () => {
      const terminating = pod('web-1', 'failed', { isTerminating: true });
      expect(callNeedOf({}, terminating)).toEqual(['wait']);
    });

    it("waits for a Pod that isn't ready (rule 6)", () => {
      expect(needs('pending', 'starting', 'unknown')).toEqual(['wait', 'wait', 'wait']);
      const crashing = pod('web-1', 'starting');
      crashing.status!.containerStatuses = [
        { waiting: { reason: 'CrashLoopBackOff' } },
        { terminated: { exitCode: 1 } },
      ].map((state, i) => {
        return { name: `c${i}`, image: 'web', imageID: '', ready: false, restartCount: 7, state };
      });
      expect(
        callNeedOf({}, crashing),
        'Its containers keep crashing, but its phase is Running',
      ).toEqual(['wait']);
      const { status: _, ...withoutStatus } = pod('web-1');
      expect(callNeedOf({}, withoutStatus), 'It is so new that it has no status').toEqual(['wait']);
    });

    it('waits until a Pod has been ready for minReadySeconds (rule 6)', () => {
      const readyFor = (readyForSeconds: number) => pod('web-1', 'ready', { readyForSeconds });
      const results = callNeedOf({ minReadySeconds: 10 }, readyFor(9), readyFor(10));
      expect(
        results,
        'minReadySeconds is 10; the Pod has been ready for 9 s, then for 10 s',
      ).toEqual(['wait', 'nothing']);
    });
  });
}
