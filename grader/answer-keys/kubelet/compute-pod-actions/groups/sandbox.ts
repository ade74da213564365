import { describe, it } from 'vitest';
import { expectActions } from '../expect-actions.ts';

const anew = { killPod: true, createSandbox: true };
const over = { killPod: true };

export function testSandbox(): void {
  describe('Sandbox', () => {
    it('creates the first sandbox for a new Pod and starts all its containers (rules 8, 9)', () => {
      const scene = { sandboxes: [], main: { app: null, log: null } };
      const start = ['app', 'log'];
      expectActions([
        [scene, { ...anew, start }],
        [
          { ...scene, policy: 'OnFailure' },
          { ...anew, start },
        ],
        [
          { ...scene, policy: 'Never' },
          { ...anew, start },
        ],
      ]);
    });

    it('starts over when the sandbox is lost (rules 8, 9)', () => {
      const main = { app: 'running', log: 'exited 0' } as const;
      const start = ['app', 'log'];
      expectActions([
        [
          { sandboxes: ['not ready'], main },
          { ...anew, attempt: 1, start },
        ],
        [
          { sandboxes: ['not ready', 'not ready'], main },
          { ...anew, attempt: 2, start },
        ],
        [
          { sandboxes: ['not ready', 'ready'], main },
          { ...anew, attempt: 2, start },
        ],
        [
          { sandboxes: ['not ready'], main: { app: 'exited 0', log: 'exited 0' } },
          { ...anew, attempt: 1, start },
        ],
        [
          { sandboxes: ['not ready'], removed: 3, main },
          { ...anew, attempt: 4, start },
        ],
        [
          { sandboxes: ['not ready'], removed: 99, main },
          { ...anew, attempt: 100, start },
        ],
      ]);
    });

    it('starts over when two sandboxes are ready (rules 8, 9)', () => {
      const scene = { sandboxes: ['ready', 'ready'], main: { app: 'running' } } as const;
      expectActions([[scene, { ...anew, attempt: 2, start: ['app'] }]]);
    });

    it('replaces a sandbox with no IP, unless the Pod uses hostNetwork (rules 8, 9)', () => {
      const scene = { sandboxes: ['ready, no ip'], main: { app: 'running' } } as const;
      expectActions([
        [scene, { ...anew, attempt: 1, start: ['app'] }],
        [{ ...scene, hostNetwork: true }, {}],
      ]);
    });

    it('starts only the first init container (rule 9)', () => {
      const lost = { sandboxes: ['not ready'] } as const;
      expectActions([
        [
          { sandboxes: [], init: { one: null, two: null }, main: { app: null } },
          { ...anew, start: ['one'] },
        ],
        [
          { sandboxes: [], init: { side: null, sidekick: null }, main: { app: null } },
          { ...anew, start: ['side'] },
        ],
        [
          { ...lost, init: { side: 'running', two: 'exited 0' }, main: { app: 'running' } },
          { ...anew, attempt: 1, start: ['side'] },
        ],
        [
          { ...lost, init: { one: 'exited 0', two: 'exited 0' }, main: { app: 'running' } },
          { ...anew, attempt: 1, start: ['one'] },
        ],
      ]);
    });

    it("doesn't restart containers that succeeded, with OnFailure (rules 9, 10)", () => {
      const lost = { policy: 'OnFailure', sandboxes: ['not ready'] } as const;
      expectActions([
        [
          { ...lost, main: { app: 'exited 0', log: 'exited 1', web: 'running' } },
          { ...anew, attempt: 1, start: ['log', 'web'] },
        ],
        [
          { ...lost, main: { app: ['exited 1', 'exited 0'], log: ['running', 'exited 0'] } },
          { ...anew, attempt: 1, start: ['app', 'log'] },
        ],
        [
          { ...lost, main: { app: 'exited 0', log: null } },
          { ...anew, attempt: 1, start: ['log'] },
        ],
        [
          { ...lost, main: { app: 'exited 0', log: 'exited 0' } },
          { ...over, attempt: 1 },
        ],
        [
          { ...lost, init: { one: 'exited 0', two: 'exited 0' }, main: { app: 'running' } },
          { ...anew, attempt: 1, start: ['one'] },
        ],
        [
          { ...lost, init: { one: 'exited 0' }, main: { app: 'exited 0' } },
          { ...over, attempt: 1 },
        ],
      ]);
    });

    it('ends a Pod with Never only if it had both a sandbox and a run (rule 10)', () => {
      const lost = { policy: 'Never', sandboxes: ['not ready'] } as const;
      expectActions([
        [
          { ...lost, main: { app: 'exited 0' } },
          { ...over, attempt: 1 },
        ],
        [
          { ...lost, main: { app: 'running', log: null } },
          { ...over, attempt: 1 },
        ],
        [
          { ...lost, init: { one: 'running' }, main: { app: null } },
          { ...over, attempt: 1 },
        ],
        [
          { ...lost, main: { app: null } },
          { ...anew, attempt: 1, start: ['app'] },
        ],
        [
          { ...lost, sandboxes: [], main: { app: 'exited 1', log: 'exited 0' } },
          { ...anew, start: ['app', 'log'] },
        ],
      ]);
    });
  });
}
