import { describe, it } from 'vitest';
import { type Case, expectPhases } from '../expect-phases.ts';
import type { StateShorthand } from '../pods.ts';

export function testInitContainers(): void {
  describe('Init containers', () => {
    it("stays Pending while an init container is running or hasn't started (rule 8)", () => {
      const pending: StateShorthand[] = ['runs', 'waits', 'says nothing', null];
      expectPhases([
        [{ init: { init: 'runs' }, main: { app: 'runs' } }, 'Pending'],
        ...pending.flatMap((init): Case[] => [
          [{ init: { init }, main: { app: 'waits' } }, 'Pending'],
          [{ policy: 'Never', init: { init }, main: { app: 'ended 0' } }, 'Pending'],
          [{ init: { init }, main: { app: 'ended 1' } }, 'Pending'],
        ]),
      ]);
    });

    it('ignores an init container that succeeded (rule 8)', () => {
      expectPhases([
        [{ init: { init: 'ended 0' }, main: { app: 'runs' } }, 'Running'],
        [{ init: { init: 'ended 0' }, main: { app: 'waits' } }, 'Pending'],
        [{ policy: 'Never', init: { init: 'ended 0' }, main: { app: 'ended 0' } }, 'Succeeded'],
      ]);
    });

    it('fails the Pod for a failed init container only with Never (rule 7)', () => {
      const cases: StateShorthand[] = ['ended 1', 'waits after 1'];
      expectPhases(
        cases.flatMap((init): Case[] => [
          [{ policy: 'Never', init: { init }, main: { app: null } }, 'Failed'],
          [{ policy: 'Never', init: { init }, main: { app: 'waits' } }, 'Failed'],
          [{ policy: 'OnFailure', init: { init }, main: { app: 'waits' } }, 'Pending'],
          [{ init: { init }, main: { app: 'waits' } }, 'Pending'],
        ]),
      );
    });

    it('gives a failed init container precedence over everything else (rules 7, 8)', () => {
      expectPhases([
        [{ policy: 'Never', init: { a: 'ended 1', b: 'waits' }, main: { app: 'runs' } }, 'Failed'],
        [{ policy: 'Never', init: { a: 'runs', b: 'ended 1' }, main: { app: null } }, 'Failed'],
        [{ policy: 'Never', init: { a: 'ended 0', b: 'ended 0', c: 'ended 1' } }, 'Failed'],
      ]);
    });

    it('lets the containers decide when an init container stopped in any other way (rules 7, 8)', () => {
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

    it('checks every init container, not just the first or last (rule 8)', () => {
      expectPhases([
        [{ init: { a: 'ended 0', b: 'waits', c: 'ended 0' }, main: { app: 'runs' } }, 'Pending'],
      ]);
    });

    it('checks init containers even when ended is true (rules 6 to 8)', () => {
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
