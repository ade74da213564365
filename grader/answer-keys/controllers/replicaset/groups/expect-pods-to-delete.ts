import { isPodReady, type Pod } from 'course/kit';
import { expect } from 'vitest';
import { podsToDelete } from '#exercise/controllers/replicaset';
import { isActive } from '#reference/controllers/replicaset';
import { attachCalls, callAll } from '#suite';
import { nameOf, startMs } from '../objects.ts';

/** The arguments of a `podsToDelete` call, and the names of the Pods it should return. */
interface DeletionCase {
  readonly pods: readonly Pod[];
  readonly related: readonly Pod[];
  readonly count: number;
  readonly expectedNames: readonly string[];
}

/**
 * Checks the result of each `podsToDelete` call, using a single round trip to the sandbox. A
 * failure shows only the failing call, with Pods listed by name.
 */
export function expectPodsToDelete(calls: readonly DeletionCase[], message: string): void {
  const results = callAll(
    calls.map(({ pods, related, count }) => ({
      on: podsToDelete,
      args: [pods, related, count, startMs],
    })),
  );
  for (const [i, deletionCase] of calls.entries()) {
    const result = results[i] as Pod[];
    const names = result.map(nameOf);
    try {
      const isCountWrong = names.length !== deletionCase.expectedNames.length;
      const note = isCountWrong
        ? `Rule 12: The call asks for ${deletionCase.count} of ${deletionCase.pods.length} Pods`
        : `${message}${describeOthers(deletionCase.related)}`;
      expect(names, `${note}. Compared: the names of the Pods returned`).toEqual(
        deletionCase.expectedNames,
      );
    } catch (failure) {
      attachCalls(() => [formatCall(deletionCase, result)]);
      throw failure;
    }
  }
}

/** Says which of the related Pods count toward a node's crowding, as a sentence to append. */
function describeOthers(related: readonly Pod[]): string {
  if (related.length === 0) return '';
  const list = (pods: readonly Pod[]) =>
    pods.map((pod) => `\`${nameOf(pod)}\` on ${pod.spec?.nodeName}`).join(', ');
  const inactive = related.filter((pod) => !isActive(pod));
  const rest =
    inactive.length > 0 ? `. The rest (${list(inactive)}) are finished or terminating` : '';
  return `, because its node is more crowded. \`others\` must hold only the active Pods in \`related\`: ${list(related.filter(isActive))}${rest}`;
}

function formatCall({ pods, related, count }: DeletionCase, result: readonly Pod[]): string {
  const formatNames = (list: readonly Pod[]) => `[${list.map(nameOf).join(', ')}]`;
  const call = `podsToDelete(${formatNames(pods)}, ${formatNames(related)}, ${count}, now)`;
  return [`${call} -> ${formatNames(result)}`, ...[...pods, ...related].map(formatPod)].join(
    '\n  ',
  );
}

/** Formats the properties of a Pod that rule 11 of the brief sorts by. */
function formatPod(pod: Pod): string {
  const { nodeName } = pod.spec ?? {};
  const cost = pod.metadata?.annotations?.['controller.kubernetes.io/pod-deletion-cost'];
  const attributes = [
    nodeName ? `on ${nodeName}` : `nodeName ${nodeName === '' ? 'empty' : 'missing'}`,
    pod.status?.phase ? `phase ${pod.status.phase}` : 'no phase',
    isPodReady(pod) ? 'ready' : 'not ready',
    ...(pod.metadata?.deletionTimestamp ? ['being deleted'] : []),
    ...(cost ? [`deletion cost ${cost}`] : []),
  ];
  return `${nameOf(pod)}: ${attributes.join(', ')}`;
}

/** Explains which criterion of rule 11 puts `first` before `second`. */
export function explainOrder(first: Pod, second: Pod): string {
  const [a, b] = [first, second].map(({ status }) => status?.phase ?? 'Pending');
  const goesFirst = `Pod "${nameOf(first)}" goes first`;
  if (!first.spec?.nodeName && second.spec?.nodeName)
    return `${goesFirst}, because ${first.spec?.nodeName === '' ? 'an empty nodeName means that ' : ''}it has no node`;
  if (a !== b && !first.status?.phase)
    return `${goesFirst}, because no phase counts as Pending, which comes before ${b}`;
  if (a !== b) return `${goesFirst}, because the phase ${a} comes before ${b}`;
  if (isPodReady(first) !== isPodReady(second))
    return `The Pods tie on node and phase. ${goesFirst}, because only the other has a Ready condition that is True`;
  return `The Pods tie on node, phase and readiness. ${goesFirst} according to comparePodWorth`;
}
