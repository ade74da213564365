import type { Write } from '../write.ts';
import { DamagedState, readLine } from './damaged-state.ts';

/** An entry of Raft's log that a majority has committed and etcd has not refused. */
export interface CommittedWrite {
  readonly index: number;
  readonly term: number;
  readonly write: Write;
}

/** The writes that were committed since somebody last asked. All members tell it what they carry out; it notes each write once. */
export class CommitLog {
  #last: number;
  #lines: string[] = [];

  /** `last` is the index of the last entry that is on disk. */
  constructor(last: number) {
    this.#last = last;
  }

  /** A member has carried out an entry, and etcd has not refused it. */
  note({ index, term, write }: CommittedWrite): void {
    if (index <= this.#last) return;
    this.#last = index;
    this.#lines.push(JSON.stringify({ index, term, write: withoutReads(write) }));
  }

  /** Gives each line once. */
  take(): string[] {
    const lines = this.#lines;
    this.#lines = [];
    return lines;
  }
}

/** Reads the lines again, but for a last one of which a crash has left only a part. Throws DamagedState. */
export function readLog(lines: readonly string[]): CommittedWrite[] {
  const writes: CommittedWrite[] = [];
  for (const [i, line] of lines.entries()) {
    if (i === lines.length - 1 && !isWhole(line)) break;
    const write = readLine<CommittedWrite>(line, 'log', i + 1);
    const before = writes.at(-1)?.index ?? 0;
    if (!(write.index > before))
      throw new DamagedState(
        `line ${i + 1} of etcd's log is entry ${write.index}, but it follows entry ${before}`,
      );
    writes.push(write);
  }
  return writes;
}

function isWhole(line: string): boolean {
  try {
    return typeof JSON.parse(line) === 'object';
  } catch {
    return false;
  }
}

/** A transaction's reads change nothing. When the log is read again, they could ask for a revision that is compacted by then. */
function withoutReads(write: Write): Write {
  if (write.call !== 'txn') return write;
  const { compare, success, failure } = write.request;
  const changes = (operations: typeof success) => operations.filter(({ op }) => op !== 'range');
  return { ...write, request: { compare, success: changes(success), failure: changes(failure) } };
}
