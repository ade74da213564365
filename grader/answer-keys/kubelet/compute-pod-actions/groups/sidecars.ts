import type { KillReason } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { computePodActions } from '#exercise/kubelet/compute-pod-actions';
import { attachCalls, copyBack } from '#suite';
import { expectActions } from '../expect-actions.ts';
import { buildArguments, describeScene, type Scene } from '../pods.ts';
import { testLifecycles } from './lifecycles.ts';
import { testRandomScenes } from './random-scenes.ts';

const main = { app: null };
const running = { app: 'running' } as const;

/**
 * Tests what the kubelet's `computePodActions` does about sidecars, here the init containers whose
 * names start with `side`. Each case is a Pod's state and the expected actions, where `{}` means
 * none. `init` and `main` map container names to the state of their runs (instances), or `null` for
 * none. `changed` means a changed image, and `not alive` a failed liveness probe.
 */
export function testSidecars(): void {
  describe('Sidecars', () => {
    it('starts the next container as soon as a sidecar is running (rule 15)', () => {
      expectActions([
        [
          { init: { side: null, two: null }, main },
          { start: ['side'] },
          { rule: 15, reason: "the sidecar isn't running yet" },
        ],
        [
          { init: { side: null, sidekick: null }, main },
          { start: ['side'] },
          { rule: 15, reason: "the first sidecar isn't running yet" },
        ],
        [{ init: { side: 'running', two: null }, main }, { start: ['two'] }],
        [{ init: { side: 'running', two: 'exited 0' }, main }, { start: ['app'] }],
        [{ init: { side: 'running' }, main }, { start: ['app'] }],
      ]);
    });

    it("waits for a sidecar's startup probe before starting the next container (rule 15)", () => {
      expectActions([
        [{ init: { side: 'running (still starting)', two: null }, main }, {}],
        [{ init: { side: 'running (still starting)' }, main }, {}],
        [{ init: { side: 'running (startup not tried yet)', two: null }, main }, {}],
        [
          { init: { side: 'running (started)', two: null }, main },
          { start: ['two'] },
          { rule: 15, reason: 'the startup probe has succeeded' },
        ],
        [
          { init: { side: 'running (started)' }, main },
          { start: ['app'] },
          { rule: 15, reason: 'the startup probe has succeeded' },
        ],
      ]);
    });

    it("restarts an exited sidecar under every policy, and doesn't count it as done (rule 15)", () => {
      const killAndRestart = {
        kill: [{ id: 'side-new', reason: 'Unknown' }],
        start: ['side'],
      } as const;
      for (const policy of ['Always', 'OnFailure', 'Never'] as const)
        expectActions([
          [{ policy, init: { side: 'exited 0', two: null }, main }, { start: ['side'] }],
          [{ policy, init: { side: 'exited 1' }, main }, { start: ['side'] }],
          [{ policy, init: { side: 'exited 1' }, main: running }, { start: ['side'] }],
          [{ policy, init: { side: 'unknown', two: null }, main }, killAndRestart],
        ]);
    });

    it('keeps the sidecars before the current init container running (rule 15)', () => {
      expectActions([
        [{ init: { side: 'exited 1', two: 'running' }, main }, { start: ['side'] }],
        [{ init: { side: null, two: 'running' }, main }, { start: ['side'] }],
        [{ init: { side: 'exited 1', two: 'exited 1' }, main }, { start: ['side', 'two'] }],
        [{ init: { side: 'exited 1', two: 'exited 0' }, main }, { start: ['side', 'app'] }],
        [
          { init: { side: 'exited 1', sidekick: 'running (still starting)' }, main },
          { start: ['side'] },
        ],
      ]);
    });

    it("doesn't start sidecars that come after the current init container (rule 15)", () => {
      expectActions([
        [{ init: { one: 'running', side: null }, main }, {}],
        [{ init: { one: 'exited 1', side: null }, main }, { start: ['one'] }],
        [{ init: { one: 'exited 0', side: null, sidekick: null }, main }, { start: ['side'] }],
        [
          { init: { side: null, sidekick: 'exited 1', side3: null }, main },
          { start: ['side', 'sidekick'] },
        ],
      ]);
    });

    it('keeps all sidecars running once a container is Running or Created (rules 11, 15)', () => {
      const init = { side: 'running', two: null, sidekick: null } as const;
      expectActions([
        [{ init, main: running }, { start: ['sidekick'] }],
        [{ policy: 'Never', init, main: running }, { start: ['sidekick'] }],
        [{ init, main: { app: 'created' } }, { start: ['sidekick', 'app'] }],
      ]);
    });

    it('kills and restarts sidecars like containers, under every policy (rule 15)', () => {
      for (const policy of ['Always', 'Never'] as const)
        for (const [side, reason] of [
          ['unknown', 'Unknown'],
          ['running (changed)', 'SpecChanged'],
          ['running (not alive)', 'LivenessProbe'],
          ['running (startup failed)', 'StartupProbe'],
        ] as const) {
          const killAndRestart = { kill: [{ id: 'side-new', reason }], start: ['side'] };
          expectActions([[{ policy, init: { side }, main: running }, killAndRestart]]);
        }
    });

    it("doesn't hold up the others while replacing a sidecar that was up (rule 15)", () => {
      const kill = (reason: KillReason) => [{ id: 'side-new', reason }];
      expectActions([
        [
          { init: { side: 'running (not alive)', two: null }, main },
          { kill: kill('LivenessProbe'), start: ['side', 'two'] },
        ],
        [
          { init: { side: 'running (changed)', two: null }, main },
          { kill: kill('SpecChanged'), start: ['side', 'two'] },
        ],
        [
          { init: { side: 'running (startup failed)', two: null }, main },
          { kill: kill('StartupProbe'), start: ['side'] },
          { rule: 15, reason: 'the sidecar was never up, so the others wait' },
        ],
      ]);
    });

    it("doesn't let sidecars keep a finished Pod alive (rule 16)", () => {
      const done = { app: 'exited 0' } as const;
      expectActions([
        [{ policy: 'Never', init: { side: 'running' }, main: done }, { killPod: true }],
        [{ policy: 'OnFailure', init: { side: 'running' }, main: done }, { killPod: true }],
        [
          { policy: 'Never', init: { side: 'exited 1', two: 'exited 0' }, main: done },
          { killPod: true },
        ],
        [{ policy: 'Never', init: { side: 'exited 1', two: 'exited 1' }, main }, { killPod: true }],
      ]);
    });

    it("doesn't modify its arguments", () => {
      const init = { side: 'running', one: 'exited 0' } as const;
      const main = { app: ['exited 1', 'exited 1'], log: 'running (changed)' } as const;
      const scenes: Scene[] = [
        { init, main },
        { init: { side: 'exited 1', one: 'exited 1' }, main: { app: null } },
        { sandboxes: ['not ready'], init, main },
      ];
      for (const scene of scenes) {
        const [pod, status] = buildArguments(scene);
        attachCalls(() => [`computePodActions(pod, status, results)\n  ${describeScene(scene)}`]);
        const { args } = copyBack(computePodActions, pod, status, () => undefined);
        expect(
          args[0],
          'computePodActions must not modify its arguments. Compared: the pod argument after the call',
        ).toEqual(pod);
        expect(
          args[1],
          'computePodActions must not modify its arguments. Compared: the status argument after the call',
        ).toEqual(status);
      }
    });

    testRandomScenes();
    testLifecycles();
  });
}
