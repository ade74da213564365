import type { Page } from '../web/site.ts';
import type { ProgramIo } from './program-io.ts';

const leaseSeconds = 20;
const [renewIntervalMs, timeoutMs] = [2000, 10_000];
const leases = '/apis/coordination.k8s.io/v1/namespaces/{namespace}/leases';

/**
 * A site that only serves while its Pod's Lease is current, like an app that elects a leader. Its
 * log lines start with `Serving` or `Not serving`, which the outages' checks rely on.
 */
export function createLeaseHolderSite(io: ProgramIo): () => Page {
  const name = io.env.HOSTNAME ?? '';
  /** Settles when the current Lease expires. */
  let expiry: Promise<void> | undefined;
  const log = (text: string) => io.log(`${expiry ? 'Serving' : 'Not serving'}: ${text}`);
  const tryRenew = async () => {
    await renewLease(io, name);
    const term = io.sleep(leaseSeconds * 1000).then(() => {
      if (expiry !== term) return;
      expiry = undefined;
      log(`my Lease expired after ${leaseSeconds}s without a renewal`);
    });
    expiry = term;
    log('renewed my Lease');
  };
  void (async () => {
    for (;;) {
      await tryRenew().catch(({ message }: Error) => log(`failed to renew my Lease: ${message}`));
      await io.sleep(renewIntervalMs);
    }
  })();
  return () =>
    expiry
      ? { body: `${name} is open for business.\n` }
      : { status: 503, body: 'Service Unavailable\n' };
}

async function renewLease({ callApi }: ProgramIo, name: string): Promise<void> {
  const renewTime = new Date().toISOString().replace('Z', '000Z');
  const spec = { holderIdentity: name, leaseDurationSeconds: leaseSeconds, renewTime };
  const options = { body: { metadata: { name }, spec }, timeoutMs };
  await callApi('PATCH', `${leases}/${name}`, options).catch((error: Error) => {
    if (!error.message.startsWith('404')) throw error;
    return callApi('POST', leases, options);
  });
}
