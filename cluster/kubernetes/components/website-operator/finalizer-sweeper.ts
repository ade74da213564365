import {
  ApiError,
  type Clock,
  type EventRecorder,
  type Lister,
  type OperatorClient,
  type Stored,
  type Website,
  websiteResource,
} from 'course/kit';

/** Long enough for an operator that cleans up in several steps. */
const gracePeriodMs = 10_000;

interface FinalizerSweeperOptions {
  readonly client: OperatorClient;
  readonly clock: Clock;
  readonly events: EventRecorder;
  readonly websites: Lister<Website>;
}

/**
 * Removes finalizers in the course's own domain that block a Website's deletion for too long. The
 * course can swap operators while Websites exist, and the new operator treats the old one's
 * finalizer as someone else's.
 */
export class FinalizerSweeper {
  readonly #options: FinalizerSweeperOptions;
  /** The time of the operator's first sync after each deletion, by uid. */
  #blockedSince = new Map<string, number>();

  constructor(options: FinalizerSweeperOptions) {
    this.#options = options;
  }

  /**
   * Starts the grace period after an operator sync, so that an operator that polls infrequently
   * doesn't lose its finalizer before it has had a chance to run.
   */
  recordSync(): void {
    const now = this.#options.clock.now();
    const uids = this.#listBlocked().map(({ metadata }) => metadata.uid);
    this.#blockedSince = new Map(uids.map((uid) => [uid, this.#blockedSince.get(uid) ?? now]));
  }

  sweep(): void {
    const now = this.#options.clock.now();
    for (const site of this.#listBlocked()) {
      if (now - (this.#blockedSince.get(site.metadata.uid) ?? now) >= gracePeriodMs)
        this.#removeFinalizers(site);
    }
  }

  #listBlocked(): Stored<Website>[] {
    return this.#options.websites
      .list()
      .filter(
        ({ metadata }) =>
          metadata.deletionTimestamp && metadata.finalizers?.some(isCourseFinalizer),
      );
  }

  #removeFinalizers(site: Stored<Website>): void {
    const { client, events } = this.#options;
    const { finalizers = [] } = site.metadata;
    const metadata = {
      ...site.metadata,
      finalizers: finalizers.filter((each) => !isCourseFinalizer(each)),
    };
    try {
      client.update('websites.course.example', { ...site, metadata });
    } catch (error) {
      // The next sweep retries.
      if (error instanceof ApiError) return;
      throw error;
    }
    const message = `The course removed ${finalizers.filter(isCourseFinalizer).join(', ')} because the current operator didn't.`;
    events.event(site, 'Warning', 'AbandonedFinalizer', message);
  }
}

function isCourseFinalizer(finalizer: string): boolean {
  return finalizer.startsWith(`${websiteResource.group}/`);
}
