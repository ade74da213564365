import { describe, it } from 'vitest';
import { expectActions, underAll } from '../expected.ts';

export function testKilling(): void {
  describe('Killing', () => {
    it('a new image replaces the container, whatever the policy (rule 6)', () => {
      const kill = [{ id: 'log-new', reason: 'SpecChanged' }] as const;
      expectActions([
        ...underAll({ app: 'running', log: 'running (changed)' }, { kill, start: ['log'] }),
        ...underAll({ log: 'running (changed)' }, { kill, start: ['log'] }),
        [{ main: { log: ['running (changed)', 'exited 1'] } }, { kill, start: ['log'] }],
      ]);
    });

    it('of what may or may not run, there must not be two (rule 5)', () => {
      const kill = [{ id: 'app-new', reason: 'Unknown' }] as const;
      expectActions(underAll({ app: 'unknown', log: 'running' }, { kill, start: ['app'] }));
    });

    it('a new image is no reason to start again what has exited (rules 2, 6)', () => {
      const main = { app: 'exited 0 (image changed since)', log: 'running' } as const;
      expectActions([
        [{ main }, { start: ['app'] }],
        [{ policy: 'OnFailure', main }, {}],
        [{ policy: 'Never', main }, {}],
      ]);
    });

    it('a failed probe kills; the policy says what then (rule 7)', () => {
      const liveness = { kill: [{ id: 'app-new', reason: 'LivenessProbe' }] } as const;
      const startup = { kill: [{ id: 'app-new', reason: 'StartupProbe' }] } as const;
      const start = ['app'];
      const hung = { app: 'running (not alive)', log: 'running' } as const;
      const stuck = { app: 'running (startup failed)', log: 'running' } as const;
      expectActions([
        [{ main: hung }, { ...liveness, start }],
        [
          { policy: 'OnFailure', main: hung },
          { ...liveness, start },
        ],
        [{ policy: 'Never', main: hung }, liveness],
        [{ main: stuck }, { ...startup, start }],
        [
          { policy: 'OnFailure', main: stuck },
          { ...startup, start },
        ],
        [{ policy: 'Never', main: stuck }, startup],
      ]);
    });

    it('a new image comes before the probes, and liveness before startup (rules 6, 7)', () => {
      const kill = (reason: 'SpecChanged' | 'LivenessProbe') => [{ id: 'app-new', reason }];
      expectActions([
        ...underAll(
          { app: 'running (changed, not alive)' },
          { kill: kill('SpecChanged'), start: ['app'] },
        ),
        [
          { main: { app: 'running (startup failed, not alive)' } },
          { kill: kill('LivenessProbe'), start: ['app'] },
        ],
      ]);
    });

    it('a probe that has not decided kills nothing (rule 7)', () => {
      const main = {
        app: 'running (startup not tried yet)',
        log: 'running (still starting)',
        web: 'running (started)',
      } as const;
      expectActions(underAll(main, {}));
    });

    it('only a failure of the liveness or startup probe kills (rule 7)', () => {
      const runs = [
        'running (alive)',
        'running (liveness unknown)',
        'running (readiness failed)',
      ] as const;
      expectActions(runs.flatMap((app) => underAll({ app }, {})));
    });

    it('image and probes matter only for a run that is Running (rules 1, 2, 5 to 7)', () => {
      const kill = [{ id: 'app-new', reason: 'Unknown' }] as const;
      expectActions([
        ...underAll({ app: 'created (image changed since)' }, { start: ['app'] }),
        ...underAll({ app: 'unknown (changed, not alive)' }, { kill, start: ['app'] }),
        [{ policy: 'OnFailure', main: { app: 'exited 0 (not alive before)', log: 'running' } }, {}],
      ]);
    });

    it('each container is killed for a reason of its own, by its newest run (rules 5 to 7)', () => {
      const kill = [
        { id: 'app-new', reason: 'Unknown' },
        { id: 'log-new', reason: 'LivenessProbe' },
      ] as const;
      expectActions([
        [{ main: { app: 'unknown', log: 'running (not alive)' } }, { kill, start: ['app', 'log'] }],
        [{ main: { app: ['running', 'running (changed, not alive)'] } }, {}],
      ]);
    });

    it('a Pod of which the last container is killed for good is over (rules 4, 7)', () => {
      expectActions([
        [{ policy: 'Never', main: { app: 'running (not alive)' } }, { killPod: true }],
        [
          { policy: 'Never', main: { app: 'exited 0', log: 'running (startup failed)' } },
          { killPod: true },
        ],
      ]);
    });
  });
}
