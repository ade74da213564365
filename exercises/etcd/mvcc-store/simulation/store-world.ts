import { fromKey, type MultiVersionStore, type Random } from 'course/kit';
import {
  type Choice,
  createChoice,
  type Frame,
  formatList,
  pluralize,
  type SimulationRun,
} from '#simulation';
import { buildHistoryPanels, type RevisionRead, readHistory } from './store-history.ts';
import { drawTimeline } from './timeline.ts';
import { tryStoreCall } from './try-store-call.ts';
import { Watcher } from './watcher.ts';

const keys = ['db', 'dns', 'mail', 'web'] as const;
const clients = ['A', 'B', 'C'] as const;
/** The number of watchers that fit below the timeline. */
const maxWatchers = 3;

/**
 * Simulates a multi-version store with its clients and watchers. Each step makes a random write or
 * compaction, then delivers the changes to the connected watchers. The user can also write,
 * compact, disconnect watchers and read at any revision. Choice ids have the form `verb-target`,
 * such as `put-db`.
 */
export class StoreWorld implements SimulationRun {
  private readonly watchers = [new Watcher(1, 2), new Watcher(2, 2)];
  private lastRead: RevisionRead | null = null;
  /**
   * True right after the user reads a revision. The picture then scrolls to that revision instead
   * of the latest.
   */
  private isReading = false;
  private writeCount = 0;
  private narration: string[];

  constructor(
    private readonly store: MultiVersionStore,
    private readonly random: Random,
  ) {
    this.narration = [
      `An empty store is at revision ${store.revision}. Clients A, B and C will write to it.`,
      'Watchers 1 and 2 ask for every change, from revision 2 on.',
    ];
  }

  step(): void {
    this.narration = [];
    this.isReading = false;
    this.flapWatcher();
    if (this.random.intn(9) === 0) this.compactRandomly();
    else this.writeRandomly();
    this.deliverChanges();
  }

  /**
   * The choices that the lessons refer to come first, because a small terminal shows only the first
   * few.
   */
  choices(): Choice[] {
    return [
      ...this.watchers.map(({ id, isOffline }) =>
        isOffline
          ? { id: `connect-${id}`, label: `reconnect watcher ${id}` }
          : { id: `cut-${id}`, label: `disconnect watcher ${id}` },
      ),
      ...this.compactChoices(),
      ...this.watchChoices(),
      ...this.readChoices(),
      ...keys.map((key) => ({ id: `put-${key}`, label: `put ${key}` })),
      ...keys.map((key) => ({ id: `delete-${key}`, label: `delete ${key}` })),
    ];
  }

  choose(id: string): void {
    this.narration = [];
    this.isReading = id.startsWith('read-');
    const [verb, target] = [id.slice(0, id.indexOf('-')), id.slice(id.indexOf('-') + 1)];
    if (verb === 'put') this.put('You', [target]);
    else if (verb === 'delete') this.delete('You', target);
    else if (verb === 'compact')
      this.compact(
        'You compact the store',
        target === 'newest' ? this.store.revision : this.midRevision,
      );
    else if (verb === 'watch') this.watch(target);
    else if (verb === 'cut') this.disconnect(Number(target), true);
    else if (verb === 'connect') this.reconnect(Number(target));
    else this.read(target);
    this.deliverChanges();
  }

  frame(): Frame {
    const history = readHistory(this.store, this.watchers, this.lastRead, {
      keys,
      focusRevision: this.isReading ? this.lastRead!.revision : this.store.revision,
    });
    return {
      sentences: this.narration,
      picture: drawTimeline(history),
      panels: buildHistoryPanels(history),
    };
  }

  /** The revision halfway between the compacted one and the latest. */
  private get midRevision(): number {
    return Math.ceil((this.store.compactRevision + this.store.revision) / 2);
  }

  private compactChoices(): Choice[] {
    const { revision, compactRevision } = this.store;
    const why =
      compactRevision >= revision
        ? { why: `The latest revision, ${revision}, is already compacted. Write something first.` }
        : {};
    return [
      { id: 'compact-half', label: `compact at ${this.midRevision}, halfway`, ...why },
      { id: 'compact-newest', label: `compact at ${revision}, the latest`, ...why },
    ];
  }

  private watchChoices(): Choice[] {
    const { revision, compactRevision } = this.store;
    const why =
      this.watchers.length >= maxWatchers
        ? { why: `The picture only has room for ${maxWatchers} watchers.` }
        : {};
    return [
      { id: 'watch-next', label: `watch from ${revision + 1}, the next`, ...why },
      {
        id: 'watch-kept',
        label: `watch from ${compactRevision + 1}, the oldest kept`,
        ...why,
      },
      {
        id: 'watch-first',
        label: 'watch from revision 1',
        ...(compactRevision === 0 && {
          why: 'Nothing has been compacted yet, so this is the oldest revision.',
        }),
        ...why,
      },
    ];
  }

  private readChoices(): Choice[] {
    const { revision } = this.store;
    const current = this.lastRead?.revision ?? revision;
    return [
      { id: 'read-newest', label: `read at ${revision}, the latest` },
      createChoice(
        'read-back',
        `read the previous revision, ${current - 1}`,
        current <= 1 && 'Revision 1 is the first.',
      ),
      { id: 'read-on', label: `read the next revision, ${current + 1}` },
    ];
  }

  private writeRandomly(): void {
    const client = `Client ${clients[this.random.intn(clients.length)]}`;
    const key = keys[this.random.intn(keys.length)]!;
    const roll = this.random.intn(10);
    if (roll < 6) this.put(client, [key]);
    else if (roll < 9) this.delete(client, key);
    else
      this.put(
        client,
        keys.filter((other) => other === key || this.random.intn(2) === 0),
      );
  }

  private put(subject: string, targetKeys: readonly string[]): void {
    this.writeCount += 1;
    const value = `${subject === 'You' ? 'y' : subject.at(-1)!.toLowerCase()}${this.writeCount}`;
    const write = this.store.write();
    for (const key of targetKeys) write.put(key, value);
    const revision = write.end();
    const [first] = targetKeys;
    const puts = `${subject} put${subject === 'You' ? '' : 's'}`;
    const version = this.store.range(first!).kvs[0]?.version;
    this.narration.push(
      targetKeys.length === 1
        ? `${puts} ${first}=${value}. That creates revision ${revision} and version ${version} of ${first}.`
        : `${puts} ${formatList(targetKeys)} to ${value} in one write. They share revision ${revision}.`,
    );
  }

  private delete(subject: string, key: string): void {
    const verb = subject === 'You' ? 'delete' : 'deletes';
    const { revision, deleted } = this.store.deleteRange(key);
    this.narration.push(
      deleted > 0
        ? `${subject} ${verb} ${key}. That creates revision ${revision}, with a tombstone for ${key}.`
        : `${subject} ${verb} ${key}, but there is no ${key}. Nothing changes, so the revision stays at ${revision}.`,
    );
  }

  /**
   * Compacts at a random revision, but never past one that a watcher disconnected by the user still
   * needs. The user decides what that watcher finds when it reconnects.
   */
  private compactRandomly(): void {
    const { revision, compactRevision } = this.store;
    const kept = revision - compactRevision;
    const needed = this.watchers
      .filter(({ isHeldOffline }) => isHeldOffline)
      .map(({ next }) => next - 1);
    const candidate = kept < 6 ? 0 : compactRevision + 2 + this.random.intn(kept - 3);
    const allowed = Math.min(candidate, ...needed);
    if (allowed <= compactRevision) this.writeRandomly();
    else this.compact('The store is compacted', allowed);
  }

  private compact(intro: string, revision: number): void {
    const before = this.countKept();
    const offline = this.watchers.filter(
      ({ isOffline, next }) => isOffline && next > this.store.compactRevision,
    );
    this.store.compact(revision);
    const kept = this.countKept();
    this.narration.push(
      `${intro} at revision ${revision}. It discards ${pluralize(before - kept, 'change')} and keeps ${kept}. Revisions before ${revision} can no longer be read.`,
    );
    for (const { id, next } of offline)
      if (next <= revision)
        this.narration.push(
          `Watcher ${id} is disconnected and needs every change from revision ${next} on, but the store no longer has them all.`,
        );
  }

  /**
   * Counts the changes that are still readable: the keys at the compacted revision plus all later
   * changes.
   */
  private countKept(): number {
    const { compactRevision } = this.store;
    const base = compactRevision === 0 ? 0 : this.countKeysAt(compactRevision);
    return base + this.store.changes(compactRevision + 1).length;
  }

  private countKeysAt(revision: number): number {
    return this.store.range(fromKey, { rangeEnd: fromKey, revision, countOnly: true }).count;
  }

  private watch(from: string): void {
    const { revision, compactRevision } = this.store;
    const start = { next: revision + 1, kept: compactRevision + 1, first: 1 }[from]!;
    const watcher = new Watcher(this.watchers.length + 1, start);
    this.watchers.push(watcher);
    this.requestChanges(watcher, `You start watcher ${watcher.id}. It`);
  }

  /**
   * Occasionally disconnects or reconnects the last watcher, unless the user has disconnected it.
   */
  private flapWatcher(): void {
    const last = this.watchers.at(-1)!;
    if (this.random.intn(9) !== 0 || last.isHeldOffline) return;
    if (last.isOffline) this.reconnect(last.id);
    else this.disconnect(last.id, false);
  }

  private disconnect(id: number, byUser: boolean): void {
    const watcher = this.watchers[id - 1]!;
    watcher.isOffline = true;
    watcher.isHeldOffline = byUser;
    const intro = byUser ? `You disconnect watcher ${id}` : `Watcher ${id} loses its connection`;
    this.narration.push(`${intro}. It needs revision ${watcher.next} next.`);
  }

  private reconnect(id: number): void {
    const watcher = this.watchers[id - 1]!;
    watcher.isOffline = false;
    watcher.isHeldOffline = false;
    this.requestChanges(watcher, `Watcher ${id} reconnects. It`);
  }

  /**
   * Narrates a watcher's request and delivers the response right away, before anything else
   * happens.
   */
  private requestChanges(watcher: Watcher, subject: string): void {
    const suffix = watcher.next > this.store.revision ? ' There are none yet.' : '';
    this.narration.push(
      `${subject} asks for all changes from revision ${watcher.next} on.${suffix}`,
    );
    this.deliverChanges();
  }

  /**
   * Delivers new changes to the watchers, oldest first. Watchers that receive the same thing share
   * a sentence.
   */
  private deliverChanges(): void {
    const watchersByText = new Map<string, { readonly revision: number; readonly ids: number[] }>();
    for (const watcher of this.watchers)
      for (const { revision, text } of watcher.poll(this.store)) {
        const group = watchersByText.get(text) ?? { revision, ids: [] };
        group.ids.push(watcher.id);
        watchersByText.set(text, group);
      }
    const inOrder = [...watchersByText].sort(([, a], [, b]) => a.revision - b.revision);
    for (const [text, { ids }] of inOrder)
      this.narration.push(
        ids.length === 1
          ? `Watcher ${ids[0]} ${text}`
          : `Watchers ${formatList(ids.map(String))} ${text.replace('receives', 'receive')}`,
      );
  }

  private read(direction: string): void {
    const now = this.store.revision;
    const current = this.lastRead?.revision ?? now;
    const revision = { newest: now, back: current - 1, on: current + 1 }[direction]!;
    const response = tryStoreCall(() => this.store.range(fromKey, { rangeEnd: fromKey, revision }));
    this.lastRead = { revision, result: typeof response === 'string' ? response : response.kvs };
    this.narration.push(
      typeof response === 'string'
        ? `You ask for revision ${revision}. The store rejects the read: "${response}".`
        : `You read at revision ${revision}: ${response.kvs.map(({ key, value }) => `${key}=${value}`).join(', ') || 'no keys'}.`,
    );
  }
}
