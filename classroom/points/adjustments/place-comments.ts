import type { LineComment } from '../../store/adjustments.ts';
import { findLine, splitLines } from './find-line.ts';

/** A line comment, positioned in the current version of the file. */
export interface PlacedComment {
  readonly line: number;
  readonly text: string;
  /** The commented line and its surrounding context. */
  readonly code: readonly { readonly line: number; readonly text: string }[];
}

const contextLines = 2;

/** A file's comments. `lost` has the text of those whose line no longer exists. */
export interface PlacedComments {
  readonly placed: readonly PlacedComment[];
  readonly lost: readonly string[];
}

/**
 * Maps a teacher's line comments to the current version of a file. `readJob` returns the version
 * that a comment was written on.
 */
export function placeComments(
  comments: readonly LineComment[],
  file: string,
  readJob: (job: string) => string,
): PlacedComments {
  const placed = new Map<number, string | null>();
  const lost = new Map<string, string | null>();
  for (const { job, line, text } of comments) {
    const currentLine = findLine(readJob(job), file, line);
    // The last comment on a line wins.
    if (currentLine === null) lost.set(`${job} ${line}`, text);
    else placed.set(currentLine, text);
  }
  const lines = splitLines(file);
  const visible = [...placed].flatMap(([line, text]) =>
    text === null ? [] : [{ line, text, code: getExcerpt(lines, line) }],
  );
  return {
    placed: visible.sort((a, b) => a.line - b.line),
    lost: [...lost.values()].filter((text) => text !== null),
  };
}

function getExcerpt(lines: readonly string[], line: number): PlacedComment['code'] {
  const from = Math.max(0, line - 1 - contextLines);
  return lines
    .slice(from, line + contextLines)
    .map((text, index) => ({ line: from + index + 1, text }));
}
