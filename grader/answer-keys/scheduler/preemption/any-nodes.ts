import type { Pod, PodDisruptionBudget } from 'course/kit';
import * as fc from 'fast-check';
import type { Candidate, Fits } from '#exercise/scheduler/preemption';
import { oneOf } from '#lifelike';
import { startedPod } from './objects.ts';

/**
 * Computes the expected victims by queuing the lower-priority Pods and reprieving them from the
 * front.
 */
export function expectedCandidate(
  pods: readonly Pod[],
  [onlyBudget]: PodDisruptionBudget[],
  fits: (pods: readonly Pod[]) => boolean,
): Candidate | undefined {
  const rank = (each: Pod) => -(each.spec?.priority ?? 0) * 100 + minuteOf(each);
  const lower = pods.filter((each) => (each.spec?.priority ?? 0) < 100);
  const inOrder = lower.sort((a, b) => rank(a) - rank(b));
  const notLower = pods.filter((each) => !lower.includes(each));
  if (lower.length === 0 || !fits(notLower)) return undefined;
  const allowedCount = onlyBudget?.status?.disruptionsAllowed ?? lower.length;
  const queue = [...inOrder.slice(allowedCount), ...inOrder.slice(0, allowedCount)];
  const staying = [...notLower];
  for (const each of queue) if (fits([...staying, each])) staying.push(each);
  const evicted = inOrder.filter((each) => !staying.includes(each));
  const violations = evicted.filter((each) => inOrder.indexOf(each) >= allowedCount).length;
  return { nodeName: 'n1', victims: evicted, violations };
}
/**
 * Creates `fits` callbacks for 0 to 12 free CPUs. A Pod counts as its CPU request, or 1 if it has
 * none. This function is sent to the sandbox as source text.
 */
export function createFitsCallbacks(): Fits[] {
  return Array.from({ length: 13 }, (_, free) => (pods) => {
    const cpus = pods.map(({ spec }) => Number(spec?.containers[0]?.resources?.requests?.cpu ?? 1));
    return cpus.reduce((sum, each) => sum + each, 0) <= free;
  });
}

/** Creates a Pod covered by the `web` budget. Its name ends with the minute at which it started. */
export function createWebPod({
  startedAt,
  priority,
  cpus,
}: Record<'startedAt' | 'priority' | 'cpus', number>): Pod {
  const name = `web${startedAt}`;
  const containers = [{ name: 'c', resources: { requests: { cpu: `${cpus}` } } }];
  return {
    ...startedPod(name, priority, startedAt),
    metadata: { name, labels: { app: 'web' } },
    spec: { priority, containers },
  };
}

function minuteOf({ status }: Pod): number {
  return Number(status?.startTime?.slice(14, 16));
}

/** A node with up to ten Pods, each started in a different minute, and room for some of them. */
export const anyNode = fc.record({
  pods: fc.uniqueArray(
    fc.record({
      startedAt: fc.integer({ min: 1, max: 59 }),
      priority: oneOf([10, 9, 50, 99, 100, 101, 0, -5, 2_000_000_000]),
      cpus: fc.integer({ min: 1, max: 4 }),
    }),
    { maxLength: 10, selector: ({ startedAt }) => startedAt },
  ),
  freeCpus: fc.nat(12),
  disruptionsAllowed: fc.option(fc.nat(3), { nil: undefined }),
});
