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

/** More requests than any test needs. An endless loop is easier to understand as an error than as time that ran out. */
const patience = 200;

/** An etcd that is right, and that can let others act just before a request arrives. */
export class Server {
  readonly #store: MultiVersionStore;
  /** What others do with it is shown to the learner beside the calls of `graded`. */
  readonly store: MultiVersionStore;
  requests = 0;
  readonly #meanwhile: (() => unknown)[] = [];

  constructor(graded: object, store: MultiVersionStore = new MvccStore()) {
    this.#store = store;
    this.store = shown(this.#store, 'store', graded);
    shown(this.etcd, 'etcd', graded);
  }

  /** What a client is given: transactions and nothing else. Its calls are shown as they are, under its name. */
  readonly etcd: Etcd = { txn: (request) => this.#arrived(request) };

  /** What others do just before the client's next request, the one after that, and so on. */
  readonly meanwhile = (...events: (() => unknown)[]): void => {
    this.#meanwhile.push(...events);
  };

  #arrived(request: TxnRequest): TxnResponse {
    this.requests += 1;
    if (this.requests > patience)
      throw new Error(
        `etcd.txn has received ${patience} requests and they keep coming. Exit the loop when the write succeeds, and retry with the current value when it fails`,
      );
    etcdArguments.txn(request);
    this.#meanwhile.shift()?.();
    return txn(this.#store, this.#withLeases(request));
  }

  /** With ignoreLease, a put keeps the lease of its key. The store alone knows nothing of this. */
  #withLeases(request: TxnRequest): TxnRequest {
    const keep = (operation: RequestOp) =>
      operation.op === 'put' && operation.ignoreLease
        ? { ...operation, lease: this.#store.range(operation.key).kvs[0]?.lease ?? 0 }
        : operation;
    const { success, failure } = request;
    return { ...request, success: success.map(keep), failure: failure.map(keep) };
  }
}

/** A store that counts the writes opened and ended. */
export class CountingStore extends MvccStore {
  #opened = 0;
  #ended = 0;

  /** Writes that were opened and not ended, or ended twice. */
  left(): number {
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
