// Wrappers that call the learner's functions and log each call, to be shown if the test fails.
import type { Pod, Stored } from 'course/kit';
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

/** Summaries of the current test's calls. Printing entire Pods would bury the relevant details. */
let calls: string[] = [];

/** Clears the call log. Runs before each test. */
export function clearCallLog(): void {
  calls = [];
}

/**
 * Calls `findSurplus` on each array of Pods in a single round trip to the sandbox, and logs the
 * calls.
 */
export function callFindSurplus(
  lists: readonly (readonly Stored<Pod>[])[],
  canStay: boolean,
): Stored<Pod>[][] {
  const outcomes = batch(
    findSurplus,
    lists.map((pods) => [pods, canStay]),
  );
  return lists.map((pods, i) =>
    logCall(
      `findSurplus(${formatPodNames(pods)}, ${canStay})`,
      pods.map(describePod),
      formatPodNames,
      () => {
        const outcome = outcomes[i]!;
        if ('error' in outcome) throw outcome.error;
        return outcome.value as Stored<Pod>[];
      },
    ),
  );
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

/** Runs `invoke` and logs its result or error. A failing test shows the last four calls. */
function logCall<T>(
  call: string,
  details: readonly string[],
  formatResult: (value: T) => string,
  invoke: () => T,
): T {
  const index = calls.length;
  const record = (outcomeText: string) => {
    calls[index] = [`${call} ${outcomeText}`, ...details.map((detail) => `  ${detail}`)].join('\n');
  };
  attachCalls(() => calls.slice(-4));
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
