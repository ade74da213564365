import { diffArrays } from 'diff';

/** Splits text into lines, accepting any line ending. */
export function splitLines(text: string): string[] {
  return text.split(/\r\n|\r|\n/);
}

/**
 * Maps a 1-based line number to a later version of the file, or returns null if the line is gone.
 * Indentation is ignored, and a moved line is found if it's unique.
 */
export function findLine(before: string, after: string, line: number): number | null {
  const [oldLines, newLines] = [before, after].map((text) =>
    splitLines(text).map((row) => row.trim()),
  );
  let [oldLine, newLine] = [1, 1];
  for (const { added, removed, count } of diffArrays(oldLines!, newLines!)) {
    if (!added && !removed && line >= oldLine && line < oldLine + count)
      return newLine + line - oldLine;
    if (!added) oldLine += count;
    if (!removed) newLine += count;
  }
  const identical = newLines!.flatMap((text, index) =>
    text === oldLines![line - 1] ? [index + 1] : [],
  );
  return identical.length === 1 && oldLines![line - 1] !== '' ? identical[0]! : null;
}
