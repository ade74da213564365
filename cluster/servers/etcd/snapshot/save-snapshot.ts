import type { EtcdCall } from '../../../kubernetes/live/etcd-call.ts';
import type { CoreResponse } from '../../../kubernetes/live/exchange.ts';
import { RequestContext } from '../request-context.ts';
import { computeChecksum, takeSnapshot } from './take-snapshot.ts';

/** Builds the file that `etcdctl snapshot save` would write, reading the cluster through `send`. */
export async function saveSnapshot(
  send: (request: { etcd: EtcdCall }) => Promise<CoreResponse>,
): Promise<Buffer> {
  const call = async (etcd: EtcdCall) => {
    const response = await send({ etcd });
    return 'etcd' in response ? response.etcd : { unavailable: 'no response' };
  };
  const watch = () => Promise.reject(new Error("snapshots don't use watches"));
  const database = await takeSnapshot(new RequestContext({ call, watch }, 1, []));
  return Buffer.concat([database, computeChecksum(database)]);
}
