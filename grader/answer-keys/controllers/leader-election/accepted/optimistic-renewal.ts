// Like client-go, it renews without reading first, falls back to a read, and releases with a
// duration of one second.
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
  #observed: Lease | undefined;
  #observedTime = 0;
  #attemptedAt: number | undefined;
  #renewedAt: number | undefined;
  #isDone = false;

  constructor(config: LeaderElectionConfig) {
    this.#config = config;
  }

  tryAcquireOrRenew(): boolean {
    const { clock, identity } = this.#config;
    const now = clock.now();
    if (this.#observed?.spec?.holderIdentity === identity && this.#write(now)) return true;
    try {
      this.#observe(getLease(this.#config));
    } catch {
      return false;
    }
    const { holderIdentity, leaseDurationSeconds = 0 } = this.#observed?.spec ?? {};
    const isValid = this.#observedTime + leaseDurationSeconds * 1000 > now;
    return !(holderIdentity && holderIdentity !== identity && isValid) && this.#write(now);
  }

  tick(): void {
    if (this.#isDone) return;
    const { clock, renewDeadline, retryPeriod, onStartedLeading, onStoppedLeading } = this.#config;
    const now = clock.now();
    if (now - (this.#renewedAt ?? now) >= renewDeadline) {
      this.#isDone = true;
      onStoppedLeading();
    } else if (this.#attemptedAt === undefined || now - this.#attemptedAt >= retryPeriod) {
      this.#attemptedAt = now;
      if (!this.tryAcquireOrRenew()) return;
      if (this.#renewedAt === undefined) onStartedLeading();
      this.#renewedAt = now;
    }
  }

  stop(): void {
    const wasLeading = !this.#isDone && this.#renewedAt !== undefined;
    this.#isDone = true;
    if (!wasLeading) return;
    this.#config.onStoppedLeading();
    try {
      const { metadata, spec } = getLease(this.#config) ?? {};
      if (spec?.holderIdentity !== this.#config.identity) return;
      this.#config.client.update('leases', {
        metadata,
        spec: { leaseDurationSeconds: 1, leaseTransitions: spec.leaseTransitions },
      });
    } catch {}
  }

  #observe(lease: Lease | undefined): void {
    if (JSON.stringify(lease?.spec) !== JSON.stringify(this.#observed?.spec))
      this.#observedTime = this.#config.clock.now();
    this.#observed = lease;
  }

  #write(now: number): boolean {
    const { client, namespace, name, identity, leaseDuration } = this.#config;
    const old = this.#observed;
    const spec: LeaseSpec = {
      ...old?.spec,
      renewTime: formatMicroTime(now),
      leaseDurationSeconds: leaseDuration / 1000,
    };
    if (spec.holderIdentity !== identity) {
      spec.holderIdentity = identity;
      spec.acquireTime = spec.renewTime;
      spec.leaseTransitions = old ? (spec.leaseTransitions ?? 0) + 1 : 0;
    }
    try {
      this.#observe(
        client[old ? 'update' : 'create']('leases', {
          metadata: old?.metadata ?? { namespace, name },
          spec,
        }),
      );
      return true;
    } catch {
      return false;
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
