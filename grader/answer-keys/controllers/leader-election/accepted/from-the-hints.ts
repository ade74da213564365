// The code in the last hint of each step.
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
  #observedRecord = '';
  #observedTime = 0;
  #state = 'candidate';
  #nextAttempt = 0;
  #deadline = 0;

  constructor(config: LeaderElectionConfig) {
    this.#config = config;
  }

  tryAcquireOrRenew(): boolean {
    const { client, clock, namespace, name } = this.#config;
    const { identity, leaseDuration } = this.#config;
    const time = formatMicroTime(clock.now());
    const spec: LeaseSpec = {
      holderIdentity: identity,
      leaseDurationSeconds: leaseDuration / 1000,
      acquireTime: time,
      renewTime: time,
      leaseTransitions: 0,
    };
    try {
      const lease = getLease(this.#config);
      if (!lease) {
        const metadata = { namespace, name };
        client.create('leases', { metadata, spec });
        return true;
      }
      const old = lease.spec ?? {};
      if (old.holderIdentity === identity) {
        spec.acquireTime = old.acquireTime;
        spec.leaseTransitions = old.leaseTransitions;
      } else {
        const record = JSON.stringify(old);
        if (record !== this.#observedRecord) {
          this.#observedRecord = record;
          this.#observedTime = clock.now();
        }
        const age = clock.now() - this.#observedTime;
        const duration = (old.leaseDurationSeconds ?? 0) * 1000;
        if (old.holderIdentity && age < duration) return false;
        spec.leaseTransitions = (old.leaseTransitions ?? 0) + 1;
      }
      client.update('leases', { ...lease, spec });
      return true;
    } catch (error) {
      if (error instanceof ApiError) return false;
      throw error;
    }
  }

  tick(): void {
    const config = this.#config;
    const now = config.clock.now();
    if (this.#state === 'leading' && now >= this.#deadline) {
      this.#state = 'stopped';
      config.onStoppedLeading();
    }
    if (this.#state === 'stopped') return;
    if (now < this.#nextAttempt) return;
    this.#nextAttempt = now + config.retryPeriod;
    if (!this.tryAcquireOrRenew()) return;
    this.#deadline = now + config.renewDeadline;
    if (this.#state === 'leading') return;
    this.#state = 'leading';
    config.onStartedLeading();
  }

  stop(): void {
    const { client, identity } = this.#config;
    const wasLeading = this.#state === 'leading';
    this.#state = 'stopped';
    if (!wasLeading) return;
    this.#config.onStoppedLeading();
    try {
      const lease = getLease(this.#config);
      if (lease?.spec?.holderIdentity !== identity) return;
      lease.spec.holderIdentity = '';
      client.update('leases', lease);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
    }
  }
}

// Provided.

/** Reads the Lease. Returns undefined if it doesn't exist, and throws any other ApiError. */
function getLease({ client, namespace, name }: LeaderElectionConfig): Lease | undefined {
  try {
    return client.get('leases', namespace, name);
  } catch (error) {
    if (error instanceof ApiError && error.code === 404) return undefined;
    throw error;
  }
}
