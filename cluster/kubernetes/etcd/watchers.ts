import type { WatchOptions, WatchResponse } from 'course/kit';
import type { Member } from './member.ts';

interface Watcher {
  readonly key: string;
  readonly options: WatchOptions;
  /** The first revision that it hasn't seen yet. */
  nextRevision: number;
  /** The member that currently serves it, and its watch id on that member. */
  member?: Member;
  watchId?: number;
}

/**
 * Watchers that outlive the member serving them. A new leader resumes where the old one stopped.
 */
export class Watchers {
  readonly #leader: () => Member;
  readonly #watchers = new Map<number, Watcher>();
  #lastId = 0;

  constructor(leader: () => Member) {
    this.#leader = leader;
  }

  watch(key: string, options: WatchOptions = {}): number {
    const { revision } = this.#leader().state.store;
    const nextRevision = options.startRevision || revision + 1;
    const id = ++this.#lastId;
    this.#watchers.set(id, { key, options, nextRevision });
    return id;
  }

  drain(id: number): WatchResponse[] {
    const watcher = this.#watchers.get(id);
    if (!watcher) return [];
    const { state } = this.#attachToLeader(watcher);
    const responses = state.server.drain(watcher.watchId!);
    // Changes to other keys count as seen too. Otherwise a compaction would cancel a watcher whose
    // keys are idle.
    watcher.nextRevision = Math.max(watcher.nextRevision, state.store.revision + 1);
    if (responses.some(({ canceled }) => canceled)) this.#watchers.delete(id);
    return responses.map((response) => ({ ...response, watchId: id }));
  }

  /**
   * Returns the revision up to which the watcher has received all events, or undefined if it has
   * ended.
   */
  deliveredRevision(id: number): number | undefined {
    const watcher = this.#watchers.get(id);
    return watcher && watcher.nextRevision - 1;
  }

  cancel(id: number): void {
    const watcher = this.#watchers.get(id);
    if (watcher) detach(watcher);
    this.#watchers.delete(id);
  }

  /** Moves the watcher to the current leader if necessary, and returns the leader. */
  #attachToLeader(watcher: Watcher): Member {
    const leader = this.#leader();
    if (watcher.member === leader) return leader;
    detach(watcher);
    const { key, options, nextRevision } = watcher;
    watcher.member = leader;
    watcher.watchId = leader.state.server.watch(key, { ...options, startRevision: nextRevision });
    return leader;
  }
}

function detach({ member, watchId }: Watcher): void {
  if (watchId !== undefined) member?.state.server.cancel(watchId);
}
