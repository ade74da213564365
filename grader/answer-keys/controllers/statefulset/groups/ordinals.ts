import { formatTime, type StatefulSet } from 'course/kit';
import { describe, it } from 'vitest';
import { ordinalOf, wantedOrdinals } from '#exercise/controllers/statefulset';
import { formatSpec } from '../format-calls.ts';
import { now, pod, web } from '../objects.ts';
import { expectNeeds, expectResults } from './calls.ts';

function expectOrdinals(...cases: readonly (readonly [name: string, ordinal: number])[]): void {
  expectResults(
    ordinalOf,
    cases.map(([name, expected]) => ({
      args: [pod(name)],
      expected,
      lines: ['ordinalOf(pod)', `pod.metadata.name: "${name}"`],
    })),
  );
}

function expectWanted(...cases: readonly [set: StatefulSet, ordinals: number[]][]): void {
  expectResults(
    wantedOrdinals,
    cases.map(([set, expected]) => ({
      args: [set],
      expected,
      lines: ['wantedOrdinals(web)', `web.spec: ${formatSpec(set.spec)}`],
    })),
  );
}

/**
 * Tests `ordinalOf` and `wantedOrdinals`. An ordinal is the number at the end of a StatefulSet
 * Pod's name, and `web(3)` is a StatefulSet with 3 replicas.
 */
export function testOrdinals(): void {
  describe('Ordinals', () => {
    it('reads the ordinal from the end of the name (rule 1)', () => {
      expectOrdinals(['web-0', 0], ['web-7', 7], ['web-10', 10]);
      expectOrdinals(['web-4294967296', 4_294_967_296]);
    });

    it('uses only the last part of the name (rule 1)', () => {
      expectOrdinals(['my-web-3', 3], ['web-2-5', 5], ['db.v2-4', 4]);
    });

    it("returns -1 for a name that doesn't end in a number (rule 1)", () => {
      const names = ['web', 'web-a', '1-bar', 'web-1a', 'web7', '12', 'web-1e3'];
      expectOrdinals(...names.map((name) => [name, -1] as const));
    });

    it('returns as many ordinals as there are replicas (rule 2)', () => {
      expectWanted([web(3), [0, 1, 2]], [web(0), []], [web(undefined), [0]]);
    });

    it('supports a first ordinal other than 0 (rule 2)', () => {
      expectWanted([web(3, { ordinals: { start: 5 } }), [5, 6, 7]]);
    });
  });
}

/**
 * Tests `needOf`, which decides the next action for a single ordinal. Among the Pod states,
 * `starting` is running but not ready, and `ending` is being deleted.
 */
export function testNeedOf(): void {
  describe('What an ordinal needs', () => {
    it('returns create if there is no Pod, and nothing for an available one (rules 3 and 6)', () => {
      expectNeeds({}, [undefined, 'create', 'Rule 3.'], [pod('web-1'), 'nothing', 'Rule 6.']);
    });

    it('waits for a Pod that is being deleted, which still has its name and disk (rule 4)', () => {
      expectNeeds({}, [pod('web-1', 'ending'), 'wait']);
      const stuck = pod('web-1', 'ending');
      Object.assign(stuck.metadata, { deletionTimestamp: formatTime(now - 24 * 3_600_000) });
      expectNeeds({}, [stuck, 'wait', "The Pod's deletionTimestamp was a day ago."]);
    });

    it('deletes a finished Pod, whether it succeeded or failed (rule 5)', () => {
      expectNeeds({}, [pod('web-1', 'failed'), 'delete'], [pod('web-1', 'succeeded'), 'delete']);
    });

    it('deletes a finished Pod, even if it last reported Ready (rules 5 and 6)', () => {
      const lost = pod('web-1', 'failed', { isReady: true });
      expectNeeds({}, [
        lost,
        'delete',
        'Rule 5: The phase is Failed, and the Ready condition is True.',
      ]);
    });

    it('deletes a finished Pod only once (rules 4 and 5)', () => {
      const terminating = pod('web-1', 'failed', { isTerminating: true });
      expectNeeds({}, [terminating, 'wait', 'Rule 4.']);
    });

    it("waits for a Pod that isn't ready (rule 6)", () => {
      expectNeeds(
        {},
        [pod('web-1', 'pending'), 'wait'],
        [pod('web-1', 'starting'), 'wait'],
        [pod('web-1', 'unknown'), 'wait'],
      );
      const crashing = pod('web-1', 'starting');
      crashing.status!.containerStatuses = [
        { waiting: { reason: 'CrashLoopBackOff' } },
        { terminated: { exitCode: 1 } },
      ].map((state, i) => {
        return { name: `c${i}`, image: 'web', imageID: '', ready: false, restartCount: 7, state };
      });
      expectNeeds({}, [
        crashing,
        'wait',
        "The Pod's containers keep crashing, but its phase is Running.",
      ]);
      const { status: _, ...withoutStatus } = pod('web-1');
      expectNeeds({}, [withoutStatus, 'wait', 'The Pod is so new that it has no status.']);
    });

    it('waits until a Pod has been ready for minReadySeconds (rule 6)', () => {
      const readyFor = (readyForSeconds: number) => pod('web-1', 'ready', { readyForSeconds });
      const note = (seconds: number) =>
        `The Pod has been ready for ${seconds} s, and minReadySeconds is 10.`;
      expectNeeds(
        { minReadySeconds: 10 },
        [readyFor(9), 'wait', note(9)],
        [readyFor(10), 'nothing', note(10)],
      );
    });
  });
}
