// Wrappers that call the learner's functions and describe the last call, to be shown if the test fails.

import type { Pod, Stored } from 'course/kit';
import { expect } from 'vitest';
import {
  type DaemonNode,
  type DaemonPod,
  findSurplus,
  type PodPlan,
  planPods,
  podsToReplace,
} from '#exercise/controllers/daemonset';
import { attachCalls, batch } from '#suite';
import { describeDaemonPod, describeNode, describePod, nameOf } from './describe.ts';
import { sortedNames } from './objects.ts';

/** The end of a message for comparing the `sortedNames` of a result. */
export const returnedNames = 'Compared: the names of the Pods returned, sorted';

/** Checks `findSurplus` for each array of Pods, in a single round trip to the sandbox. */
export function expectSurplus(
  canStay: boolean,
  ...cases: readonly (readonly [pods: Stored<Pod>[], surplus: readonly string[], note?: string])[]
): void {
  const outcomes = batch(
    findSurplus,
    cases.map(([pods]) => [pods, canStay]),
  );
  for (const [i, [pods, surplus, note]] of cases.entries()) {
    const call = `findSurplus(${formatPodNames(pods)}, ${canStay})`;
    const result = logCall(call, pods.map(describePod), formatPodNames, () => {
      const outcome = outcomes[i]!;
      if ('error' in outcome) throw outcome.error;
      return outcome.value as Stored<Pod>[];
    });
    expect(sortedNames(result), note ? `${note}. ${returnedNames}` : returnedNames).toEqual(
      surplus,
    );
  }
}

/** Calls `planPods` and logs the call. */
export function callPlanPods(nodes: readonly DaemonNode[], pods: readonly Stored<Pod>[]): PodPlan {
  const call = `planPods([${nodes.map(({ name }) => name).join(', ')}], ${formatPodNames(pods)})`;
  const details = [...nodes.map(describeNode), ...pods.map(describePod)];
  const formatResult = ({ missing, surplus }: PodPlan) =>
    `{ missing: [${missing?.join(', ')}], surplus: ${formatPodNames(surplus)} }`;
  return logCall(call, details, formatResult, () => planPods(nodes, pods));
}

/** Calls `podsToReplace` and logs the call. */
export function callPodsToReplace(
  pods: readonly DaemonPod[],
  maxUnavailable: number,
): Stored<Pod>[] {
  const names = formatPodNames(pods.map(({ pod }) => pod));
  const call = `podsToReplace(${names}, ${maxUnavailable})`;
  return logCall(call, pods.map(describeDaemonPod), formatPodNames, () =>
    podsToReplace(pods, maxUnavailable),
  );
}

/** Runs `invoke` and logs its result or error. Printing entire Pods would bury the details. */
function logCall<T>(
  call: string,
  details: readonly string[],
  formatResult: (value: T) => string,
  invoke: () => T,
): T {
  const record = (outcome: string) =>
    attachCalls(() => [[`${call} ${outcome}`, ...details].join('\n  ')]);
  try {
    const value = invoke();
    record(`-> ${value === undefined ? 'undefined' : formatResult(value)}`);
    return value;
  } catch (error) {
    record(`throws ${error}`);
    throw error;
  }
}

/**
 * Formats Pod names as `[a, b]`. Learner code may return a non-array, which is just stringified.
 */
function formatPodNames(pods: readonly Pod[]): string {
  return Array.isArray(pods) ? `[${pods.map(nameOf).join(', ')}]` : String(pods);
}
