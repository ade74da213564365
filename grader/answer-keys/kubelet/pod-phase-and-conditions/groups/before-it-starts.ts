import { describe, it } from 'vitest';
import { type Case, expectPhases } from '../expected.ts';
import type { Known } from '../pods.ts';

export function testBeforeItStarts(): void {
  describe('Before it starts', () => {
    it('an init container that runs or has not started keeps the Pod Pending (rule 8)', () => {
      const pending: Known[] = ['runs', 'waits', 'says nothing', null];
      expectPhases([
        [{ init: { init: 'runs' }, main: { app: 'runs' } }, 'Pending'],
        ...pending.flatMap((init): Case[] => [
          [{ init: { init }, main: { app: 'waits' } }, 'Pending'],
          [{ policy: 'Never', init: { init }, main: { app: 'ended 0' } }, 'Pending'],
          [{ init: { init }, main: { app: 'ended 1' } }, 'Pending'],
        ]),
      ]);
    });

    it('one that has ended well is in nobody’s way (rule 8)', () => {
      expectPhases([
        [{ init: { init: 'ended 0' }, main: { app: 'runs' } }, 'Running'],
        [{ init: { init: 'ended 0' }, main: { app: 'waits' } }, 'Pending'],
        [{ policy: 'Never', init: { init: 'ended 0' }, main: { app: 'ended 0' } }, 'Succeeded'],
      ]);
    });

    it('one that fails fails the Pod with Never, and with no other policy (rule 7)', () => {
      const cases: Known[] = ['ended 1', 'waits after 1'];
      expectPhases(
        cases.flatMap((init): Case[] => [
          [{ policy: 'Never', init: { init }, main: { app: null } }, 'Failed'],
          [{ policy: 'Never', init: { init }, main: { app: 'waits' } }, 'Failed'],
          [{ policy: 'OnFailure', init: { init }, main: { app: 'waits' } }, 'Pending'],
          [{ init: { init }, main: { app: 'waits' } }, 'Pending'],
        ]),
      );
    });

    it('a failure goes before all else (rules 7, 8)', () => {
      expectPhases([
        [{ policy: 'Never', init: { a: 'ended 1', b: 'waits' }, main: { app: 'runs' } }, 'Failed'],
        [{ policy: 'Never', init: { a: 'runs', b: 'ended 1' }, main: { app: null } }, 'Failed'],
        [{ policy: 'Never', init: { a: 'ended 0', b: 'ended 0', c: 'ended 1' } }, 'Failed'],
      ]);
    });

    it('one that has stopped in another way leaves the phase to the containers (rules 7, 8)', () => {
      expectPhases([
        [{ policy: 'OnFailure', init: { init: 'ended 1' }, main: { app: 'runs' } }, 'Running'],
        [
          { policy: 'OnFailure', init: { init: 'waits after 1' }, main: { app: 'ended 0' } },
          'Succeeded',
        ],
        [{ policy: 'Never', init: { init: 'waits after 0' }, main: { app: 'runs' } }, 'Running'],
      ]);
      expectPhases([[{ init: { init: 'ended 1' }, main: { app: 'ended 0' } }, 'Succeeded']], true);
    });

    it('each init container counts, not only the first or the last (rule 8)', () => {
      expectPhases([
        [{ init: { a: 'ended 0', b: 'waits', c: 'ended 0' }, main: { app: 'runs' } }, 'Pending'],
      ]);
    });

    it('also when the Pod was stopped for good (rules 6 to 8)', () => {
      expectPhases(
        [
          [{ init: { init: 'runs' }, main: { app: 'waits' } }, 'Pending'],
          [{ policy: 'Never', init: { init: 'ended 1' }, main: { app: 'ended 0' } }, 'Failed'],
        ],
        true,
      );
    });
  });
}
