import { expect } from 'vitest';
import { podPhase } from '#exercise/kubelet/pod-phase-and-conditions';
import { attachCalls, batch } from '#suite';
import { decidePhase } from './model.ts';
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
  for (const [i, each] of cases.entries()) expectPhase(outcomes[i]!, each, ended);
}

/** Checks the outcome of one call to `podPhase`. */
export function expectPhase(
  outcome: ReturnType<typeof batch>[number],
  [scenario, phase]: Case,
  ended: boolean,
): void {
  const call = `podPhase(pod, ${ended})`;
  if ('error' in outcome) {
    attachCalls(() => [`${call}\n  ${describeScenario(scenario)}`]);
    throw outcome.error;
  }
  if (outcome.value === phase) return;
  attachCalls(() => [`${call} -> ${JSON.stringify(outcome.value)}`]);
  const rules = findRules(scenario, ended, outcome.value);
  const label = `${rules.length > 1 ? 'Rules' : 'Rule'} ${rules.join(', ')}`;
  expect(
    outcome.value,
    `${label}: ${describeScenario(scenario)}${explainRules(rules, phase)}${rules.includes(1) ? describeStages(scenario) : ''} Compared: the result of podPhase, with ended ${ended}`,
  ).toBe(phase);
}

/**
 * Returns the rules behind a wrong phase: those that decide it, and those that could have been
 * misapplied to an init container, a sidecar or a container's status.
 */
function findRules(scenario: Scenario, ended: boolean, received: unknown): number[] {
  const { rules } = decidePhase(scenario, ended);
  const { init = {}, main = {}, app } = scenario;
  const inits = Object.keys(init);
  const isDecidedByInit = rules[0]! >= 7;
  if (isDecidedByInit) return rules;
  if (inits.some((name) => name.startsWith('side')))
    return received === 'Pending' ? [9, 10, ...rules] : [10, ...rules];
  if (inits.length > 0) return [received === 'Failed' ? 7 : 8, ...rules];
  if (ended) return [...new Set([6, ...rules])];
  const hasUnusualStatus =
    app || Object.values(main).some((state) => state === null || /after|nothing/.test(state));
  return hasUnusualStatus ? [1, ...rules] : [...rules, 1];
}

/** Adds what the leading rule's text doesn't say about when it applies. */
function explainRules([first, second]: readonly number[], phase: string): string {
  if (first === 6 && second) return ' Rule 6 only applies once all containers have stopped.';
  if (first !== 9) return '';
  return phase === 'Pending'
    ? ' isSidecarStarting(pod) is true.'
    : " isSidecarStarting(pod) is false, and rule 8 doesn't apply to a sidecar.";
}

/** States what `stageOf` should return for the stopped containers, since no test can call it. */
function describeStages({ main = {} }: Scenario): string {
  const stages = Object.entries({
    succeeded: /ended 0/,
    restarting: /waits after 0/,
    failed: /(ended|waits after) 1/,
  })
    .map(([stage, pattern]) => [
      stage,
      Object.keys(main).find((name) => pattern.test(main[name] ?? '')),
    ])
    .flatMap(([stage, name]) => (name ? [`'${stage}' for ${name}`] : []));
  return stages.length > 0 ? ` stageOf should return ${stages.join(' and ')}.` : '';
}

/** Returns one case per restart policy, all with the same containers and expected phase. */
export function forAllPolicies(main: Scenario['main'], phase: string): Case[] {
  return policies.map((policy) => [{ policy, main: main! }, phase]);
}
