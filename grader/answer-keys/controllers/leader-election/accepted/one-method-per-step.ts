// Uses the provided fields and no helper methods, and takes its timestamps after the read.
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

  #observedRecord: string | undefined;
  #observedTime = 0;
  #state: 'candidate' | 'leading' | 'stopped' = 'candidate';
  #nextAttempt = 0;
  #deadline = 0;

  constructor(config: LeaderElectionConfig) {
    this.#config = config;
  }

  tryAcquireOrRenew(): boolean {
    const { client, clock, namespace, name, identity, leaseDuration } = this.#config;
    try {
      const lease = getLease(this.#config);
      const now = clock.now();
      const time = formatMicroTime(now);
      const spec: LeaseSpec = {
        holderIdentity: identity,
        leaseDurationSeconds: leaseDuration / 1000,
        acquireTime: time,
        renewTime: time,
        leaseTransitions: 0,
      };
      if (!lease) {
        client.create('leases', { metadata: { namespace, name }, spec });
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
          this.#observedTime = now;
        }
        if (old.holderIdentity && now - this.#observedTime < (old.leaseDurationSeconds ?? 0) * 1000)
          return false;
        spec.leaseTransitions = (old.leaseTransitions ?? 0) + 1;
      }
      client.update('leases', { ...lease, spec });
      return true;
    } catch (e) {
      if (e instanceof ApiError) return false;
      throw e;
    }
  }

  tick(): void {
    const c = this.#config;
    if (this.#state === 'stopped') return;
    const t = c.clock.now();
    if (this.#state === 'leading' && t >= this.#deadline) {
      this.#state = 'stopped';
      c.onStoppedLeading();
      return;
    }
    if (t < this.#nextAttempt) return;
    this.#nextAttempt = t + c.retryPeriod;
    if (!this.tryAcquireOrRenew()) return;
    this.#deadline = t + c.renewDeadline;
    if (this.#state === 'candidate') {
      this.#state = 'leading';
      c.onStartedLeading();
    }
  }

  stop(): void {
    const led = this.#state === 'leading';
    this.#state = 'stopped';
    if (!led) return;
    this.#config.onStoppedLeading();
    try {
      const l = getLease(this.#config);
      if (l?.spec?.holderIdentity !== this.#config.identity) return;
      this.#config.client.update('leases', { ...l, spec: { ...l.spec, holderIdentity: '' } });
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
