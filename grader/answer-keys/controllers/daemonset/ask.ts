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

/** What the present test has asked, in short: whole Pods would hide what matters. */
let calls: string[] = [];

/** Before each test. */
export function forgetCalls(): void {
  calls = [];
}

/** Calls `findSurplus` for each list in one crossing, and tells it in short if the test fails. */
export function askSurplus(
  lists: readonly (readonly Stored<Pod>[])[],
  canStay: boolean,
): Stored<Pod>[][] {
  const outcomes = batch(
    findSurplus,
    lists.map((pods) => [pods, canStay]),
  );
  return lists.map((pods, i) =>
    tell(`findSurplus(${listNames(pods)}, ${canStay})`, pods.map(describePod), listNames, () => {
      const outcome = outcomes[i]!;
      if ('error' in outcome) throw outcome.error;
      return outcome.value as Stored<Pod>[];
    }),
  );
}

/** Calls `planPods`, and tells it in short if the test fails. */
export function askPlan(nodes: readonly DaemonNode[], pods: readonly Stored<Pod>[]): PodPlan {
  const call = `planPods([${nodes.map(({ name }) => name).join(', ')}], ${listNames(pods)})`;
  const details = [...nodes.map(describeNode), ...pods.map(describePod)];
  const answer = ({ missing, surplus }: PodPlan) =>
    `{ missing: [${missing?.join(', ')}], surplus: ${listNames(surplus)} }`;
  return tell(call, details, answer, () => planPods(nodes, pods));
}

/** The same for `podsToReplace`. */
export function askReplaced(pods: readonly DaemonPod[], maxUnavailable: number): Stored<Pod>[] {
  const names = listNames(pods.map(({ pod }) => pod));
  const call = `podsToReplace(${names}, ${maxUnavailable})`;
  return tell(call, pods.map(describeDaemonPod), listNames, () =>
    podsToReplace(pods, maxUnavailable),
  );
}

function tell<T>(
  call: string,
  details: readonly string[],
  answer: (value: T) => string,
  work: () => T,
): T {
  const at = calls.length;
  const note = (end: string) => {
    calls[at] = [`${call} ${end}`, ...details.map((each) => `  ${each}`)].join('\n');
  };
  attachCalls(() => calls.slice(-4));
  try {
    const value = work();
    note(`-> ${value === undefined ? 'undefined' : answer(value)}`);
    return value;
  } catch (error) {
    note(`throws ${error}`);
    throw error;
  }
}

/** What is no list is told as it is. */
function listNames(pods: readonly Pod[]): string {
  return Array.isArray(pods) ? `[${pods.map(nameOf).join(', ')}]` : String(pods);
}
