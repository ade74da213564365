import { fromKey, type MultiVersionStore, type Random } from 'course/kit';
import {
  type Choice,
  createChoice,
  type Frame,
  joinItems,
  joinSentences,
  joinWithAnd,
  msg,
  plural,
  type SimulationRun,
  t,
} from '#simulation';
import { buildHistoryPanels, type RevisionRead, readHistory } from './store-history.ts';
import { drawTimeline } from './timeline.ts';
import { tryStoreCall } from './try-store-call.ts';
import { type Delivery, Watcher } from './watcher.ts';

const keys = ['db', 'dns', 'mail', 'web'] as const;
const clients = ['A', 'B', 'C'] as const;
/** The number of watchers that fit below the timeline. */
const maxWatchers = 3;

type Writer = (typeof clients)[number] | 'You';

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
      t('An empty store is at revision {revision}. Clients A, B and C will write to it.', {
        revision: store.revision,
      }),
      t('Watchers 1 and 2 ask for every change, from revision 2 on.'),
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
          ? { id: `connect-${id}`, label: t('reconnect watcher {id}', { id }) }
          : { id: `cut-${id}`, label: t('disconnect watcher {id}', { id }) },
      ),
      ...this.compactChoices(),
      ...this.watchChoices(),
      ...this.readChoices(),
      ...keys.map((key) => ({ id: `put-${key}`, label: t('choice::put {key}', { key }) })),
      ...keys.map((key) => ({ id: `delete-${key}`, label: t('choice::delete {key}', { key }) })),
    ];
  }

  choose(id: string): void {
    this.narration = [];
    this.isReading = id.startsWith('read-');
    const verb = id.slice(0, id.indexOf('-'));
    const target = id.slice(id.indexOf('-') + 1);
    if (verb === 'put') this.put('You', [target]);
    else if (verb === 'delete') this.delete('You', target);
    else if (verb === 'compact')
      this.compact(
        msg('You compact the store at revision {revision}.'),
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
    const halfway = t('compact at {revision}, halfway', { revision: this.midRevision });
    const why =
      compactRevision >= revision &&
      t('The latest revision, {revision}, is already compacted. Write something first.', {
        revision,
      });
    return [
      createChoice('compact-half', halfway, why),
      createChoice('compact-newest', t('compact at {revision}, the latest', { revision }), why),
    ];
  }

  private watchChoices(): Choice[] {
    const { revision, compactRevision } = this.store;
    const next = t('watch from {revision}, the next', { revision: revision + 1 });
    const kept = t('watch from {revision}, the oldest kept', { revision: compactRevision + 1 });
    const why =
      this.watchers.length >= maxWatchers &&
      t('The picture only has room for {maxWatchers} watchers.', { maxWatchers });
    const whyNotFirst =
      compactRevision === 0 && t('Nothing has been compacted yet, so this is the oldest revision.');
    return [
      createChoice('watch-next', next, why),
      createChoice('watch-kept', kept, why),
      createChoice('watch-first', t('watch from revision 1'), why || whyNotFirst),
    ];
  }

  private readChoices(): Choice[] {
    const { revision } = this.store;
    const current = this.lastRead?.revision ?? revision;
    return [
      { id: 'read-newest', label: t('read at {revision}, the latest', { revision }) },
      createChoice(
        'read-back',
        t('read the previous revision, {revision}', { revision: current - 1 }),
        current <= 1 && t('Revision 1 is the first.'),
      ),
      { id: 'read-on', label: t('read the next revision, {revision}', { revision: current + 1 }) },
    ];
  }

  private writeRandomly(): void {
    const client = clients[this.random.intn(clients.length)]!;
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

  private put(client: Writer, targetKeys: readonly string[]): void {
    this.writeCount += 1;
    const value = `${client[0]!.toLowerCase()}${this.writeCount}`;
    const write = this.store.write();
    for (const key of targetKeys) write.put(key, value);
    const revision = write.end();
    const key = targetKeys[0]!;
    const version = String(this.store.range(key).kvs[0]?.version);
    const values = { client, key, keys: joinWithAnd(targetKeys), value, revision, version };
    if (targetKeys.length === 1)
      this.narrate(
        client === 'You'
          ? t('You put {key}={value}.', values)
          : t('Client {client} puts {key}={value}.', values),
        t('That creates revision {revision} and version {version} of {key}.', values),
      );
    else
      this.narrate(
        t(
          'Client {client} puts {keys} to {value} in one write. They share revision {revision}.',
          values,
        ),
      );
  }

  private delete(client: Writer, key: string): void {
    const { revision, deleted } = this.store.deleteRange(key);
    const action =
      client === 'You'
        ? t('You delete {key}', { key })
        : t('Client {client} deletes {key}', { client, key });
    const values = { action, key, revision };
    this.narrate(
      deleted > 0
        ? t('{action}. That creates revision {revision}, with a tombstone for {key}.', values)
        : t(
            '{action}, but there is no {key}. Nothing changes, so the revision stays at {revision}.',
            values,
          ),
    );
  }

  /** Adds one paragraph to the narration. */
  private narrate(...sentences: string[]): void {
    this.narration.push(joinSentences(sentences));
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
    else this.compact(msg('The store is compacted at revision {revision}.'), allowed);
  }

  private compact(intro: string, revision: number): void {
    const before = this.countKept();
    const offline = this.watchers.filter(
      ({ isOffline, next }) => isOffline && next > this.store.compactRevision,
    );
    this.store.compact(revision);
    const kept = this.countKept();
    this.narrate(
      t(intro, { revision }),
      plural(
        'It discards {count} change and keeps {kept}.',
        'It discards {count} changes and keeps {kept}.',
        before - kept,
        { kept },
      ),
      t('Revisions before {revision} can no longer be read.', { revision }),
    );
    for (const { id, next } of offline) {
      if (next <= revision)
        this.narration.push(
          t(
            'Watcher {id} is disconnected and needs every change from revision {next} on, but the store no longer has them all.',
            { id, next },
          ),
        );
    }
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
    this.requestChanges(watcher, t('You start watcher {id}.', { id: watcher.id }));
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
    this.narrate(
      byUser
        ? t('You disconnect watcher {id}.', { id })
        : t('Watcher {id} loses its connection.', { id }),
      t('It needs revision {revision} next.', { revision: watcher.next }),
    );
  }

  private reconnect(id: number): void {
    const watcher = this.watchers[id - 1]!;
    watcher.isOffline = false;
    watcher.isHeldOffline = false;
    this.requestChanges(watcher, t('Watcher {id} reconnects.', { id }));
  }

  /**
   * Narrates a watcher's request and delivers the response right away, before anything else
   * happens.
   */
  private requestChanges(watcher: Watcher, intro: string): void {
    this.narrate(
      intro,
      t('It asks for all changes from revision {revision} on.', { revision: watcher.next }),
      watcher.next > this.store.revision ? t('changes::There are none yet.') : '',
    );
    this.deliverChanges();
  }

  /**
   * Delivers new changes to the watchers, oldest first. Watchers that receive the same thing share
   * a sentence.
   */
  private deliverChanges(): void {
    const groups = new Map<number, Delivery & { readonly ids: string[] }>();
    for (const watcher of this.watchers) {
      for (const delivery of watcher.poll(this.store)) {
        const group = groups.get(delivery.revision) ?? { ...delivery, ids: [] };
        group.ids.push(String(watcher.id));
        groups.set(delivery.revision, group);
      }
    }
    const inOrder = [...groups.values()].sort((a, b) => a.revision - b.revision);
    for (const { describe, ids } of inOrder) this.narrate(describe(ids));
  }

  private read(direction: string): void {
    const now = this.store.revision;
    const current = this.lastRead?.revision ?? now;
    const revision = { newest: now, back: current - 1, on: current + 1 }[direction]!;
    const response = tryStoreCall(() => this.store.range(fromKey, { rangeEnd: fromKey, revision }));
    this.lastRead = { revision, result: typeof response === 'string' ? response : response.kvs };
    this.narration.push(
      typeof response === 'string'
        ? t('You ask for revision {revision}. The store rejects the read: "{error}".', {
            revision,
            error: response,
          })
        : t('You read at revision {revision}: {keys}.', {
            revision,
            keys:
              joinItems(response.kvs.map(({ key, value }) => `${key}=${value}`)) || t('no keys'),
          }),
    );
  }
}
