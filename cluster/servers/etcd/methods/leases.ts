import type { Draft } from '../protobuf/message-types.ts';
import type { Question } from '../question.ts';
import { Refusal, refuse } from '../refusal.ts';
import { unary } from './unary.ts';

/** The service `etcdserverpb.Lease`, but for the stream that keeps leases alive. */
export const leases = {
  LeaseGrant: unary('LeaseGrantRequest', 'LeaseResponse', ({ id, ttl }, etcd) =>
    etcd.ask({ call: 'grant', lease: id, ttl }),
  ),
  LeaseRevoke: unary('LeaseRequest', 'Done', async ({ id }, etcd) => {
    await etcd.ask({ call: 'revoke', lease: id });
    return {};
  }),
  LeaseTimeToLive: unary('LeaseRequest', 'LeaseTimeToLiveResponse', async (request, etcd) => {
    const { keys, ...lease } = await etcd.ask({ call: 'timeToLive', lease: request.id });
    return request.keys ? { ...lease, keys } : lease;
  }),
  LeaseLeases: unary('Empty', 'LeaseLeasesResponse', async (_, etcd) => {
    const ids = await etcd.ask({ call: 'leases' });
    return { leases: ids.map((id) => ({ id })) };
  }),
};

/** Keeps a lease alive. One that is gone is no error, but has no time left. */
export async function keepAlive(id: number, etcd: Question): Promise<Draft<'LeaseResponse'>> {
  try {
    const lease = await etcd.ask({ call: 'keepAlive', lease: id });
    return { header: etcd.header, ...lease };
  } catch (error) {
    if (!(error instanceof Refusal && error.details === refuse('LeaseNotFound').details))
      throw error;
    return { header: etcd.header, id };
  }
}
