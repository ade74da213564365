import type { CallCount, ComponentFailure, WriteRecord } from '../../kubernetes/live/exchange.ts';
import type { ActivityEntry } from './cluster-view.ts';

/** Enough for the UI's scrollback. */
const maxEntries = 500;

/** Calls within this window are merged into one entry. */
const callWindowMs = 5000;

/** Maps internal write verbs to the verb and subresource that the HTTP API uses. */
const wireNames: Partial<
  Record<WriteRecord['verb'], readonly [verb: string, subresource: string]>
> = {
  bind: ['create', '/binding'],
  updateStatus: ['update', '/status'],
};

/** A bounded log of a cluster's recent requests, Events and component errors. */
export class ActivityLog {
  readonly #isOwn: (part: string) => boolean;
  #entries: ActivityEntry[] = [];

  constructor(isOwn: (part: string) => boolean) {
    this.#isOwn = isOwn;
  }

  get latest(): readonly ActivityEntry[] {
    return this.#entries;
  }

  recordWrites(writes: readonly WriteRecord[]): void {
    this.#append(
      writes.filter(({ resource }) => resource !== 'events').map((write) => this.#toEntry(write)),
    );
  }

  /**
   * Records call counts. Most parts never call the apiserver, so these are the only sign that
   * they're running.
   */
  recordCallCounts(callCounts: readonly CallCount[]): void {
    for (const { at, exercise, calls } of callCounts) {
      const component = exercise.split('/')[0]!;
      const index = this.#entries.findLastIndex(
        (each) =>
          each.kind === 'work' && each.component === component && at - each.at < callWindowMs,
      );
      const existing = this.#entries[index];
      if (existing?.kind === 'work') {
        const sum = (existing.calls[exercise] ?? 0) + calls;
        this.#entries = this.#entries.with(index, {
          ...existing,
          calls: { ...existing.calls, [exercise]: sum },
        });
      } else this.#append([{ at, kind: 'work', component, calls: { [exercise]: calls } }]);
    }
  }

  recordFailure({ at, component }: ComponentFailure, message: string): void {
    this.#append([{ at, kind: 'fault', component, message }]);
  }

  recordEvent(event: Omit<Extract<ActivityEntry, { kind: 'event' }>, 'kind'>): void {
    this.#append([{ ...event, kind: 'event' }]);
  }

  #toEntry({ at, by, byUser, verb, resource, key, part }: WriteRecord): ActivityEntry {
    const [name, subresource] = wireNames[verb] ?? [verb, ''];
    return {
      at,
      kind: 'request',
      who: byUser ? describeUser(by, key) : by,
      status: verb === 'create' ? 201 : 200,
      what: `${name} ${resource}${subresource} ${key.split('/').at(-1)}`,
      ...(part && { part }),
      own: part !== undefined && this.#isOwn(part),
    };
  }

  #append(entries: readonly ActivityEntry[]): void {
    this.#entries = [...this.#entries, ...entries].slice(-maxEntries);
  }
}

/**
 * Labels a request that didn't come from a component. Programs in Pods act as their ServiceAccount.
 * Scenes act as the admin, as the learner does, but in their own namespace.
 */
function describeUser(name: string, key: string): string {
  if (name.startsWith('system:serviceaccount:')) return `serviceaccount/${name.split(':').at(-1)}`;
  return /(^|\/)scene-[0-9a-f]{4}(\/|$)/.test(key) ? 'a scene' : 'you';
}
