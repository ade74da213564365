import type { FrameBuffer } from '../components/frame-buffer.ts';

/** Synchronized output markers, which let supporting terminals display a frame atomically. */
const beginSync = '\u001b[?2026h';
const endSync = '\u001b[?2026l';

/**
 * A frame buffer that writes to the terminal. It only writes changed lines, each at an absolute
 * row, so the cursor can't drift.
 */
export class FrameWriter implements FrameBuffer {
  private readonly pending: string[] = [];
  private displayed: readonly string[] | null = null;

  constructor(private readonly write: (text: string) => void) {}

  put(top: number, lines: readonly string[]): void {
    lines.forEach((text, index) => {
      this.pending[top + index] = text.trimEnd();
    });
  }

  /** Writes the changed lines, if there are any. */
  flush(rows: number): void {
    const lines = Array.from({ length: rows }, (_, row) => this.pending[row] ?? '');
    const changes = diffFrames(this.displayed, lines);
    this.displayed = lines;
    if (changes) this.write(beginSync + changes + endSync);
  }

  /** Forces a full redraw, after a resize or after another program used the terminal. */
  invalidate(): void {
    this.displayed = null;
    this.pending.length = 0;
  }
}

function diffFrames(before: readonly string[] | null, lines: readonly string[]): string {
  const rows = Math.max(lines.length, before?.length ?? 0);
  let changes = before ? '' : '\u001b[2J';
  for (let row = 0; row < rows; row++)
    if (!before || lines[row] !== before[row])
      changes += `\u001b[${row + 1};1H\u001b[K${lines[row] ?? ''}`;
  return changes;
}
