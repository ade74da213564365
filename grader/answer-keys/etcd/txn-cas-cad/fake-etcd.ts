import {
  etcdArguments,
  type MultiVersionStore,
  type RequestOp,
  type TxnRequest,
  type TxnResponse,
  type WriteTxn,
} from 'course/kit';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { type Etcd, txn } from '#reference/etcd/txn-cas-cad';
import { shown } from '#suite';

/**
 * More requests than any test needs. It turns an endless loop into an error, which is easier to
 * understand than a timeout.
 */
const maxRequests = 200;

/** A correct in-memory etcd that can run other clients' actions just before a request arrives. */
export class FakeEtcd {
  /** The store as assertions read it. These calls don't appear in failure messages. */
  readonly rawStore: MultiVersionStore;
  /**
   * The store as other clients use it. These calls appear in failure messages alongside the calls
   * to `graded`.
   */
  readonly store: MultiVersionStore;
  requests = 0;
  #lastRequest: TxnRequest | undefined;
  readonly #interleaved: (() => unknown)[] = [];

  constructor(graded: object, store: MultiVersionStore = new MvccStore()) {
    this.rawStore = store;
    this.store = shown(this.rawStore, 'store', graded);
    shown(this.etcd, 'etcd', graded);
  }

  /**
   * The client that the learner's code receives. It supports only transactions, and its calls
   * appear in failure messages as `etcd.txn`.
   */
  readonly etcd: Etcd = { txn: (request) => this.#handleTxn(request) };

  /**
   * Queues other clients' actions. One runs just before each of the learner's following requests.
   */
  readonly interleave = (...actions: (() => unknown)[]): void => {
    this.#interleaved.push(...actions);
  };

  /** Describes the conditions of the last request, which a failure's call list often omits. */
  describeConditions(): string {
    if (!this.#lastRequest) return 'Your code sent no transaction';
    const conditions = this.#lastRequest.compare.map(
      ({ key, target, result, than }) =>
        `target "${target}" of "${key}" ${result} ${JSON.stringify(than)}`,
    );
    return `Your transaction requires ${conditions.join(' and ') || 'no conditions'}`;
  }

  #handleTxn(request: TxnRequest): TxnResponse {
    this.requests += 1;
    if (this.requests > maxRequests) throw new Error(this.#describeEndlessLoop(request));
    etcdArguments.txn(request);
    this.#lastRequest = request;
    this.#interleaved.shift()?.();
    return txn(this.rawStore, this.#withLeases(request));
  }

  #describeEndlessLoop(request: TxnRequest): string {
    const problem = `too many requests (over ${maxRequests})`;
    const condition = request?.compare?.[0];
    if (!condition?.key || condition.target !== 'mod')
      return `${problem}. Exit the loop when the write succeeds, and retry with the current value when it fails`;
    const modRevision = this.rawStore.range(condition.key).kvs[0]?.modRevision ?? 0;
    return `${problem}. The last one requires modRevision ${condition.result} ${condition.than}, and "${condition.key}" now has modRevision ${modRevision}. Retry with the current modRevision and value, and stop once a write succeeds`;
  }

  /** Makes a put with ignoreLease keep its key's lease, which the store doesn't do by itself. */
  #withLeases(request: TxnRequest): TxnRequest {
    const keepLease = (operation: RequestOp) =>
      operation.op === 'put' && operation.ignoreLease
        ? { ...operation, lease: this.rawStore.range(operation.key).kvs[0]?.lease ?? 0 }
        : operation;
    const { success, failure } = request;
    return { ...request, success: success.map(keepLease), failure: failure.map(keepLease) };
  }
}

/** A store that counts how many write transactions are opened and ended. */
export class CountingStore extends MvccStore {
  #opened = 0;
  #ended = 0;

  /** Returns the writes opened minus the writes ended, which is negative if one was ended twice. */
  openWriteCount(): number {
    return this.#opened - this.#ended;
  }

  override write(): WriteTxn {
    this.#opened += 1;
    const write = super.write();
    return {
      put: (...args) => write.put(...args),
      range: (...args) => write.range(...args),
      deleteRange: (...args) => write.deleteRange(...args),
      end: () => {
        this.#ended += 1;
        return write.end();
      },
    };
  }
}
