import { describe, it } from 'vitest';
import { expectActions } from '../expected.ts';

const main = { app: null, log: null };

export function testInitContainers(): void {
  describe('Init containers', () => {
    it('run one after the other, then the containers start together (rules 12, 13)', () => {
      expectActions([
        [{ init: { one: null, two: null }, main }, { start: ['one'] }],
        [{ init: { one: 'running', two: null }, main }, {}],
        [{ init: { one: 'exited 0', two: null }, main }, { start: ['two'] }],
        [{ init: { one: 'exited 0', two: 'running' }, main }, {}],
        [{ init: { one: 'exited 0', two: 'exited 0' }, main }, { start: ['app', 'log'] }],
      ]);
    });

    it('one that failed is started again, or the Pod has failed (rule 14)', () => {
      const init = { one: 'exited 0', two: 'exited 1', three: null } as const;
      expectActions([
        [{ policy: 'Always', init, main }, { start: ['two'] }],
        [{ policy: 'OnFailure', init, main }, { start: ['two'] }],
        [{ policy: 'Never', init, main }, { killPod: true }],
      ]);
    });

    it('one that may or may not run counts as failed, and is killed first (rule 14)', () => {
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

    it('one that was made and never started is no failure (rule 13)', () => {
      const init = { one: 'exited 0', two: 'created' } as const;
      expectActions([
        [{ init, main }, { start: ['two'] }],
        [{ policy: 'Never', init, main }, { start: ['two'] }],
      ]);
    });

    it('those before the current one have done their work, though nothing is left of them (rule 12)', () => {
      expectActions([
        [{ init: { one: null, two: 'running' }, main }, {}],
        [{ init: { one: null, two: 'exited 0', three: null }, main }, { start: ['three'] }],
        [{ init: { one: null, two: 'exited 0' }, main }, { start: ['app', 'log'] }],
      ]);
    });

    it('only the newest run of the last one that has a run counts (rules 12 to 14)', () => {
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
        [{ init: { one: 'exited 0', on: null }, main }, { start: ['on'] }],
      ]);
    });

    it('while a container runs, they have all done their work (rule 11)', () => {
      const init = { one: null, two: null };
      expectActions([
        [{ init, main: { app: 'running', log: null } }, { start: ['log'] }],
        [{ init, main: { app: 'exited 1', log: 'running' } }, { start: ['app'] }],
        [{ policy: 'Never', init: { one: 'exited 1' }, main: { app: 'running' } }, {}],
      ]);
    });

    it('in a new sandbox they run again, whatever has exited before (rules 11, 12)', () => {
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
        ],
        [
          { sandboxes, init: { one: null }, main: { app: ['exited 1', 'created'] } },
          { attempt: 1, start: ['one'] },
        ],
      ]);
    });

    it('one that works is left alone, and so are the containers (rule 13)', () => {
      expectActions([
        [{ init: { one: 'running (changed)' }, main }, {}],
        [{ init: { one: 'running (not alive)' }, main }, {}],
        [{ init: { one: 'running' }, main: { app: 'unknown', log: null } }, {}],
      ]);
    });
  });
}
