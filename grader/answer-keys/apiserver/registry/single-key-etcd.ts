import {
  conditionHolds,
  type KeyValue,
  type RangeResponse,
  type RequestOp,
  type ResponseOp,
  type TxnRequest,
  type TxnResponse,
} from 'course/kit';
import { TestEtcd } from './fixtures.ts';

/**
 * A fake etcd that stores only the most recently written key and no history, so any growth must
 * come from the registry.
 */
export class SingleKeyEtcd extends TestEtcd {
  #currentRevision = 1;
  #entry: KeyValue | undefined;

  override range(key: string): RangeResponse {
    const kvs = this.#entry?.key === key ? [this.#entry] : [];
    return { revision: this.#currentRevision, kvs, count: kvs.length, more: false };
  }

  override txn({ compare, success, failure }: TxnRequest): TxnResponse {
    const succeeded = compare.every((each) => conditionHolds(each, this.range(each.key).kvs[0]));
    const responses = (succeeded ? success : failure).map((operation) => this.#run(operation));
    return { revision: this.#currentRevision, succeeded, responses };
  }

  #run(operation: RequestOp): ResponseOp {
    const { key } = operation;
    if (operation.op === 'range') return this.range(key);
    const revision = ++this.#currentRevision;
    this.#entry = undefined;
    if (operation.op === 'deleteRange') return { revision, deleted: 1 };
    const meta = { createRevision: revision, modRevision: revision, version: 1, lease: 0 };
    this.#entry = { key, value: operation.value, ...meta };
    return { revision };
  }
}
