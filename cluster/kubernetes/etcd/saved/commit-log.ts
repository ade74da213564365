import type { Write } from '../write.ts';
import { DamagedState, parseJsonLine } from './damaged-state.ts';

/**
 * A Raft log entry that was committed and applied without an error. This is the format of a line in
 * the saved log.
 */
export interface CommittedWrite {
  readonly index: number;
  readonly term: number;
  readonly write: Write;
}

/**
 * Buffers committed writes until they're taken to be saved. Every member reports the entries it
 * applies, and each is recorded only once.
 */
export class CommitLog {
  #lastIndex: number;
  #lines: string[] = [];

  /** `lastIndex` is the index of the last entry on disk. */
  constructor(lastIndex: number) {
    this.#lastIndex = lastIndex;
  }

  /** Records an entry that a member applied without an error. */
  record({ index, term, write }: CommittedWrite): void {
    if (index <= this.#lastIndex) return;
    this.#lastIndex = index;
    this.#lines.push(JSON.stringify({ index, term, write: withoutReads(write) }));
  }

  /** Returns the buffered lines and clears the buffer. */
  take(): string[] {
    const lines = this.#lines;
    this.#lines = [];
    return lines;
  }
}

/** Parses a saved log, ignoring a last line that a crash left incomplete. Throws DamagedState. */
export function parseLog(lines: readonly string[]): CommittedWrite[] {
  const writes: CommittedWrite[] = [];
  for (const [i, line] of lines.entries()) {
    if (i === lines.length - 1 && !isCompleteLine(line)) break;
    const write = parseJsonLine<CommittedWrite>(line, 'log', i + 1);
    const previousIndex = writes.at(-1)?.index ?? 0;
    if (!(write.index > previousIndex))
      throw new DamagedState(
        `line ${i + 1} of etcd's log is entry ${write.index}, but it follows entry ${previousIndex}`,
      );
    writes.push(write);
  }
  return writes;
}

function isCompleteLine(line: string): boolean {
  try {
    return typeof JSON.parse(line) === 'object';
  } catch {
    return false;
  }
}

/**
 * Drops a transaction's reads. They change nothing, and on replay they could request a revision
 * that has since been compacted.
 */
function withoutReads(write: Write): Write {
  if (write.call !== 'txn') return write;
  const { compare, success, failure } = write.request;
  const onlyWrites = (operations: typeof success) => operations.filter(({ op }) => op !== 'range');
  return {
    ...write,
    request: { compare, success: onlyWrites(success), failure: onlyWrites(failure) },
  };
}
