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

/** Enough for an operator that cleans up in several steps. */
const patienceMs = 10_000;

interface Given {
  readonly client: OperatorClient;
  readonly clock: Clock;
  readonly events: EventRecorder;
  readonly websites: Lister<Website>;
}

/**
 * The course swaps one operator for another while Websites exist, and the new one takes the finalizer of the old one for a
 * stranger's. So the course removes the finalizers of its own domain that hold a deleted Website for too long.
 */
export class AbandonedFinalizers {
  readonly #given: Given;
  /** By uid: when the operator first worked after the deletion. */
  #heldSince = new Map<string, number>();

  constructor(given: Given) {
    this.#given = given;
  }

  /** The operator has worked, so it had its chance. One that only looks now and then must not lose its finalizer before. */
  noteSync(): void {
    const now = this.#given.clock.now();
    const uids = this.#listHeld().map(({ metadata }) => metadata.uid);
    this.#heldSince = new Map(uids.map((uid) => [uid, this.#heldSince.get(uid) ?? now]));
  }

  sweep(): void {
    const now = this.#given.clock.now();
    for (const site of this.#listHeld())
      if (now - (this.#heldSince.get(site.metadata.uid) ?? now) >= patienceMs) this.#release(site);
  }

  #listHeld(): Stored<Website>[] {
    return this.#given.websites
      .list()
      .filter(({ metadata }) => metadata.deletionTimestamp && metadata.finalizers?.some(isOurs));
  }

  #release(site: Stored<Website>): void {
    const { client, events } = this.#given;
    const { finalizers = [] } = site.metadata;
    const metadata = { ...site.metadata, finalizers: finalizers.filter((each) => !isOurs(each)) };
    try {
      client.update('websites.course.example', { ...site, metadata });
    } catch (error) {
      // The next sweep tries again.
      if (error instanceof ApiError) return;
      throw error;
    }
    const message = `The course removed ${finalizers.filter(isOurs).join(', ')} because the current operator didn't.`;
    events.event(site, 'Warning', 'AbandonedFinalizer', message);
  }
}

function isOurs(finalizer: string): boolean {
  return finalizer.startsWith(`${websiteResource.group}/`);
}
