import type { SavedLines } from '../kubernetes/etcd/saved/saved-state.ts';

/** A state in pieces of about so many characters, so that nobody has to hold all of it twice. */
export function* cutLines({ snapshot, log }: SavedLines, length: number): Generator<SavedLines> {
  for (const some of cut(snapshot, length)) yield { snapshot: some, log: [] };
  for (const some of cut(log, length)) yield { snapshot: [], log: some };
}

function* cut(lines: readonly string[], length: number): Generator<readonly string[]> {
  let [start, size] = [0, 0];
  for (const [i, line] of lines.entries()) {
    size += line.length;
    if (size < length) continue;
    yield lines.slice(start, i + 1);
    [start, size] = [i + 1, 0];
  }
  if (start < lines.length) yield lines.slice(start);
}
