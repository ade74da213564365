import { describe, it } from 'vitest';
import { namesLike, objectNames } from '#lifelike';
import { expectActions, forEveryPolicy } from '../expect-actions.ts';
import type { Runs } from '../pods.ts';

export function testContainers(): void {
  describe('Containers', () => {
    it('starts a container that has never started, whatever the policy (rule 1)', () => {
      expectActions([
        ...forEveryPolicy({ app: null, log: 'running' }, { start: ['app'] }),
        ...forEveryPolicy({ app: 'running', log: 'created', web: null }, { start: ['log', 'web'] }),
      ]);
    });

    it('keeps a running container (rule 3)', () => {
      expectActions([
        ...forEveryPolicy({ app: 'running', log: 'running' }, {}),
        ...forEveryPolicy({ app: 'running (started)', log: 'running (still starting)' }, {}),
      ]);
    });

    it('restarts an exited container according to the policy (rule 2)', () => {
      const main = { app: 'exited 1', log: 'exited 0', web: 'running' } as const;
      expectActions([
        [{ main }, { start: ['app', 'log'] }],
        [{ policy: 'Always', main }, { start: ['app', 'log'] }],
        [{ policy: 'OnFailure', main }, { start: ['app'] }],
        [{ policy: 'Never', main }, {}],
      ]);
    });

    it('treats only exit code 0 as success (rule 2)', () => {
      const main = {
        app: 'exited 137',
        log: 'exited 256',
        web: 'exited -1',
        api: 'exited 0',
      } as const;
      expectActions([[{ policy: 'OnFailure', main }, { start: ['app', 'log', 'web'] }]]);
    });

    it("looks only at a container's newest run (rules 1 to 3)", () => {
      expectActions([
        [{ policy: 'OnFailure', main: { app: ['exited 0', 'exited 1'], log: 'running' } }, {}],
        [{ policy: 'OnFailure', main: { app: ['exited 1', 'exited 0'] } }, { start: ['app'] }],
        [{ main: { app: ['running', 'exited 1', 'unknown'] } }, {}],
        [{ policy: 'Never', main: { app: ['created', 'exited 1'] } }, { start: ['app'] }],
      ]);
    });

    it('handles any container name (rule 1)', () => {
      expectActions([
        [{ main: { constructor: null, app: 'running' } }, { start: ['constructor'] }],
        [{ main: { constructor: 'running' as const, app: 'running' } }, {}],
      ]);
    });

    it('handles many containers with similar names (rules 1 to 3)', () => {
      const names = [...objectNames.slice(0, 6), ...namesLike('log')];
      const runs = names.map((name, i): [string, Runs] => [name, i % 4 === 3 ? null : 'running']);
      const main = Object.fromEntries(runs);
      expectActions([[{ main }, { start: names.filter((_, i) => i % 4 === 3) }]]);
    });

    it('keeps the sandbox and returns its attempt number', () => {
      expectActions([
        [
          { sandboxes: ['ready', 'not ready', 'not ready'], main: { app: 'running' } },
          { attempt: 2 },
        ],
        [
          { removed: 3, main: { app: 'exited 1' } },
          { attempt: 3, start: ['app'] },
        ],
      ]);
    });

    it('ends the Pod when there is nothing to keep or start (rule 4)', () => {
      expectActions([
        [{ policy: 'Never', main: { app: 'exited 0', log: 'exited 1' } }, { killPod: true }],
        [{ policy: 'OnFailure', main: { app: 'exited 0', log: 'exited 0' } }, { killPod: true }],
        [
          { policy: 'Never', main: { app: 'exited 0', log: 'running' } },
          {},
          { rule: 3, reason: 'one container is still running' },
        ],
        [
          { policy: 'Never', main: { app: 'exited 0', log: null } },
          { start: ['log'] },
          { rule: 1, reason: 'one container has yet to start' },
        ],
      ]);
    });

    it('keeps the attempt number when the Pod is finished (rule 4)', () => {
      expectActions([
        [
          { policy: 'Never', removed: 3, main: { app: 'exited 0' } },
          { killPod: true, attempt: 3 },
        ],
      ]);
    });
  });
}
