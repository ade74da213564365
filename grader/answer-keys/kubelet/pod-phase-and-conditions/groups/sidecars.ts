import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { podPhase } from '#exercise/kubelet/pod-phase-and-conditions';
import { batch } from '#suite';
import { type Case, expectPhase, expectPhases } from '../expect-phases.ts';
import { decidePhase } from '../model.ts';
import {
  allStates,
  createPod,
  describeScenario,
  type Scenario,
  type StateShorthand,
} from '../pods.ts';

/**
 * Tests how sidecars, here the init containers whose names start with `side`, affect a Pod's phase.
 * Each case is a Pod and its expected phase. `init` and `main` map container names to states:
 * `ended 1` exited with code 1, `waits after 1` is waiting after such an exit, `says nothing` has a
 * status without a state, and `null` has no status. The flag after the cases is `ended`, which
 * means that no container will restart.
 */
export function testSidecars(): void {
  describe('Sidecars', () => {
    it("doesn't become Pending just because a sidecar is still running (rules 9, 10)", () => {
      expectPhases([
        [{ init: { side: 'runs, started' }, main: { app: 'runs' } }, 'Running'],
        [{ init: { side: 'runs' }, main: { app: 'runs' } }, 'Running'],
        [{ init: { side: 'runs' }, main: { app: 'ended 1' } }, 'Running'],
        [{ init: { init: 'ended 0', side: 'runs' }, main: { app: 'runs' } }, 'Running'],
        [{ init: { init: 'runs', side: 'runs' }, main: { app: 'runs' } }, 'Pending'],
      ]);
    });

    it('keeps a new Pod Pending until its sidecar has started (rule 9)', () => {
      expectPhases([
        [{ init: { side: 'runs' }, main: { app: 'waits' } }, 'Pending'],
        [{ init: { side: 'runs' }, main: { app: null } }, 'Pending'],
        [{ init: { side: 'runs' }, main: { app: 'waits after 1' } }, 'Pending'],
        [{ init: { side: 'runs, started' }, main: { app: 'waits after 1' } }, 'Running'],
        [{ policy: 'Never', init: { init: 'ended 1', side: 'runs' } }, 'Failed'],
      ]);
    });

    it("is Pending if a sidecar hasn't started, even with running containers (rules 2, 10)", () => {
      expectPhases([
        [{ init: { side: 'waits' }, main: { app: 'runs' } }, 'Pending'],
        [{ init: { side: null }, main: { app: 'runs' } }, 'Pending'],
        [{ init: { side: 'says nothing' }, main: { app: 'runs' } }, 'Pending'],
      ]);
    });

    it('stays Running while a sidecar is running (rules 3, 10)', () => {
      const done: Case[] = [
        [{ policy: 'Never', init: { side: 'runs' }, main: { app: 'ended 0' } }, 'Running'],
        [{ policy: 'Never', init: { side: 'runs, started' }, main: { app: 'ended 1' } }, 'Running'],
      ];
      expectPhases(done);
      expectPhases(done, true);
    });

    it('ignores a stopped sidecar (rule 10)', () => {
      const stopped: StateShorthand[] = ['ended 0', 'ended 1', 'waits after 0', 'waits after 1'];
      expectPhases(
        stopped.flatMap((side): Case[] => [
          [{ policy: 'Never', init: { side }, main: { app: 'ended 0' } }, 'Succeeded'],
          [{ policy: 'OnFailure', init: { side }, main: { app: 'ended 0' } }, 'Succeeded'],
          [{ policy: 'Never', init: { side }, main: { app: 'ended 1' } }, 'Failed'],
          [{ init: { side }, main: { app: 'waits after 1' } }, 'Running'],
        ]),
      );
      expectPhases([[{ init: { side: 'ended 1' }, main: { app: 'ended 0' } }, 'Succeeded']], true);
    });

    it("identifies a sidecar by its own restartPolicy, not the Pod's", () => {
      const pod = createPod({
        policy: 'Always',
        init: { init: 'runs' },
        main: { app: 'waits after 1' },
      });
      expect(
        podPhase(pod, false),
        "Rule 8: The running init container has no restartPolicy of its own, so it isn't a sidecar.",
      ).toBe('Pending');
      pod.spec!.initContainers![0]!.restartPolicy = 'Always';
      pod.status!.initContainerStatuses![0]!.started = true;
      expect(
        podPhase(pod, false),
        "Rule 10: The init container now has its own restartPolicy Always, so it's a sidecar. It's running and has started.",
      ).toBe('Running');
    });

    it('handles every init container and sidecar state under every policy (rules 7 to 10)', () => {
      const scenarios = (['Always', 'OnFailure', 'Never'] as const).flatMap((policy) =>
        allStates.flatMap((state): Scenario[] => [
          { policy, init: { init: state, side: 'ended 1' }, main: { app: 'ended 0' } },
          { policy, init: { side: 'ended 0', side2: state }, main: { app: 'runs' } },
          { policy, init: { side: state, side2: 'ended 0' }, main: { app: 'waits after 1' } },
        ]),
      );
      for (const ended of [false, true])
        expectPhases(
          scenarios.map((scenario) => [scenario, decidePhase(scenario, ended).phase]),
          ended,
        );
    });

    it('computes the right phase for random Pods (rules 1 to 10)', async () => {
      const property = fc.property(casesOf(anyPod, 400), (pods) => {
        const outcomes = batch(
          podPhase,
          pods.map(({ scene: scenario, ended }) => [createPod(scenario), ended]),
        );
        for (const [i, { scene, ended }] of pods.entries())
          expectPhase(outcomes[i]!, [scene, decidePhase(scene, ended).phase], ended);
      });
      await fc.assert(property, { numRuns: 1 });
    });
  });
}

interface PhaseInput {
  readonly scene: Scenario;
  readonly ended: boolean;
}

const anyState = fc.constantFrom(...allStates, 'runs, started' as const);
const anyContainers = (names: readonly string[], minKeys: number) =>
  fc.dictionary(fc.constantFrom(...names), anyState, {
    minKeys,
    maxKeys: 4,
    noNullPrototype: true,
  });

const anyPod: fc.Arbitrary<PhaseInput> = fc
  .record({
    policy: fc.constantFrom('Always' as const, 'OnFailure' as const, 'Never' as const),
    init: anyContainers(['init1', 'init2', 'side1', 'side2', 'init3'], 0),
    main: anyContainers(['app', 'log', 'web', 'web2'], 1),
    ended: fc.boolean(),
  })
  .map(({ ended, ...scenario }) => {
    const input = { scene: scenario, ended };
    return { ...input, [fc.toStringMethod]: () => describePod(input) };
  });

function describePod({ scene: scenario, ended }: PhaseInput): string {
  return `podPhase(pod, ${ended})\n  ${describeScenario(scenario)}`;
}
