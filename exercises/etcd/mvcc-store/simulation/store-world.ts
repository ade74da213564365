import { fromKey, type MultiVersionStore, type Random } from 'course/kit';
import {
  type Choice,
  countNoun,
  createChoice,
  type Frame,
  listNames,
  type SimulationRun,
} from '#simulation';
import { askOrRefusal } from './refusal.ts';
import { type Reader, timeline } from './timeline.ts';
import { Watcher } from './watcher.ts';

const keys = ['db', 'dns', 'mail', 'web'] as const;
const clients = ['A', 'B', 'C'] as const;
/** So many fit below the timeline. */
const mostWatchers = 3;

/** The store, its clients, its watchers, and a reader who stands somewhere in time. */
export class StoreWorld implements SimulationRun {
  private readonly watchers = [new Watcher(1, 2), new Watcher(2, 2)];
  private reader: Reader | null = null;
  /** Does the reader look at a revision? Then the picture shows that place, else the newest. */
  private reading = false;
  private written = 0;
  private said: string[];

  constructor(
    private readonly store: MultiVersionStore,
    private readonly random: Random,
  ) {
    this.said = [
      `An empty store is at revision ${store.revision}. Clients A, B and C will write to it.`,
      'Watchers 1 and 2 ask for every change, from revision 2 on.',
    ];
  }

  step(): void {
    this.said = [];
    this.reading = false;
    this.blinkByChance();
    if (this.random.intn(9) === 0) this.compactByChance();
    else this.write();
    this.listen();
  }

  /** What the lessons ask for comes first: in a small terminal, only the first few are seen at once. */
  choices(): Choice[] {
    return [
      ...this.watchers.map(({ id, away }) =>
        away
          ? { id: `connect-${id}`, label: `reconnect watcher ${id}` }
          : { id: `cut-${id}`, label: `disconnect watcher ${id}` },
      ),
      ...this.compactions(),
      ...this.watches(),
      ...this.readings(),
      ...keys.map((key) => ({ id: `put-${key}`, label: `put ${key}` })),
      ...keys.map((key) => ({ id: `delete-${key}`, label: `delete ${key}` })),
    ];
  }

  choose(id: string): void {
    this.said = [];
    this.reading = id.startsWith('read-');
    const [verb, which] = [id.slice(0, id.indexOf('-')), id.slice(id.indexOf('-') + 1)];
    if (verb === 'put') this.put('You', [which]);
    else if (verb === 'delete') this.delete('You', which);
    else if (verb === 'compact')
      this.compact('You compact the store', which === 'newest' ? this.store.revision : this.half);
    else if (verb === 'watch') this.watch(which);
    else if (verb === 'cut') this.cut(Number(which), true);
    else if (verb === 'connect') this.connect(Number(which));
    else this.read(which);
    this.listen();
  }

  frame(): Frame {
    return {
      sentences: this.said,
      picture: timeline(this.store, this.watchers, this.reader, {
        keys,
        inSight: this.reading ? this.reader!.revision : this.store.revision,
      }),
    };
  }

  /** Halfway between what is compacted and the newest revision. */
  private get half(): number {
    return Math.ceil((this.store.compactRevision + this.store.revision) / 2);
  }

  private compactions(): Choice[] {
    const { revision, compactRevision } = this.store;
    const why =
      compactRevision >= revision
        ? { why: `The latest revision, ${revision}, is already compacted. Write something first.` }
        : {};
    return [
      { id: 'compact-half', label: `compact at ${this.half}, halfway`, ...why },
      { id: 'compact-newest', label: `compact at ${revision}, the latest`, ...why },
    ];
  }

  private watches(): Choice[] {
    const { revision, compactRevision } = this.store;
    const why =
      this.watchers.length >= mostWatchers
        ? { why: `The picture only has room for ${mostWatchers} watchers.` }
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

  private readings(): Choice[] {
    const { revision } = this.store;
    const at = this.reader?.revision ?? revision;
    return [
      { id: 'read-newest', label: `read at ${revision}, the latest` },
      createChoice(
        'read-back',
        `read the previous revision, ${at - 1}`,
        at <= 1 && 'Revision 1 is the first.',
      ),
      { id: 'read-on', label: `read the next revision, ${at + 1}` },
    ];
  }

  private write(): void {
    const client = `Client ${clients[this.random.intn(clients.length)]}`;
    const key = keys[this.random.intn(keys.length)]!;
    const dice = this.random.intn(10);
    if (dice < 6) this.put(client, [key]);
    else if (dice < 9) this.delete(client, key);
    else
      this.put(
        client,
        keys.filter((other) => other === key || this.random.intn(2) === 0),
      );
  }

  private put(who: string, chosen: readonly string[]): void {
    this.written += 1;
    const value = `${who.at(-1) === 'u' ? 'y' : who.at(-1)!.toLowerCase()}${this.written}`;
    const write = this.store.write();
    for (const key of chosen) write.put(key, value);
    const revision = write.end();
    const [first] = chosen;
    const puts = `${who} put${who === 'You' ? '' : 's'}`;
    const version = this.store.range(first!).kvs[0]?.version;
    this.said.push(
      chosen.length === 1
        ? `${puts} ${first}=${value}. That creates revision ${revision} and version ${version} of ${first}.`
        : `${puts} ${listNames(chosen)} to ${value} in one write. They share revision ${revision}.`,
    );
  }

  private delete(who: string, key: string): void {
    const verb = who === 'You' ? 'delete' : 'deletes';
    const { revision, deleted } = this.store.deleteRange(key);
    this.said.push(
      deleted > 0
        ? `${who} ${verb} ${key}. That creates revision ${revision}, with a tombstone for ${key}.`
        : `${who} ${verb} ${key}, but there is no ${key}. Nothing changes, so the revision stays at ${revision}.`,
    );
  }

  /** Never past what a watcher needs that the reader holds back: what it finds then is up to the reader. */
  private compactByChance(): void {
    const { revision, compactRevision } = this.store;
    const kept = revision - compactRevision;
    const needed = this.watchers.filter(({ held }) => held).map(({ next }) => next - 1);
    const at = kept < 6 ? 0 : compactRevision + 2 + this.random.intn(kept - 3);
    const allowed = Math.min(at, ...needed);
    if (allowed <= compactRevision) this.write();
    else this.compact('The store is compacted', allowed);
  }

  private compact(what: string, revision: number): void {
    const before = this.countKept();
    const late = this.watchers.filter(
      ({ away, next }) => away && next > this.store.compactRevision,
    );
    this.store.compact(revision);
    const kept = this.countKept();
    this.said.push(
      `${what} at revision ${revision}. It discards ${countNoun(before - kept, 'change')} and keeps ${kept}. Revisions before ${revision} can no longer be read.`,
    );
    for (const { id, next } of late)
      if (next <= revision)
        this.said.push(
          `Watcher ${id} is disconnected and needs every change from revision ${next} on, but the store no longer has them all.`,
        );
  }

  /** How many changes can still be seen: the keys at the compacted revision and all that came later. */
  private countKept(): number {
    const { compactRevision } = this.store;
    const base = compactRevision === 0 ? 0 : this.present(compactRevision);
    return base + this.store.changes(compactRevision + 1).length;
  }

  private present(revision: number): number {
    return this.store.range(fromKey, { rangeEnd: fromKey, revision, countOnly: true }).count;
  }

  private watch(from: string): void {
    const { revision, compactRevision } = this.store;
    const start = { next: revision + 1, kept: compactRevision + 1, first: 1 }[from]!;
    const watcher = new Watcher(this.watchers.length + 1, start);
    this.watchers.push(watcher);
    this.ask(watcher, `You start watcher ${watcher.id}. It`);
  }

  /** The last watcher loses its connection now and then, and finds it again unless the reader has cut it. */
  private blinkByChance(): void {
    const last = this.watchers.at(-1)!;
    if (this.random.intn(9) !== 0 || last.held) return;
    if (last.away) this.connect(last.id);
    else this.cut(last.id, false);
  }

  private cut(id: number, byReader: boolean): void {
    const watcher = this.watchers[id - 1]!;
    watcher.away = true;
    watcher.held = byReader;
    const what = byReader ? `You disconnect watcher ${id}` : `Watcher ${id} loses its connection`;
    this.said.push(`${what}. It needs revision ${watcher.next} next.`);
  }

  private connect(id: number): void {
    const watcher = this.watchers[id - 1]!;
    watcher.away = false;
    watcher.held = false;
    this.ask(watcher, `Watcher ${id} reconnects. It`);
  }

  /** What it asks for, and the answer at once, before anything else happens. */
  private ask(watcher: Watcher, who: string): void {
    const none = watcher.next > this.store.revision ? ' There are none yet.' : '';
    this.said.push(`${who} asks for all changes from revision ${watcher.next} on.${none}`);
    this.listen();
  }

  /** From the oldest revision to the newest; watchers who are told the same share a sentence. */
  private listen(): void {
    const told = new Map<string, { readonly revision: number; readonly ids: number[] }>();
    for (const watcher of this.watchers)
      for (const { revision, what } of watcher.listen(this.store)) {
        const same = told.get(what) ?? { revision, ids: [] };
        same.ids.push(watcher.id);
        told.set(what, same);
      }
    const inOrder = [...told].sort(([, one], [, other]) => one.revision - other.revision);
    for (const [what, { ids }] of inOrder)
      this.said.push(
        ids.length === 1
          ? `Watcher ${ids[0]} ${what}`
          : `Watchers ${listNames(ids.map(String))} ${what.replace('receives', 'receive')}`,
      );
  }

  private read(where: string): void {
    const now = this.store.revision;
    const at = this.reader?.revision ?? now;
    const revision = { newest: now, back: at - 1, on: at + 1 }[where]!;
    const answer = askOrRefusal(() => this.store.range(fromKey, { rangeEnd: fromKey, revision }));
    this.reader = { revision, answer: typeof answer === 'string' ? answer : answer.kvs };
    this.said.push(
      typeof answer === 'string'
        ? `You ask for revision ${revision}. The store rejects the read: "${answer}".`
        : `You read at revision ${revision}: ${answer.kvs.map(({ key, value }) => `${key}=${value}`).join(', ') || 'no keys'}.`,
    );
  }
}
