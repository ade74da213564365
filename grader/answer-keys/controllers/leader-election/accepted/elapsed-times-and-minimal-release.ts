// Compares elapsed times instead of deadlines, steps down when it sees another holder, and keeps
// only leaseTransitions when it releases.
import {
  ApiError,
  type Client,
  type Clock,
  formatMicroTime,
  type Lease,
  type LeaseSpec,
} from 'course/kit';

export interface LeaderElectionConfig {
  readonly client: Pick<Client, 'get' | 'create' | 'update'>;
  readonly clock: Clock;
  readonly namespace: string;
  readonly name: string;
  readonly identity: string;
  readonly leaseDuration: number;
  readonly renewDeadline: number;
  readonly retryPeriod: number;
  readonly onStartedLeading: () => void;
  readonly onStoppedLeading: () => void;
}

export class LeaderElector {
  readonly #config: LeaderElectionConfig;

  #seen?: { key: string; at: number };
  #began = -Infinity;
  #won?: number;
  #done = false;
  #other = false;
  constructor(config: LeaderElectionConfig) {
    this.#config = config;
  }
  tryAcquireOrRenew(): boolean {
    const c = this.#config;
    try {
      const lease = getLease(c);
      const now = c.clock.now(),
        time = formatMicroTime(now);
      const spec: LeaseSpec = {
        holderIdentity: c.identity,
        leaseDurationSeconds: c.leaseDuration / 1000,
        acquireTime: time,
        renewTime: time,
        leaseTransitions: 0,
      };
      if (!lease) {
        c.client.create('leases', { metadata: { namespace: c.namespace, name: c.name }, spec });
        return true;
      }
      const old = lease.spec ?? {};
      const key = JSON.stringify(Object.entries(old).sort());
      if (this.#seen?.key !== key) this.#seen = { key, at: now };
      const mine = old.holderIdentity === c.identity;
      this.#other = !mine && !!old.holderIdentity;
      if (this.#other && now - this.#seen.at < (old.leaseDurationSeconds ?? 0) * 1000) return false;
      spec.leaseTransitions = (old.leaseTransitions ?? 0) + (mine ? 0 : 1);
      if (mine) spec.acquireTime = old.acquireTime;
      c.client.update('leases', { ...lease, spec });
      return true;
    } catch (e) {
      if (e instanceof ApiError) return false;
      throw e;
    }
  }
  #quit(): boolean {
    const led = !this.#done && this.#won !== undefined;
    this.#done = true;
    if (led) this.#config.onStoppedLeading();
    return led;
  }
  tick(): void {
    if (this.#done) return;
    const c = this.#config,
      now = c.clock.now(),
      led = this.#won !== undefined;
    if (led && now - this.#won! >= c.renewDeadline) return void this.#quit();
    if (now - this.#began < c.retryPeriod) return;
    this.#began = now;
    this.#other = false;
    if (this.tryAcquireOrRenew()) {
      this.#won = now;
      if (!led) c.onStartedLeading();
    } else if (led && this.#other) this.#quit();
  }
  stop(): void {
    if (!this.#quit()) return;
    const c = this.#config;
    try {
      const l = getLease(c);
      if (l?.spec?.holderIdentity === c.identity)
        c.client.update('leases', {
          ...l,
          spec: { holderIdentity: '', leaseTransitions: l.spec.leaseTransitions },
        });
    } catch (e) {
      if (!(e instanceof ApiError)) throw e;
    }
  }
}
// Provided.

function getLease({ client, namespace, name }: LeaderElectionConfig): Lease | undefined {
  try {
    return client.get('leases', namespace, name);
  } catch (error) {
    if (error instanceof ApiError && error.code === 404) return undefined;
    throw error;
  }
}
