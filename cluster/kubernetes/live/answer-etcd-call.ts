import { EtcdError } from 'course/kit';
import type { EtcdCluster } from '../etcd/etcd-cluster.ts';
import { Standstill } from '../etcd/standstill.ts';
import type { EtcdAnswer, EtcdAnswers, EtcdCall } from './etcd-call.ts';

/**
 * Asks etcd what a client asks. A watch is only opened: whoever calls this keeps `onWatch`'s id and drains it. What a part throws
 * that is no refusal comes through.
 */
export function answerEtcdCall(
  etcd: EtcdCluster,
  call: EtcdCall,
  onWatch: (id: number) => void,
): EtcdAnswer {
  try {
    if (puts(call) && !etcd.hasRoom) throw new EtcdError('NoSpace');
    const value = ask(etcd, call, onWatch);
    return { value, ...etcd.head };
  } catch (error) {
    if (error instanceof EtcdError) return { refused: error.code };
    if (error instanceof Standstill) return { unavailable: error.message };
    throw error;
  }
}

/** As in etcd, a transaction counts that can put something, whether it will or not. */
function puts(call: EtcdCall): boolean {
  if (call.call !== 'txn') return call.call === 'put';
  const { success, failure } = call.request;
  return [...success, ...failure].some(({ op }) => op === 'put');
}

function ask(
  etcd: EtcdCluster,
  call: EtcdCall,
  onWatch: (id: number) => void,
): EtcdAnswers[keyof EtcdAnswers] {
  switch (call.call) {
    case 'put':
      return etcd.put(call.key, call.value, call.options);
    case 'range':
      return etcd.range(call.key, call.options);
    case 'deleteRange':
      return etcd.deleteRange(call.key, call.options);
    case 'txn':
      return etcd.txn(call.request);
    case 'compact':
      return etcd.compact(call.revision);
    case 'watch':
      onWatch(etcd.watch(call.key, call.options));
      return { revision: etcd.head.revision };
    case 'grant':
      return etcd.grant(call.lease, call.ttl);
    case 'revoke':
    case 'keepAlive':
    case 'timeToLive':
      return etcd[call.call](call.lease);
    case 'leases':
      return etcd.leases();
    case 'status':
      return etcd.status;
    case 'moveLeader':
      return { leader: etcd.moveLeader(call.member) };
  }
}
