import {
  ApiError,
  type Client,
  type Clock,
  formatMicroTime,
  type Lease,
  type LeaseSpec,
} from 'course/kit';

/** One replica's settings. Durations are in milliseconds. */
export interface LeaderElectionConfig {
  readonly client: Pick<Client, 'get' | 'create' | 'update'>;
  /** This machine's clock. It may start at 0, and other machines may disagree with it. */
  readonly clock: Clock;
  /** The Lease's namespace. */
  readonly namespace: string;
  /** The Lease's name. */
  readonly name: string;
  /** Unique among the running replicas, and never empty. */
  readonly identity: string;
  /** How long the others must wait before they take over from you. A multiple of 1000. */
  readonly leaseDuration: number;
  /** How long you may lead without a renewal. Less than `leaseDuration`. */
  readonly renewDeadline: number;
  /** The time between attempts. Less than `renewDeadline`. */
  readonly retryPeriod: number;
  /** Starts the controller's work. */
  readonly onStartedLeading: () => void;
  /** Stops the controller's work, and returns once it has stopped. */
  readonly onStoppedLeading: () => void;
}

/**
 * Competes for a Lease on behalf of one replica.
 *
 * Upstream: client-go v0.34.3, tools/leaderelection/leaderelection.go.
 * https://github.com/kubernetes/client-go/blob/v0.34.3/tools/leaderelection/leaderelection.go
 */
export class LeaderElector {
  readonly #config: LeaderElectionConfig;

  // Provided for steps 2 to 4. Change these fields if you prefer another design.
  /** The last spec that you read, as JSON. */
  #observedRecord: string | undefined;
  #observedTime = 0;
  #state: 'candidate' | 'leading' | 'stopped' = 'candidate';
  /** When the next attempt is due. */
  #nextAttempt = 0;
  /** When you must stop leading. */
  #deadline = 0;

  constructor(config: LeaderElectionConfig) {
    this.#config = config;
  }

  /** Makes one attempt. Returns true if it wrote the Lease with you as the holder. */
  tryAcquireOrRenew(): boolean {
    const { client, namespace, name } = this.#config;
    try {
      const lease = getLease(this.#config);
      const spec = lease ? this.#nextSpec(lease.spec ?? {}) : this.#newSpec(0);
      if (!spec) return false;
      // The resourceVersion in `lease` lets only one of several racing replicas win.
      if (lease) client.update('leases', { ...lease, spec });
      else client.create('leases', { metadata: { namespace, name }, spec });
      return true;
    } catch (error) {
      if (error instanceof ApiError) return false;
      throw error;
    }
  }

  /** Does whatever is due. The process calls this often, unless it's paused. */
  tick(): void {
    const now = this.#config.clock.now();
    if (this.#state === 'leading' && now >= this.#deadline) this.#finish();
    if (this.#state === 'stopped' || now < this.#nextAttempt) return;
    this.#nextAttempt = now + this.#config.retryPeriod;
    if (!this.tryAcquireOrRenew()) return;
    // The others may have seen the write, and started counting, long before its response arrived.
    this.#deadline = now + this.#config.renewDeadline;
    if (this.#state !== 'candidate') return;
    this.#state = 'leading';
    this.#config.onStartedLeading();
  }

  /** Leaves the election for good. The process calls this when it shuts down. */
  stop(): void {
    if (!this.#finish()) return;
    try {
      const lease = getLease(this.#config);
      if (lease?.spec?.holderIdentity !== this.#config.identity) return;
      const spec = { ...lease.spec, holderIdentity: '' };
      this.#config.client.update('leases', { ...lease, spec });
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
    }
  }

  /** Returns the spec that renews or takes over the Lease, or undefined if you have to wait. */
  #nextSpec(old: LeaseSpec): LeaseSpec | undefined {
    const transitions = old.leaseTransitions ?? 0;
    if (old.holderIdentity === this.#config.identity)
      return { ...this.#newSpec(transitions), acquireTime: old.acquireTime };
    if (old.holderIdentity && this.#isLeaseValid(old)) return undefined;
    return this.#newSpec(transitions + 1);
  }

  #newSpec(leaseTransitions: number): LeaseSpec {
    const time = formatMicroTime(this.#config.clock.now());
    return {
      holderIdentity: this.#config.identity,
      leaseDurationSeconds: this.#config.leaseDuration / 1000,
      acquireTime: time,
      renewTime: time,
      leaseTransitions,
    };
  }

  /** Notes when the spec last changed. Its own timestamps come from another machine's clock. */
  #isLeaseValid(spec: LeaseSpec): boolean {
    const now = this.#config.clock.now();
    const record = JSON.stringify(spec);
    if (record !== this.#observedRecord) this.#observedTime = now;
    this.#observedRecord = record;
    return now < this.#observedTime + (spec.leaseDurationSeconds ?? 0) * 1000;
  }

  /** Stops for good, and returns whether you were leading. */
  #finish(): boolean {
    const wasLeading = this.#state === 'leading';
    this.#state = 'stopped';
    if (wasLeading) this.#config.onStoppedLeading();
    return wasLeading;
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
