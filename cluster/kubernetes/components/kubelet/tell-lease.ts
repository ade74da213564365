import type { Write, WriteSummary } from '#small-cluster';

/** A Lease is renewed every 10 seconds: only its beginning is told. */
export function tellLease({ key, before }: Write): WriteSummary | undefined {
  if (before) return undefined;
  const subject = key.split('/').at(-1)!;
  return {
    subject,
    label: 'create leases',
    one: 'creates the Lease % and will renew it every 10 seconds to show that the node is alive',
  };
}
