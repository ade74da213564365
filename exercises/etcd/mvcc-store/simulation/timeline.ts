import {
  Canvas,
  type Line,
  type Marker,
  pictureSize,
  type Span,
  span,
  t,
  textWidth,
} from '#simulation';
import type { CursorTrack, KeyTrack, StoreHistory } from './store-history.ts';

/** Widths in columns: of the labels on the left, and of one revision. */
const labelWidth = 12;
const cellWidth = 4;

/** Draws each key's history from left to right, then the cursors of the watchers and the reader. */
export function drawTimeline(history: StoreHistory): Line[] {
  const { revisions, keys, compaction, watchers, reader } = history;
  const timeline = new TimelineCanvas(history);
  timeline.drawTrack({ label: span(t('track::revision'), 'dim'), bars: [], events: revisions }, 0);
  for (const [index, key] of keys.entries()) timeline.drawTrack(key, index + 1);
  const below = keys.length + 1;
  if (compaction) timeline.drawCompaction(compaction, below);
  for (const [index, watcher] of watchers.entries())
    timeline.drawCursor(watcher, below + 1 + index, watcher.isOffline ? '△' : '▲');
  if (reader) {
    timeline.drawCursor(reader, below + 2 + watchers.length, '▲');
    timeline.drawLabel(reader.result, below + 3 + watchers.length);
  }
  return timeline.canvas.lines();
}

class TimelineCanvas {
  readonly canvas = new Canvas();

  constructor(private readonly history: StoreHistory) {}

  drawLabel({ text, tone }: Span, row: number): void {
    this.canvas.put(1, row, text, tone);
  }

  drawTrack({ label, bars, events }: KeyTrack, row: number): void {
    const { range, newest } = this.history;
    const lastShown = Math.min(newest, range.to);
    this.drawLabel(label, row);
    for (const bar of bars) {
      const from = Math.max(bar.from, range.from);
      const to = Math.min(bar.to, lastShown + 1);
      if (from >= to) continue;
      const end = bar.to > newest ? this.column(to) - cellWidth + 2 : this.column(to);
      this.canvas.put(
        this.column(from),
        row,
        '─'.repeat(Math.max(0, end - this.column(from))),
        'dim',
      );
      if (to > newest) this.canvas.put(end, row, '▸', 'good');
    }
    for (const { at, text, tone } of events) {
      if (at >= range.from && at <= lastShown) this.canvas.put(this.column(at), row, text, tone);
    }
  }

  drawCompaction({ label, cursor }: CursorTrack, row: number): void {
    const { from } = this.history.range;
    const edge = this.column(Math.max(cursor.at, from));
    this.drawLabel(label, row);
    this.canvas.put(labelWidth, row, '╌'.repeat(edge - labelWidth), 'dim');
    if (cursor.at >= from) this.canvas.put(edge, row, '┴', cursor.tone);
    this.drawBeside(edge, row, cursor);
  }

  /** Draws a symbol below a revision, or an arrow if the revision is out of view. */
  drawCursor({ label, cursor }: CursorTrack, row: number, symbol: string): void {
    const { from, to } = this.history.range;
    const column = this.column(Math.max(from, Math.min(cursor.at, to)));
    this.drawLabel(label, row);
    this.canvas.put(
      column,
      row,
      cursor.at < from ? '◂' : cursor.at > to ? '▸' : symbol,
      cursor.tone,
    );
    this.drawBeside(column, row, cursor);
  }

  /** Writes to the right of a column, or to its left if the text wouldn't fit. */
  private drawBeside(column: number, row: number, { text, tone }: Marker): void {
    const fits = column + 2 + textWidth(text) <= pictureSize.columns;
    this.canvas.put(fits ? column + 2 : column - 1 - textWidth(text), row, text, tone);
  }

  private column(revision: number): number {
    return labelWidth + (revision - this.history.range.from) * cellWidth;
  }
}
