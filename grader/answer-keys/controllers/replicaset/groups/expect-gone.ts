import { isPodReady, type Pod } from 'course/kit';
import { expect } from 'vitest';
import { podsToDelete } from '#exercise/controllers/replicaset';
import { attachCalls, callAll } from '#suite';
import { nameOf, start } from '../objects.ts';

/** A call of `podsToDelete`, and the names of the Pods that it must give. */
interface Asked {
  readonly pods: readonly Pod[];
  readonly related: readonly Pod[];
  readonly count: number;
  readonly gone: readonly string[];
}

/** Makes the calls in one crossing. A failure tells the wrong call alone, with Pods by their names. */
export function expectGone(calls: readonly Asked[], why: string): void {
  const answers = callAll(
    calls.map(({ pods, related, count }) => ({
      on: podsToDelete,
      args: [pods, related, count, start],
    })),
  );
  for (const [i, asked] of calls.entries()) {
    const answer = answers[i] as Pod[];
    const names = answer.map(nameOf);
    try {
      expect(names, why).toEqual(asked.gone);
    } catch (failure) {
      attachCalls(() => [tellCall(asked, answer)]);
      throw failure;
    }
  }
}

function tellCall({ pods, related, count }: Asked, answer: readonly Pod[]): string {
  const listed = (some: readonly Pod[]) => `[${some.map(nameOf).join(', ')}]`;
  const call = `podsToDelete(${listed(pods)}, ${listed(related)}, ${count}, now)`;
  return [`${call} -> ${listed(answer)}`, ...[...pods, ...related].map(tellPod)].join('\n  ');
}

/** A Pod by the questions of rule 11. */
function tellPod(pod: Pod): string {
  const { nodeName } = pod.spec ?? {};
  const facts = [
    nodeName ? `on ${nodeName}` : `nodeName ${nodeName === '' ? 'empty' : 'missing'}`,
    pod.status?.phase ?? 'no phase',
    isPodReady(pod) ? 'ready' : 'not ready',
    ...(pod.metadata?.deletionTimestamp ? ['being deleted'] : []),
  ];
  return `${nameOf(pod)}: ${facts.join(', ')}`;
}
