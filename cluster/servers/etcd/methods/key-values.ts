import { readEnd, readRange, withoutDefaults } from './read-range.ts';
import { readTransaction, writeTransaction } from './transaction.ts';
import { unary } from './unary.ts';

/** The service `etcdserverpb.KV`. */
export const keyValues = {
  Range: unary('RangeRequest', 'RangeResponse', (request, etcd) =>
    etcd.ask({ call: 'range', key: request.key, options: readRange(request) }),
  ),
  Put: unary('PutRequest', 'PutResponse', ({ key, value, ...options }, etcd) =>
    etcd.ask({ call: 'put', key, value, options: withoutDefaults(options) }),
  ),
  DeleteRange: unary(
    'DeleteRangeRequest',
    'DeleteRangeResponse',
    ({ key, rangeEnd, prevKv }, etcd) =>
      etcd.ask({
        call: 'deleteRange',
        key,
        options: { ...readEnd(key, rangeEnd), ...withoutDefaults({ prevKv }) },
      }),
  ),
  Txn: unary('TxnRequest', 'TxnResponse', async (message, etcd) => {
    const request = readTransaction(message);
    return writeTransaction(request, await etcd.ask({ call: 'txn', request }));
  }),
  Compact: unary('CompactionRequest', 'Done', async ({ revision }, etcd) => {
    await etcd.ask({ call: 'compact', revision });
    return {};
  }),
};
