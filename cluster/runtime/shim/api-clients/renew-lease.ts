import type { ProgramIo } from './program-io.ts';

export const leaseSeconds = 20;
const renewIntervalMs = 2000;
const timeoutMs = 10_000;
const leases = '/apis/coordination.k8s.io/v1/namespaces/{namespace}/leases';

interface Lease {
  readonly metadata: { readonly name: string; readonly resourceVersion?: string };
}

/**
 * Keeps renewing the Lease that's named after the Pod, and reports each attempt. It sends the same
 * verbs as client-go, so that the usual FlowSchemas for leader election match it: `update`, and
 * `get` first if the last attempt failed.
 */
export async function renewForever(
  io: ProgramIo,
  onAttempt: (failure?: Error) => void,
): Promise<never> {
  let lease: Lease | undefined;
  for (; ; await io.sleep(renewIntervalMs)) {
    try {
      lease = await renew(io, lease);
      onAttempt();
    } catch (error) {
      lease = undefined;
      onAttempt(error as Error);
    }
  }
}

async function renew(io: ProgramIo, known: Lease | undefined): Promise<Lease> {
  const name = io.env.HOSTNAME ?? '';
  const lease = known ?? (await findLease(io, name));
  const renewTime = new Date().toISOString().replace('Z', '000Z');
  const spec = { holderIdentity: name, leaseDurationSeconds: leaseSeconds, renewTime };
  const options = { body: { metadata: lease?.metadata ?? { name }, spec }, timeoutMs };
  return lease
    ? io.callApi('PUT', `${leases}/${name}`, options)
    : io.callApi('POST', leases, options);
}

async function findLease({ callApi }: ProgramIo, name: string): Promise<Lease | undefined> {
  try {
    return await callApi<Lease>('GET', `${leases}/${name}`, { timeoutMs });
  } catch (error) {
    if ((error as Error).message.startsWith('404')) return undefined;
    throw error;
  }
}
