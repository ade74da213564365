import { describe, it } from 'vitest';
import { expectActions, forEveryPolicy } from '../expect-actions.ts';

/**
 * Tests when the kubelet's `computePodActions` kills a container. Each case is a Pod's state and
 * the expected actions, where `{}` means none. `main` maps container names to the state of their
 * runs (instances), newest first. `changed` means a changed image, and `not alive` a failed
 * liveness probe. `app-new` is the id of the newest run of `app`.
 */
export function testKilling(): void {
  describe('Killing', () => {
    it('replaces a container whose image changed, whatever the policy (rule 6)', () => {
      const kill = [{ id: 'log-new', reason: 'SpecChanged' }] as const;
      expectActions([
        ...forEveryPolicy({ app: 'running', log: 'running (changed)' }, { kill, start: ['log'] }),
        ...forEveryPolicy({ log: 'running (changed)' }, { kill, start: ['log'] }),
        [{ main: { log: ['running (changed)', 'exited 1'] } }, { kill, start: ['log'] }],
      ]);
    });

    it('kills an Unknown run before starting another (rule 5)', () => {
      const kill = [{ id: 'app-new', reason: 'Unknown' }] as const;
      expectActions(forEveryPolicy({ app: 'unknown', log: 'running' }, { kill, start: ['app'] }));
    });

    it("doesn't restart an exited container just because its image changed (rules 2, 6)", () => {
      const main = { app: 'exited 0 (image changed since)', log: 'running' } as const;
      expectActions([
        [
          { main },
          { start: ['app'] },
          { rule: 2, reason: 'the policy restarts an exited container, whatever its image' },
        ],
        [{ policy: 'OnFailure', main }, {}],
        [{ policy: 'Never', main }, {}],
      ]);
    });

    it('kills a container that fails a probe, then follows the policy (rule 7)', () => {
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

    it('checks the image before the probes, and liveness before startup (rules 6, 7)', () => {
      const kill = (reason: 'SpecChanged' | 'LivenessProbe') => [{ id: 'app-new', reason }];
      expectActions([
        ...forEveryPolicy(
          { app: 'running (changed, not alive)' },
          { kill: kill('SpecChanged'), start: ['app'] },
        ),
        [
          { main: { app: 'running (startup failed, not alive)' } },
          { kill: kill('LivenessProbe'), start: ['app'] },
        ],
      ]);
    });

    it('kills nothing while a probe has no result yet (rule 7)', () => {
      const main = {
        app: 'running (startup not tried yet)',
        log: 'running (still starting)',
        web: 'running (started)',
      } as const;
      expectActions(forEveryPolicy(main, {}));
    });

    it('kills only for a failed liveness or startup probe (rule 7)', () => {
      const runs = [
        'running (alive)',
        'running (liveness unknown)',
        'running (readiness failed)',
      ] as const;
      expectActions(runs.flatMap((app) => forEveryPolicy({ app }, {})));
    });

    it('checks the image and probes only for a Running run (rules 1, 2, 5 to 7)', () => {
      const kill = [{ id: 'app-new', reason: 'Unknown' }] as const;
      expectActions([
        ...forEveryPolicy({ app: 'created (image changed since)' }, { start: ['app'] }),
        ...forEveryPolicy({ app: 'unknown (changed, not alive)' }, { kill, start: ['app'] }),
        [{ policy: 'OnFailure', main: { app: 'exited 0 (not alive before)', log: 'running' } }, {}],
      ]);
    });

    it('kills each container for its own reason, based on its newest run (rules 5 to 7)', () => {
      const kill = [
        { id: 'app-new', reason: 'Unknown' },
        { id: 'log-new', reason: 'LivenessProbe' },
      ] as const;
      expectActions([
        [{ main: { app: 'unknown', log: 'running (not alive)' } }, { kill, start: ['app', 'log'] }],
        [{ main: { app: ['running', 'running (changed, not alive)'] } }, {}],
      ]);
    });

    it("ends the Pod when its last container is killed and won't restart (rules 4, 7)", () => {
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
