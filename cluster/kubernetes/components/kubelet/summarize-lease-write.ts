import type { Write, WriteSummary } from '#small-cluster';

/**
 * Summarizes the creation of a Lease. Renewals happen every 10 seconds, so they aren't reported.
 */
export function summarizeLeaseWrite({ key, before }: Write): WriteSummary | undefined {
  if (before) return undefined;
  const subject = key.split('/').at(-1)!;
  return {
    subject,
    label: 'create leases',
    one: 'creates the Lease % and will renew it every 10 seconds to show that the node is alive',
  };
}
