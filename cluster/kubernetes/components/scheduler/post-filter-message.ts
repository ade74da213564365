// The second half of a FailedScheduling message, as kube-scheduler 1.34.3 words it.
// Upstream: kubernetes pkg/scheduler/framework/preemption/preemption.go, Preempt.

export const notHelpful = 'Preemption is not helpful for scheduling';
export const noVictims = 'No preemption victims found for incoming pod';

/**
 * Appends what the two PostFilter plugins report. DynamicResources goes first, even for a Pod
 * without claims. `preemption` is why there were no victims to delete.
 */
export function addPostFilterMessage(
  message: string,
  preemption: string,
  hasClaims: boolean,
): string {
  const claims = hasClaims ? 'still not schedulable' : 'no new claims to deallocate';
  return `${message} ${claims}, preemption: ${preemption}.`;
}

/** Tallies each node's reasons: `0/2 nodes are available: 2 Insufficient cpu`. */
export function tallyReasons(reasonsByNode: readonly (readonly string[])[]): string {
  const counts = new Map<string, number>();
  for (const reason of reasonsByNode.flat()) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  const tally = Array.from(counts, ([reason, count]) => `${count} ${reason}`).sort();
  return `0/${reasonsByNode.length} nodes are available: ${tally.join(', ')}`;
}
