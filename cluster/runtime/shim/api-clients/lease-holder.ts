import type { Page } from '../web/site.ts';
import type { ProgramIo } from './program-io.ts';
import { leaseSeconds, renewForever } from './renew-lease.ts';

/**
 * A site that only serves while its Pod's Lease is current, like an app that elects a leader. Its
 * log lines start with `Serving` or `Not serving`, which the outages' checks rely on.
 */
export function createLeaseHolderSite(io: ProgramIo): () => Page {
  const name = io.env.HOSTNAME ?? '';
  /** Settles when the current Lease expires. */
  let expiry: Promise<void> | undefined;
  const log = (text: string) => io.log(`${expiry ? 'Serving' : 'Not serving'}: ${text}`);
  void renewForever(io, (failure) => {
    if (failure) return log(`failed to renew my Lease: ${failure.message}`);
    const term = io.sleep(leaseSeconds * 1000).then(() => {
      if (expiry !== term) return;
      expiry = undefined;
      log(`my Lease expired after ${leaseSeconds}s without a renewal`);
    });
    expiry = term;
    log('renewed my Lease');
  });
  return () =>
    expiry
      ? { body: `${name} is open for business.\n` }
      : { status: 503, body: 'Service Unavailable\n' };
}
