import { describe, it } from 'vitest';
import { expectActions } from '../expect-actions.ts';

const recreateSandbox = { killPod: true, createSandbox: true };
const killWithoutRecreating = { killPod: true };

/**
 * Tests when the kubelet's `computePodActions` replaces a Pod's sandbox. Each case is a Pod's state
 * and the expected actions. `sandboxes` are listed newest first, `removed` counts older ones that
 * are gone, and `attempt` numbers them from 0. `init` and `main` map container names to the state
 * of their runs (instances), or `null` for none. Names that start with `side` are sidecars.
 */
export function testSandbox(): void {
  describe('Sandbox', () => {
    it('creates the first sandbox for a new Pod and starts all its containers (rules 8, 9)', () => {
      const scene = { sandboxes: [], main: { app: null, log: null } };
      const start = ['app', 'log'];
      expectActions([
        [scene, { ...recreateSandbox, start }],
        [
          { ...scene, policy: 'OnFailure' },
          { ...recreateSandbox, start },
        ],
        [
          { ...scene, policy: 'Never' },
          { ...recreateSandbox, start },
        ],
      ]);
    });

    it('starts over when the sandbox is lost (rules 8, 9)', () => {
      const main = { app: 'running', log: 'exited 0' } as const;
      const start = ['app', 'log'];
      expectActions([
        [
          { sandboxes: ['not ready'], main },
          { ...recreateSandbox, attempt: 1, start },
        ],
        [
          { sandboxes: ['not ready', 'not ready'], main },
          { ...recreateSandbox, attempt: 2, start },
        ],
        [
          { sandboxes: ['not ready', 'ready'], main },
          { ...recreateSandbox, attempt: 2, start },
        ],
        [
          { sandboxes: ['not ready'], main: { app: 'exited 0', log: 'exited 0' } },
          { ...recreateSandbox, attempt: 1, start },
        ],
        [
          { sandboxes: ['not ready'], removed: 3, main },
          { ...recreateSandbox, attempt: 4, start },
        ],
        [
          { sandboxes: ['not ready'], removed: 99, main },
          { ...recreateSandbox, attempt: 100, start },
        ],
      ]);
    });

    it('starts over when two sandboxes are ready (rules 8, 9)', () => {
      const scene = { sandboxes: ['ready', 'ready'], main: { app: 'running' } } as const;
      expectActions([[scene, { ...recreateSandbox, attempt: 2, start: ['app'] }]]);
    });

    it('replaces a sandbox with no IP, unless the Pod uses hostNetwork (rules 8, 9)', () => {
      const scene = { sandboxes: ['ready, no ip'], main: { app: 'running' } } as const;
      expectActions([
        [scene, { ...recreateSandbox, attempt: 1, start: ['app'] }],
        [{ ...scene, hostNetwork: true }, {}],
      ]);
    });

    it('starts only the first init container (rule 9)', () => {
      const sandboxLost = { sandboxes: ['not ready'] } as const;
      expectActions([
        [
          { sandboxes: [], init: { one: null, two: null }, main: { app: null } },
          { ...recreateSandbox, start: ['one'] },
        ],
        [
          { sandboxes: [], init: { side: null, sidekick: null }, main: { app: null } },
          { ...recreateSandbox, start: ['side'] },
        ],
        [
          { ...sandboxLost, init: { side: 'running', two: 'exited 0' }, main: { app: 'running' } },
          { ...recreateSandbox, attempt: 1, start: ['side'] },
        ],
        [
          { ...sandboxLost, init: { one: 'exited 0', two: 'exited 0' }, main: { app: 'running' } },
          { ...recreateSandbox, attempt: 1, start: ['one'] },
        ],
      ]);
    });

    it("doesn't restart containers that succeeded, with OnFailure (rules 9, 10)", () => {
      const sandboxLost = { policy: 'OnFailure', sandboxes: ['not ready'] } as const;
      expectActions([
        [
          { ...sandboxLost, main: { app: 'exited 0', log: 'exited 1', web: 'running' } },
          { ...recreateSandbox, attempt: 1, start: ['log', 'web'] },
        ],
        [
          { ...sandboxLost, main: { app: ['exited 1', 'exited 0'], log: ['running', 'exited 0'] } },
          { ...recreateSandbox, attempt: 1, start: ['app', 'log'] },
          { rule: 9, reason: 'no newest run has succeeded' },
        ],
        [
          { ...sandboxLost, main: { app: 'exited 0', log: null } },
          { ...recreateSandbox, attempt: 1, start: ['log'] },
        ],
        [
          { ...sandboxLost, main: { app: 'exited 0', log: 'exited 0' } },
          { ...killWithoutRecreating, attempt: 1 },
        ],
        [
          { ...sandboxLost, init: { one: 'exited 0', two: 'exited 0' }, main: { app: 'running' } },
          { ...recreateSandbox, attempt: 1, start: ['one'] },
          {
            rule: 9,
            reason: 'a new sandbox runs the init containers again, even if they succeeded',
          },
        ],
        [
          { ...sandboxLost, init: { one: 'exited 0' }, main: { app: 'exited 0' } },
          { ...killWithoutRecreating, attempt: 1 },
        ],
      ]);
    });

    it('ends a Pod with Never only if it had both a sandbox and a run (rule 10)', () => {
      const sandboxLost = { policy: 'Never', sandboxes: ['not ready'] } as const;
      expectActions([
        [
          { ...sandboxLost, main: { app: 'exited 0' } },
          { ...killWithoutRecreating, attempt: 1 },
        ],
        [
          { ...sandboxLost, main: { app: 'running', log: null } },
          { ...killWithoutRecreating, attempt: 1 },
        ],
        [
          { ...sandboxLost, init: { one: 'running' }, main: { app: null } },
          { ...killWithoutRecreating, attempt: 1 },
        ],
        [
          { ...sandboxLost, main: { app: null } },
          { ...recreateSandbox, attempt: 1, start: ['app'] },
        ],
        [
          { ...sandboxLost, sandboxes: [], main: { app: 'exited 1', log: 'exited 0' } },
          { ...recreateSandbox, start: ['app', 'log'] },
        ],
      ]);
    });
  });
}
