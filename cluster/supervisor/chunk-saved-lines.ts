import type { SavedLines } from '../kubernetes/etcd/saved/saved-state.ts';

/**
 * Splits a saved state into chunks of about `length` characters, so that it never has to be held in
 * memory twice.
 */
export function* chunkSavedLines(
  { snapshot, log }: SavedLines,
  length: number,
): Generator<SavedLines> {
  for (const chunk of chunkLines(snapshot, length)) yield { snapshot: chunk, log: [] };
  for (const chunk of chunkLines(log, length)) yield { snapshot: [], log: chunk };
}

function* chunkLines(lines: readonly string[], length: number): Generator<readonly string[]> {
  let start = 0;
  let size = 0;
  for (const [i, line] of lines.entries()) {
    size += line.length;
    if (size < length) continue;
    yield lines.slice(start, i + 1);
    [start, size] = [i + 1, 0];
  }
  if (start < lines.length) yield lines.slice(start);
}
