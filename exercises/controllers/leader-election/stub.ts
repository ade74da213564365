import {
  ApiError,
  type Client,
  type Clock,
  formatMicroTime,
  type Lease,
  type LeaseSpec,
  NotImplemented,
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
    // TODO step 1, Acquire and renew (rules 1 to 3).
    // TODO step 2, Take over (rules 4 and 5).
    throw new NotImplemented('step 1: tryAcquireOrRenew');
  }

  /** Does whatever is due. The process calls this often, unless it's paused. */
  tick(): void {
    // TODO step 3, Lead (rules 6 to 8).
    throw new NotImplemented('step 3: tick');
  }

  /** Leaves the election for good. The process calls this when it shuts down. */
  stop(): void {
    // TODO step 4, Release (rules 9 and 10).
    throw new NotImplemented('step 4: stop');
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
