import { msg, t } from '../../../text/messages.ts';
import type { FrameBuffer } from '../components/frame-buffer.ts';

/**
 * A frame buffer for screen readers. It appends only the lines that are new in each frame and never
 * moves the cursor, so a key press is announced with a sentence instead of the whole screen.
 */
export class ScreenReaderWriter implements FrameBuffer {
  private announced: readonly string[] = [];

  constructor(private readonly write: (text: string) => void) {}

  draw(frame: readonly string[]): void {
    const lines = frame.map(toSpeakableText);
    const added = findNewLines(this.announced, lines);
    this.announced = lines;
    if (added.length > 0) this.write(`${added.join('\n')}\n`);
  }

  /** Makes the next frame be announced in full. */
  invalidate(): void {
    this.announced = [];
  }
}

/** Strips styles, links and borders, and spells out the selection marker. */
function toSpeakableText(line: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern strips escape codes
  const unstyled = line.replace(/\u001b\[[0-9;]*m|\u001b\]8;;[^\u0007]*\u0007/g, '');
  const text = unstyled.replace(/^[\s┃│]+/, '').replace(/^▸ /, t(selectedPrefix));
  return decorationOnly.test(text) ? '' : text.trim();
}

/** Matches lines that only contain borders or rules. */
const decorationOnly = /^[\s─━═┃│┼]*$/;

const selectedPrefix = msg('Selected: ');

/**
 * Returns the lines that the previous frame didn't have. A change in the reading percentage alone
 * doesn't count.
 */
function findNewLines(before: readonly string[], after: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const line of before)
    counts.set(comparisonKey(line), (counts.get(comparisonKey(line)) ?? 0) + 1);
  return after.filter((line) => {
    const count = counts.get(comparisonKey(line)) ?? 0;
    counts.set(comparisonKey(line), count - 1);
    const nowSelected = line.startsWith(t(selectedPrefix)) && !before.includes(line);
    return line !== '' && (count <= 0 || nowSelected);
  });
}

function comparisonKey(line: string): string {
  return line.replace(t(selectedPrefix), '').replace(/\d+ %/, '%');
}
