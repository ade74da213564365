// Tries to create the Lease before reading it, and runs the callbacks from inside the attempt. It
// steps down as soon as it sees another holder, and checks its deadline after each attempt too.
import { ApiError, type Client, type Clock, formatMicroTime, type LeaseSpec } from 'course/kit';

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
  readonly #expiries = new Map<string, number>();
  #leadUntil = Infinity;
  #sleepUntil = 0;

  constructor(config: LeaderElectionConfig) {
    this.#config = config;
  }

  tryAcquireOrRenew(): boolean {
    const began = this.#config.clock.now();
    try {
      if (!this.#claim(formatMicroTime(began))) return false;
    } catch {
      return false;
    }
    if (this.#leadUntil === Infinity) this.#config.onStartedLeading();
    this.#leadUntil = began + this.#config.renewDeadline;
    return true;
  }

  tick(): void {
    const { clock, retryPeriod } = this.#config;
    if (clock.now() >= this.#sleepUntil && clock.now() < this.#leadUntil) {
      this.#sleepUntil = clock.now() + retryPeriod;
      this.tryAcquireOrRenew();
    }
    if (clock.now() >= this.#leadUntil) this.#quit();
  }

  stop(): void {
    const { client, namespace, name, identity } = this.#config;
    const wasLeading = this.#leadUntil < Infinity;
    this.#quit();
    if (!wasLeading) return;
    try {
      const lease = client.get('leases', namespace, name);
      if (lease.spec?.holderIdentity !== identity) return;
      lease.spec.holderIdentity = '';
      client.update('leases', lease);
    } catch {}
  }

  #claim(time: string): boolean {
    const { client, namespace, name, identity, leaseDuration } = this.#config;
    const renewal = { renewTime: time, leaseDurationSeconds: leaseDuration / 1000 };
    const spec = { ...renewal, holderIdentity: identity, acquireTime: time, leaseTransitions: 0 };
    try {
      client.create('leases', { metadata: { namespace, name }, spec });
      return true;
    } catch (error) {
      if (!(error instanceof ApiError && error.reason === 'AlreadyExists')) throw error;
    }
    const { metadata, spec: old = {} } = client.get('leases', namespace, name);
    const isMine = old.holderIdentity === identity;
    if (!isMine && old.holderIdentity && !this.#hasExpired(old)) {
      if (this.#leadUntil < Infinity) this.#quit();
      return false;
    }
    spec.leaseTransitions = (old.leaseTransitions ?? 0) + 1;
    client.update('leases', { metadata, spec: isMine ? { ...old, ...renewal } : spec });
    return true;
  }

  #hasExpired(spec: LeaseSpec): boolean {
    const [key, now] = [JSON.stringify(spec), this.#config.clock.now()];
    const expiry = this.#expiries.get(key) ?? now + (spec.leaseDurationSeconds ?? 0) * 1000;
    this.#expiries.clear();
    this.#expiries.set(key, expiry);
    return now >= expiry;
  }

  #quit(): void {
    if (this.#leadUntil < Infinity) this.#config.onStoppedLeading();
    this.#leadUntil = Infinity;
    this.#sleepUntil = Infinity;
  }
}
