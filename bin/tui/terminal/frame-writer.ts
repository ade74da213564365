import type { FrameBuffer } from '../components/frame-buffer.ts';

/** Synchronized output markers, which let supporting terminals display a frame atomically. */
const beginSync = '\u001b[?2026h';
const endSync = '\u001b[?2026l';

/**
 * A frame buffer that writes to the terminal. It only writes changed lines, each at an absolute
 * row, so the cursor can't drift.
 */
export class FrameWriter implements FrameBuffer {
  private displayed: readonly string[] | null = null;

  constructor(private readonly write: (text: string) => void) {}

  /** Writes the changed lines, if there are any. */
  draw(frame: readonly string[]): void {
    const lines = frame.map((text) => text.trimEnd());
    const changes = diffFrames(this.displayed, lines);
    this.displayed = lines;
    if (changes) this.write(beginSync + changes + endSync);
  }

  /** Forces a full redraw, after a resize or after another program used the terminal. */
  invalidate(): void {
    this.displayed = null;
  }
}

function diffFrames(before: readonly string[] | null, lines: readonly string[]): string {
  const rows = Math.max(lines.length, before?.length ?? 0);
  let changes = before ? '' : '\u001b[2J';
  for (let row = 0; row < rows; row++) {
    if (!before || lines[row] !== before[row])
      changes += `\u001b[${row + 1};1H\u001b[K${lines[row] ?? ''}`;
  }
  return changes;
}
