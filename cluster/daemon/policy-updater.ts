import type { WriteRecord } from '../kubernetes/live/exchange.ts';
import type { Firewall } from '../runtime/network/firewall.ts';

/** Besides the policies themselves, these resources affect whether a connection is allowed. */
const relevantResources: readonly string[] = ['pods', 'namespaces', 'services', 'endpointslices'];
/** A periodic resync catches changes that involve no write, such as a new learner file. */
const resyncIntervalMs = 1000;

/**
 * Decides when to reapply NetworkPolicies to the Pods' ports. Does nothing while there are no
 * policies.
 */
export class PolicyUpdater {
  readonly #firewall: Firewall;
  readonly #apply: () => Promise<void>;
  #resyncTimer: NodeJS.Timeout | undefined;
  #isStale = false;
  #isApplying = false;
  #isClosed = false;

  constructor(firewall: Firewall, apply: () => Promise<void>) {
    this.#firewall = firewall;
    this.#apply = apply;
  }

  /** Called whenever a policy is added, changed or deleted. */
  onPoliciesChanged(hasPolicies: boolean): void {
    this.#firewall.isEnabled = hasPolicies;
    void this.#update();
  }

  onWrites(writes: readonly WriteRecord[]): void {
    if (writes.some(({ resource }) => relevantResources.includes(resource))) this.refresh();
  }

  refresh(): void {
    if (this.#firewall.isEnabled) void this.#update();
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#resyncTimer);
  }

  /**
   * Runs one update at a time. Changes that arrive in the meantime are batched into the next one.
   */
  async #update(): Promise<void> {
    this.#isStale = true;
    if (this.#isApplying) return;
    this.#isApplying = true;
    while (this.#isStale && !this.#isClosed) {
      this.#isStale = false;
      await this.#apply();
    }
    this.#isApplying = false;
    clearTimeout(this.#resyncTimer);
    this.#resyncTimer = setTimeout(() => this.refresh(), resyncIntervalMs).unref();
  }
}
