import type { MessageInit } from '../protobuf/message-types.ts';
import type { RequestContext } from '../request-context.ts';
import { RpcError, toRpcError } from '../rpc-error.ts';
import { unary } from './unary.ts';

/** The `etcdserverpb.Lease` service, except for the keep-alive stream. */
export const leaseService = {
  LeaseGrant: unary('LeaseGrantRequest', 'LeaseResponse', ({ id, ttl }, etcd) =>
    etcd.execute({ call: 'grant', lease: id, ttl }),
  ),
  LeaseRevoke: unary('LeaseRequest', 'Done', async ({ id }, etcd) => {
    await etcd.execute({ call: 'revoke', lease: id });
    return {};
  }),
  LeaseTimeToLive: unary('LeaseRequest', 'LeaseTimeToLiveResponse', async (request, etcd) => {
    const { keys, ...lease } = await etcd.execute({ call: 'timeToLive', lease: request.id });
    return request.keys ? { ...lease, keys } : lease;
  }),
  LeaseLeases: unary('Empty', 'LeaseLeasesResponse', async (_, etcd) => {
    const ids = await etcd.execute({ call: 'leases' });
    return { leases: ids.map((id) => ({ id })) };
  }),
};

/** Renews a lease. An unknown lease isn't an error, but gets a TTL of 0. */
export async function keepAlive(
  id: number,
  etcd: RequestContext,
): Promise<MessageInit<'LeaseResponse'>> {
  try {
    const lease = await etcd.execute({ call: 'keepAlive', lease: id });
    return { header: etcd.header, ...lease };
  } catch (error) {
    if (!(error instanceof RpcError && error.details === toRpcError('LeaseNotFound').details))
      throw error;
    return { header: etcd.header, id };
  }
}
