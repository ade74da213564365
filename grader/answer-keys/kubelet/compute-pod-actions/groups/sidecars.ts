import type { KillReason } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { computePodActions } from '#exercise/kubelet/compute-pod-actions';
import { attachCalls, copyBack } from '#suite';
import { expectActions } from '../expected.ts';
import { argumentsOf, type Scene, told } from '../pods.ts';
import { testLives } from './lives.ts';
import { testRandomScenes } from './random-scenes.ts';

const main = { app: null };
const running = { app: 'running' } as const;

export function testSidecars(): void {
  describe('Sidecars', () => {
    it('the next one starts as soon as a sidecar runs (rule 15)', () => {
      expectActions([
        [{ init: { side: null, two: null }, main }, { start: ['side'] }],
        [{ init: { side: null, sidekick: null }, main }, { start: ['side'] }],
        [{ init: { side: 'running', two: null }, main }, { start: ['two'] }],
        [{ init: { side: 'running', two: 'exited 0' }, main }, { start: ['app'] }],
        [{ init: { side: 'running' }, main }, { start: ['app'] }],
      ]);
    });

    it('a startup probe makes the next one wait (rule 15)', () => {
      expectActions([
        [{ init: { side: 'running (still starting)', two: null }, main }, {}],
        [{ init: { side: 'running (still starting)' }, main }, {}],
        [{ init: { side: 'running (startup not tried yet)', two: null }, main }, {}],
        [{ init: { side: 'running (started)', two: null }, main }, { start: ['two'] }],
        [{ init: { side: 'running (started)' }, main }, { start: ['app'] }],
      ]);
    });

    it('one that has ended has not done its work: it comes back, with every policy (rule 15)', () => {
      const lost = { kill: [{ id: 'side-new', reason: 'Unknown' }], start: ['side'] } as const;
      for (const policy of ['Always', 'OnFailure', 'Never'] as const)
        expectActions([
          [{ policy, init: { side: 'exited 0', two: null }, main }, { start: ['side'] }],
          [{ policy, init: { side: 'exited 1' }, main }, { start: ['side'] }],
          [{ policy, init: { side: 'exited 1' }, main: running }, { start: ['side'] }],
          [{ policy, init: { side: 'unknown', two: null }, main }, lost],
        ]);
    });

    it('those before the current one are kept running (rule 15)', () => {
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

    it('those after the current one must wait (rule 15)', () => {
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

    it('once a container runs, or was made, all of them are (rules 11, 15)', () => {
      const init = { side: 'running', two: null, sidekick: null } as const;
      expectActions([
        [{ init, main: running }, { start: ['sidekick'] }],
        [{ policy: 'Never', init, main: running }, { start: ['sidekick'] }],
        [{ init, main: { app: 'created' } }, { start: ['sidekick', 'app'] }],
      ]);
    });

    it('they are killed and come back as containers are, with every policy (rule 15)', () => {
      for (const policy of ['Always', 'Never'] as const)
        for (const [side, reason] of [
          ['unknown', 'Unknown'],
          ['running (changed)', 'SpecChanged'],
          ['running (not alive)', 'LivenessProbe'],
          ['running (startup failed)', 'StartupProbe'],
        ] as const) {
          const again = { kill: [{ id: 'side-new', reason }], start: ['side'] };
          expectActions([[{ policy, init: { side }, main: running }, again]]);
        }
    });

    it('one that is up and has to be replaced does not stop the others (rule 15)', () => {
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
        ],
      ]);
    });

    it('do not keep a Pod alive that has done its work (rule 16)', () => {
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

    it('the arguments are not changed', () => {
      const init = { side: 'running', one: 'exited 0' } as const;
      const main = { app: ['exited 1', 'exited 1'], log: 'running (changed)' } as const;
      const scenes: Scene[] = [
        { init, main },
        { init: { side: 'exited 1', one: 'exited 1' }, main: { app: null } },
        { sandboxes: ['not ready'], init, main },
      ];
      for (const scene of scenes) {
        const [pod, status] = argumentsOf(scene);
        attachCalls(() => ['computePodActions(pod, status, results)', ...told(scene).split('\n')]);
        const { args } = copyBack(computePodActions, pod, status, () => undefined);
        expect(args[0], 'The Pod afterwards').toEqual(pod);
        expect(args[1], 'The status afterwards').toEqual(status);
      }
    });

    testRandomScenes();
    testLives();
  });
}
