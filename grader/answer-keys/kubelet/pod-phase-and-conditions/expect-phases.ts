import { expect } from 'vitest';
import { podPhase } from '#exercise/kubelet/pod-phase-and-conditions';
import { attachCalls, batch } from '#suite';
import { createPod, describeScenario, type Scenario } from './pods.ts';

const policies = ['Always', 'OnFailure', 'Never'] as const;

export type Case = readonly [scenario: Scenario, phase: string];

/**
 * Calls the learner's `podPhase` for all cases in one sandbox round trip, then checks each result.
 */
export function expectPhases(cases: readonly Case[], ended = false): void {
  const outcomes = batch(
    podPhase,
    cases.map(([scenario]) => [createPod(scenario), ended]),
  );
  for (const [i, [scenario, phase]] of cases.entries()) {
    const outcome = outcomes[i]!;
    const call = `podPhase(pod, ${ended})`;
    attachCalls(() => ['error' in outcome ? `${call}\n  ${describeScenario(scenario)}` : call]);
    if ('error' in outcome) throw outcome.error;
    expect(outcome.value, `${describeScenario(scenario)}${ended ? '; ended is true' : ''}`).toBe(
      phase,
    );
  }
}

/** Returns one case per restart policy, all with the same containers and expected phase. */
export function forAllPolicies(main: Scenario['main'], phase: string): Case[] {
  return policies.map((policy) => [{ policy, main: main! }, phase]);
}
