import { diffArrays } from 'diff';

/** A text's lines, whichever way they end. */
export function linesOf(text: string): string[] {
  return text.split(/\r\n|\r|\n/);
}

/**
 * Where a line of a file is in a later version of it, from 1; null when it is gone. A line that was only indented anew is the
 * same, and one that was moved is found when there is just one like it.
 */
export function findLine(before: string, after: string, line: number): number | null {
  const [old, now] = [before, after].map((text) => linesOf(text).map((one) => one.trim()));
  let [oldAt, nowAt] = [1, 1];
  for (const { added, removed, count } of diffArrays(old!, now!)) {
    if (!added && !removed && line >= oldAt && line < oldAt + count) return nowAt + line - oldAt;
    if (!added) oldAt += count;
    if (!removed) nowAt += count;
  }
  const same = now!.flatMap((text, index) => (text === old![line - 1] ? [index + 1] : []));
  return same.length === 1 && old![line - 1] !== '' ? same[0]! : null;
}
