import { toRangeEnd, toRangeOptions, withoutDefaults } from './range-options.ts';
import { toTxnMessage, toTxnRequest } from './transaction.ts';
import { unary } from './unary.ts';

/** The `etcdserverpb.KV` service. */
export const kvService = {
  Range: unary('RangeRequest', 'RangeResponse', (request, etcd) =>
    etcd.execute({ call: 'range', key: request.key, options: toRangeOptions(request) }),
  ),
  Put: unary('PutRequest', 'PutResponse', ({ key, value, ...options }, etcd) =>
    etcd.execute({ call: 'put', key, value, options: withoutDefaults(options) }),
  ),
  DeleteRange: unary(
    'DeleteRangeRequest',
    'DeleteRangeResponse',
    ({ key, rangeEnd, prevKv }, etcd) =>
      etcd.execute({
        call: 'deleteRange',
        key,
        options: { ...toRangeEnd(key, rangeEnd), ...withoutDefaults({ prevKv }) },
      }),
  ),
  Txn: unary('TxnRequest', 'TxnResponse', async (message, etcd) => {
    const request = toTxnRequest(message);
    return toTxnMessage(request, await etcd.execute({ call: 'txn', request }));
  }),
  Compact: unary('CompactionRequest', 'Done', async ({ revision }, etcd) => {
    await etcd.execute({ call: 'compact', revision });
    return {};
  }),
};
