import {
  conditionHolds,
  type KeyValue,
  type RangeResponse,
  type RequestOp,
  type ResponseOp,
  type TxnRequest,
  type TxnResponse,
} from 'course/kit';
import { Etcd } from './world.ts';

/** An etcd that has only what was written last, and no history. So nothing but the registry can grow. */
export class ForgetfulEtcd extends Etcd {
  #latest = 1;
  #only: KeyValue | undefined;

  override range(key: string): RangeResponse {
    const kvs = this.#only?.key === key ? [this.#only] : [];
    return { revision: this.#latest, kvs, count: kvs.length, more: false };
  }

  override txn({ compare, success, failure }: TxnRequest): TxnResponse {
    const succeeded = compare.every((each) => conditionHolds(each, this.range(each.key).kvs[0]));
    const responses = (succeeded ? success : failure).map((operation) => this.#run(operation));
    return { revision: this.#latest, succeeded, responses };
  }

  #run(operation: RequestOp): ResponseOp {
    const { key } = operation;
    if (operation.op === 'range') return this.range(key);
    const revision = ++this.#latest;
    this.#only = undefined;
    if (operation.op === 'deleteRange') return { revision, deleted: 1 };
    const numbers = { createRevision: revision, modRevision: revision, version: 1, lease: 0 };
    this.#only = { key, value: operation.value, ...numbers };
    return { revision };
  }
}
