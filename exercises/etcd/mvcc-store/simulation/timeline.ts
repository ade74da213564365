import { fromKey, type KeyValue, type MultiVersionStore } from 'course/kit';
import { Canvas, type Line, pictureSize } from '#simulation';
import type { Watcher } from './watcher.ts';

/** The user's read of all keys at one revision, with the store's response or its error message. */
export interface RevisionRead {
  readonly revision: number;
  readonly result: readonly KeyValue[] | string;
}

/** Widths in columns: of the labels on the left, and of one revision. */
const labelWidth = 12;
const cellWidth = 4;
const visibleRevisions = 16;

/** The part of the store to draw. */
interface View {
  readonly keys: readonly string[];
  /** The revision that must be visible. */
  readonly focusRevision: number;
}

/**
 * Draws each key's history from left to right, as read from the store itself, followed by the
 * cursors of the watchers and the user's read.
 */
export function drawTimeline(
  store: MultiVersionStore,
  watchers: readonly Watcher[],
  lastRead: RevisionRead | null,
  { keys, focusRevision }: View,
): Line[] {
  const timeline = new TimelineCanvas(store, focusRevision);
  timeline.drawRevisions();
  for (const [index, key] of keys.entries()) timeline.drawKey(key, index + 1);
  const below = keys.length + 1;
  timeline.drawCompaction(below);
  for (const [index, watcher] of watchers.entries())
    timeline.drawWatcher(watcher, below + 1 + index);
  if (lastRead) timeline.drawRead(lastRead, below + 2 + watchers.length);
  return timeline.canvas.lines();
}

class TimelineCanvas {
  readonly canvas = new Canvas();
  private readonly newest: number;
  private readonly compacted: number;
  /** The leftmost visible revision. */
  private readonly firstShown: number;
  private readonly current: ReadonlyMap<string, KeyValue>;
  private readonly changes: readonly KeyValue[];

  constructor(store: MultiVersionStore, focusRevision: number) {
    this.newest = store.revision;
    this.compacted = store.compactRevision;
    this.firstShown = Math.max(1, Math.min(this.newest - visibleRevisions + 2, focusRevision - 1));
    const allKeys = { rangeEnd: fromKey };
    this.current = new Map(store.range(fromKey, allKeys).kvs.map((kv) => [kv.key, kv]));
    const base =
      this.compacted === 0
        ? []
        : store.range(fromKey, { ...allKeys, revision: this.compacted }).kvs;
    const later = store.changes(this.compacted + 1).map(({ kv }) => kv);
    this.changes = [...base, ...later];
  }

  drawRevisions(): void {
    this.canvas.put(1, 0, 'revision', 'dim');
    for (let revision = this.firstShown; revision <= this.lastShown; revision++)
      this.canvas.put(
        this.column(revision),
        0,
        String(revision),
        revision === this.newest ? 'strong' : revision < this.compacted ? 'dim' : 'plain',
      );
  }

  /**
   * Draws a key's history: the version number at each put, `✗` at each delete, and a line while the
   * key exists.
   */
  drawKey(key: string, row: number): void {
    const value = this.current.get(key)?.value;
    this.canvas.put(
      1,
      row,
      value === undefined ? key : `${key}=${value}`,
      value === undefined ? 'dim' : 'plain',
    );
    const changes = this.changes.filter((change) => change.key === key);
    changes.forEach((change, index) => {
      const until = changes[index + 1]?.modRevision ?? this.newest + 1;
      if (change.version === 0) this.drawMark(change.modRevision, row, '✗', 'bad');
      else this.drawVersion(change, until, row);
    });
  }

  drawCompaction(row: number): void {
    if (this.compacted === 0) return;
    this.canvas.put(1, row, 'compacted', 'dim');
    const edge = this.column(Math.max(this.compacted, this.firstShown));
    this.canvas.put(labelWidth, row, '╌'.repeat(Math.max(0, edge - labelWidth)), 'dim');
    if (this.compacted >= this.firstShown) this.canvas.put(edge, row, '┴', 'warn');
    const text = `nothing before ${this.compacted} can be read`;
    const fits = edge + 2 + text.length <= pictureSize.columns;
    this.canvas.put(fits ? edge + 2 : edge - 1 - text.length, row, text, 'warn');
  }

  drawWatcher({ id, next, isOffline }: Watcher, row: number): void {
    const tone = isOffline ? 'dim' : 'accent';
    this.canvas.put(1, row, `watcher ${id}`, tone);
    const isCompacted = next <= this.compacted;
    if (!isOffline) this.drawCursor(next, row, `▲ next: ${next}`, tone);
    else if (isCompacted) this.drawCursor(next, row, `△ offline, ${next} is compacted`, 'bad');
    else this.drawCursor(next, row, `△ offline, needs ${next}`, tone);
  }

  drawRead({ revision, result }: RevisionRead, row: number): void {
    this.canvas.put(1, row, 'reader', 'strong');
    this.drawCursor(revision, row, `▲ at ${revision}`, 'strong');
    const resultText =
      typeof result === 'string'
        ? `is rejected: ${result}`
        : `sees ${result.map(({ key, value }) => `${key}=${value}`).join('  ') || 'no keys'}`;
    this.canvas.put(1, row + 1, resultText, typeof result === 'string' ? 'bad' : 'strong');
  }

  private get lastShown(): number {
    return Math.min(this.newest, this.firstShown + visibleRevisions - 1);
  }

  private column(revision: number): number {
    return labelWidth + (revision - this.firstShown) * cellWidth;
  }

  private drawMark(revision: number, row: number, text: string, tone: 'bad' | 'good'): void {
    if (revision >= this.firstShown && revision <= this.lastShown)
      this.canvas.put(this.column(revision), row, text, tone);
  }

  private drawVersion({ modRevision, version }: KeyValue, until: number, row: number): void {
    const from = Math.max(modRevision, this.firstShown);
    const to = Math.min(until, this.lastShown + 1);
    if (from >= to) return;
    const end = until > this.newest ? this.column(to) - cellWidth + 2 : this.column(to);
    this.canvas.put(
      this.column(from),
      row,
      '─'.repeat(Math.max(0, end - this.column(from))),
      'dim',
    );
    if (until > this.newest && to > this.newest) this.canvas.put(end, row, '▸', 'good');
    this.drawMark(modRevision, row, String(version), 'good');
  }

  /**
   * Draws a marker below a revision, with its label to the right, or to the left near the right
   * edge. The marker becomes an arrow if the revision is out of view.
   */
  private drawCursor(
    revision: number,
    row: number,
    text: string,
    tone: 'dim' | 'accent' | 'strong' | 'bad',
  ): void {
    const last = this.firstShown + visibleRevisions - 1;
    const column = this.column(Math.max(this.firstShown, Math.min(revision, last)));
    const label = text.slice(2);
    const mark = revision < this.firstShown ? '◂' : revision > last ? '▸' : text[0]!;
    const fits = column + text.length <= pictureSize.columns;
    this.canvas.put(column, row, mark, tone);
    this.canvas.put(fits ? column + 2 : column - 1 - label.length, row, label, tone);
  }
}
