import type { LineComment } from '../store/by-hand.ts';
import { findLine, linesOf } from './find-line.ts';

/** A comment beside the code as it is now. */
export interface PlacedComment {
  readonly line: number;
  readonly text: string;
  /** The line with a few around it. */
  readonly code: readonly { readonly line: number; readonly text: string }[];
}

const linesAround = 2;

/** The comments of a file, and the texts of those whose line is gone. */
export interface PlacedComments {
  readonly placed: readonly PlacedComment[];
  readonly lost: readonly string[];
}

/** Finds the lines of a teacher's comments in a file. `readJob` gives the file beside which a comment was written. */
export function placeComments(
  comments: readonly LineComment[],
  file: string,
  readJob: (job: string) => string,
): PlacedComments {
  const placed = new Map<number, string | null>();
  const lost = new Map<string, string | null>();
  for (const { job, line, text } of comments) {
    const at = findLine(readJob(job), file, line);
    // The last one on a line counts.
    if (at === null) lost.set(`${job} ${line}`, text);
    else placed.set(at, text);
  }
  const lines = linesOf(file);
  const shown = [...placed].flatMap(([line, text]) =>
    text === null ? [] : [{ line, text, code: excerpt(lines, line) }],
  );
  return {
    placed: shown.sort((one, other) => one.line - other.line),
    lost: [...lost.values()].filter((text) => text !== null),
  };
}

function excerpt(lines: readonly string[], line: number): PlacedComment['code'] {
  const from = Math.max(0, line - 1 - linesAround);
  return lines
    .slice(from, line + linesAround)
    .map((text, index) => ({ line: from + index + 1, text }));
}
