import type { EtcdCall } from '../../../kubernetes/live/etcd-call.ts';
import type { CoreResponse } from '../../../kubernetes/live/exchange.ts';
import { RequestContext } from '../request-context.ts';
import { checksumOf, takeSnapshot } from './take-snapshot.ts';

/** The file that `etcdctl snapshot save` would write for the cluster that answers `ask`. */
export async function saveSnapshot(
  ask: (request: { etcd: EtcdCall }) => Promise<CoreResponse>,
): Promise<Buffer> {
  const call = async (etcd: EtcdCall) => {
    const answer = await ask({ etcd });
    return 'etcd' in answer ? answer.etcd : { unavailable: 'no response' };
  };
  const watch = () => Promise.reject(new Error("snapshots don't use watches"));
  const database = await takeSnapshot(new RequestContext({ call, watch }, 1, []));
  return Buffer.concat([database, checksumOf(database)]);
}
