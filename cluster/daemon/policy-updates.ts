import type { WriteRecord } from '../kubernetes/live/exchange.ts';
import type { Firewall } from '../runtime/network/firewall.ts';

/** A verdict depends on these, besides the policies. */
const inputs: readonly string[] = ['pods', 'namespaces', 'services', 'endpointslices'];
/** For changes of which no write tells, such as a new file of the learner's. */
const patrolMs = 1000;

/** Decides when the Pods' doors are brought in line with the policies. Without a policy, it does nothing. */
export class PolicyUpdates {
  readonly #firewall: Firewall;
  readonly #apply: () => Promise<void>;
  #patrol: NodeJS.Timeout | undefined;
  #isStale = false;
  #isApplying = false;
  #isClosed = false;

  constructor(firewall: Firewall, apply: () => Promise<void>) {
    this.#firewall = firewall;
    this.#apply = apply;
  }

  /** A policy has come, changed or gone. */
  turn(hasPolicies: boolean): void {
    this.#firewall.isEnabled = hasPolicies;
    void this.#update();
  }

  hear(writes: readonly WriteRecord[]): void {
    if (writes.some(({ resource }) => inputs.includes(resource))) this.refresh();
  }

  refresh(): void {
    if (this.#firewall.isEnabled) void this.#update();
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#patrol);
  }

  /** One update at a time. All changes that come meanwhile share the next one. */
  async #update(): Promise<void> {
    this.#isStale = true;
    if (this.#isApplying) return;
    this.#isApplying = true;
    while (this.#isStale && !this.#isClosed) {
      this.#isStale = false;
      await this.#apply();
    }
    this.#isApplying = false;
    clearTimeout(this.#patrol);
    this.#patrol = setTimeout(() => this.refresh(), patrolMs).unref();
  }
}
