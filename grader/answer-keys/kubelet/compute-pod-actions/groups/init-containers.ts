import { describe, it } from 'vitest';
import { expectActions } from '../expect-actions.ts';

const main = { app: null, log: null };

/**
 * Tests what the kubelet's `computePodActions` does about init containers. Each case is a Pod's
 * state and the expected actions, where `{}` means none. `init` and `main` map container names to
 * the state of their run (instance): `null` if there is none, or an array of runs with the newest
 * first. `one-new` is the id of the newest run of `one`.
 */
export function testInitContainers(): void {
  describe('Init containers', () => {
    it('runs init containers one at a time, then starts the containers together (rules 12, 13)', () => {
      expectActions([
        [{ init: { one: null, two: null }, main }, { start: ['one'] }],
        [{ init: { one: 'running', two: null }, main }, {}],
        [{ init: { one: 'exited 0', two: null }, main }, { start: ['two'] }],
        [{ init: { one: 'exited 0', two: 'running' }, main }, {}],
        [{ init: { one: 'exited 0', two: 'exited 0' }, main }, { start: ['app', 'log'] }],
      ]);
    });

    it('restarts a failed init container, or ends the Pod with Never (rule 14)', () => {
      const init = { one: 'exited 0', two: 'exited 1', three: null } as const;
      expectActions([
        [{ policy: 'Always', init, main }, { start: ['two'] }],
        [{ policy: 'OnFailure', init, main }, { start: ['two'] }],
        [{ policy: 'Never', init, main }, { killPod: true }],
      ]);
    });

    it('treats an Unknown init container as failed, and kills it first (rule 14)', () => {
      const init = { one: 'unknown' } as const;
      const kill = [{ id: 'one-new', reason: 'Unknown' }] as const;
      expectActions([
        [
          { policy: 'Always', init, main },
          { kill, start: ['one'] },
        ],
        [
          { policy: 'OnFailure', init, main },
          { kill, start: ['one'] },
        ],
        [{ policy: 'Never', init, main }, { killPod: true }],
      ]);
    });

    it("doesn't treat a Created init container as failed (rule 13)", () => {
      const init = { one: 'exited 0', two: 'created' } as const;
      expectActions([
        [{ init, main }, { start: ['two'] }],
        [{ policy: 'Never', init, main }, { start: ['two'] }],
      ]);
    });

    it('counts earlier init containers as done, even if their runs are gone (rule 12)', () => {
      expectActions([
        [{ init: { one: null, two: 'running' }, main }, {}],
        [{ init: { one: null, two: 'exited 0', three: null }, main }, { start: ['three'] }],
        [{ init: { one: null, two: 'exited 0' }, main }, { start: ['app', 'log'] }],
      ]);
    });

    it('looks only at the newest run of the last init container that has one (rules 12 to 14)', () => {
      const policy = 'Never';
      expectActions([
        [{ policy, init: { one: 'exited 1', two: 'exited 0' }, main }, { start: ['app', 'log'] }],
        [{ policy, init: { one: 'running', two: 'created' }, main }, { start: ['two'] }],
        [{ policy, init: { one: ['exited 0', 'exited 1'], two: null }, main }, { start: ['two'] }],
        [{ policy, init: { one: ['running', 'exited 1'], two: null }, main }, {}],
        [
          { policy, removed: 3, init: { one: ['exited 1', 'exited 0'] }, main },
          { killPod: true, attempt: 3 },
        ],
        [
          { init: { one: 'exited 0', on: null }, main },
          { start: ['on'] },
          {
            rule: 13,
            reason: 'each init container has at most one run, and only their names are similar',
          },
        ],
      ]);
    });

    it('counts all init containers as done while a container is running (rule 11)', () => {
      const init = { one: null, two: null };
      expectActions([
        [{ init, main: { app: 'running', log: null } }, { start: ['log'] }],
        [{ init, main: { app: 'exited 1', log: 'running' } }, { start: ['app'] }],
        [{ policy: 'Never', init: { one: 'exited 1' }, main: { app: 'running' } }, {}],
      ]);
    });

    it('reruns init containers in a new sandbox, whatever exited before (rules 11, 12)', () => {
      const sandboxes = ['ready', 'not ready'] as const;
      const before = { app: 'exited 1', log: 'exited 0' } as const;
      expectActions([
        [
          { sandboxes, init: { one: null }, main: before },
          { attempt: 1, start: ['one'] },
        ],
        [{ sandboxes, init: { one: 'running' }, main: before }, { attempt: 1 }],
        [
          { sandboxes, init: { one: 'exited 0' }, main: before },
          { attempt: 1, start: ['app', 'log'] },
          { rule: 12, reason: 'the init container is done' },
        ],
        [
          { sandboxes, init: { one: null }, main: { app: ['exited 1', 'created'] } },
          { attempt: 1, start: ['one'] },
        ],
      ]);
    });

    it('leaves a running init container and the containers alone (rule 13)', () => {
      expectActions([
        [{ init: { one: 'running (changed)' }, main }, {}],
        [{ init: { one: 'running (not alive)' }, main }, {}],
        [{ init: { one: 'running' }, main: { app: 'unknown', log: null } }, {}],
      ]);
    });
  });
}
