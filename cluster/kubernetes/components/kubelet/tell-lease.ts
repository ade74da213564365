import type { Write } from '../../../../exercises/small-cluster/client/write-log.ts';
import type { Remark } from '../../../../exercises/small-cluster/telling/remark.ts';

/** A Lease is renewed every 10 seconds: only its beginning is told. */
export function tellLease({ key, before }: Write): Remark | undefined {
  if (before) return undefined;
  const subject = key.split('/').at(-1)!;
  return {
    subject,
    label: 'create leases',
    one: 'creates the Lease % and will renew it every 10 seconds, to show that it works',
  };
}
