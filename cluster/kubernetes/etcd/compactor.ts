import { type Clock, EtcdError, type KeyValueStore, type RangeResponse } from 'course/kit';

const intervalMs = 5 * 60_000;
/** All apiservers share this key. Its version counts the compactions, so only one apiserver does the next one. */
const key = 'compact_rev_key';

/**
 * The part of an apiserver that compacts etcd: every five minutes, up to the revision of five minutes ago. Upstream:
 * Kubernetes, apiserver/pkg/storage/etcd3/compact.go.
 */
export class Compactor {
  readonly #etcd: Pick<KeyValueStore, 'txn' | 'compact'>;
  readonly #clock: Clock;
  #due: number;
  /** The version of the key that this apiserver knows. */
  #version = 0;
  /** The revision of etcd at the last look; 0 before the first. */
  #revision = 0;

  constructor(etcd: Pick<KeyValueStore, 'txn' | 'compact'>, clock: Clock) {
    this.#etcd = etcd;
    this.#clock = clock;
    this.#due = clock.now() + intervalMs;
  }

  /** Compacts etcd if five minutes have passed. Call it in each round. */
  turn(): void {
    const now = this.#clock.now();
    if (now < this.#due) return;
    this.#due = now + intervalMs;
    const old = this.#revision;
    if (this.#claimTurn(old) && old > 0) this.#compact(old);
  }

  /** Looks at the shared key. True if no other apiserver has counted it up since the last look. */
  #claimTurn(old: number): boolean {
    const { succeeded, revision, responses } = this.#etcd.txn({
      compare: [{ key, target: 'version', result: '=', than: this.#version }],
      success: [{ op: 'put', key, value: String(old) }],
      failure: [{ op: 'range', key }],
    });
    this.#revision = revision;
    const [found] = responses as RangeResponse[];
    this.#version = succeeded ? this.#version + 1 : (found?.kvs[0]?.version ?? 0);
    return succeeded;
  }

  /** A user can have compacted more than that by hand. */
  #compact(revision: number): void {
    try {
      this.#etcd.compact(revision);
    } catch (error) {
      if (!(error instanceof EtcdError && error.code === 'Compacted')) throw error;
    }
  }
}
