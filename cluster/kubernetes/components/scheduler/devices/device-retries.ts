import { keyOf, type Pod } from 'course/kit';
import { onAnyChange } from '#kubernetes-logic';
import type { Caches } from '../../../manager/caches.ts';
import { listClaimNames, type StoredClaim } from '../../resource-claim/pod-claims.ts';

/**
 * Tells the scheduler when to try a Pod with claims again. The exercise's queue only knows about
 * changes to nodes and Pods.
 */
export class DeviceRetries {
  readonly #caches: Caches;
  readonly #failed = new Map<string, Pod>();
  readonly #due = new Set<string>();
  #isWatching = false;

  constructor(caches: Caches) {
    this.#caches = caches;
  }

  /** Starts the informers. A cluster without claims never needs them. */
  watch(): void {
    if (this.#isWatching) return;
    this.#isWatching = true;
    const claims = this.#caches.of('resourceclaims');
    const wakeAll = () => this.#wake(() => true);
    onAnyChange(this.#caches.of('resourceslices'), wakeAll);
    onAnyChange(this.#caches.of('deviceclasses'), wakeAll);
    onAnyChange(claims, (claim) => this.#wake((pod) => usesClaim(pod, claim)));
    claims.addEventHandler({
      onAdd: () => {},
      onUpdate: (before, after) => {
        if (before.status?.allocation && !after.status?.allocation) wakeAll();
      },
      onDelete: wakeAll,
    });
  }

  /** Records a failed attempt. */
  add(pod: Pod): void {
    this.#failed.set(keyOf(pod), pod);
  }

  forget(key: string): void {
    this.#failed.delete(key);
    this.#due.delete(key);
  }

  /** Returns the keys of the Pods that a change may have helped, longest-waiting first. */
  takeDue(): string[] {
    const keys = [...this.#failed.keys()].filter((key) => this.#due.has(key));
    this.#due.clear();
    return keys;
  }

  #wake(isAffected: (pod: Pod) => boolean): void {
    for (const [key, pod] of this.#failed) {
      if (isAffected(pod)) this.#due.add(key);
    }
  }
}

function usesClaim(pod: Pod, { metadata }: StoredClaim): boolean {
  return (
    pod.metadata?.namespace === metadata.namespace && listClaimNames(pod).includes(metadata.name)
  );
}
