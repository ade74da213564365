import { isPodReady, type Pod } from 'course/kit';
import { expect } from 'vitest';
import { podsToDelete } from '#exercise/controllers/replicaset';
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
      expect(names, message).toEqual(deletionCase.expectedNames);
    } catch (failure) {
      attachCalls(() => [formatCall(deletionCase, result)]);
      throw failure;
    }
  }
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
  const attributes = [
    nodeName ? `on ${nodeName}` : `nodeName ${nodeName === '' ? 'empty' : 'missing'}`,
    pod.status?.phase ?? 'no phase',
    isPodReady(pod) ? 'ready' : 'not ready',
    ...(pod.metadata?.deletionTimestamp ? ['being deleted'] : []),
  ];
  return `${nameOf(pod)}: ${attributes.join(', ')}`;
}
