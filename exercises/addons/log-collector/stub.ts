import { NotImplemented } from 'course/kit';

/** Programs write their normal output to `stdout`, and errors to `stderr`. */
export type StreamName = 'stdout' | 'stderr';

/** A line as the container printed it. */
export interface LogLine {
  /** Exactly as it appears in the file, such as `2026-12-21T09:00:00.5Z`. */
  readonly time: string;
  readonly stream: StreamName;
  readonly text: string;
}

/** A line in the file: either a whole line from the container, or a piece of a long one. */
export interface LogPiece extends LogLine {
  /** False if the stream's next piece continues this line. */
  readonly full: boolean;
}

/** Lines that have started but not yet ended, at most one per stream. */
export type Waiting = { readonly [stream in StreamName]?: LogLine };

/** A file that holds part of a log. */
export interface LogFile {
  /** Stays the same when the file is renamed. A new file gets a new ID. */
  readonly id: string;
  /** In characters. Here, one character is one byte. */
  readonly size: number;
}

/** One container's log. */
export interface ContainerLog {
  /** `/var/log/pods/NAMESPACE_POD_UID/CONTAINER/0.log` */
  readonly path: string;
  /** Oldest first. The container writes to the last one. */
  readonly files: readonly LogFile[];
}

/** Where to read. */
export interface Place {
  /** The file's `id`. */
  readonly file: string;
  /** 0 is the beginning of the file. */
  readonly position: number;
}

/** How far a log has been read: the position just past the last character that you no longer need. */
export interface Checkpoint extends Place {
  readonly waiting: Waiting;
}

/** The collector's dependencies. */
export interface CollectorParts {
  readonly disk: {
    /** Returns the text from this position up to, at most, the file's listed `size`. It may end in the middle of a line. */
    read(file: string, position: number): string;
  };
  readonly store: {
    /** Delivers lines. Returns false if the store can't accept them right now, in which case it keeps none of them. */
    send(path: string, lines: readonly LogLine[]): boolean;
  };
  /** Stored on disk, so they survive a crash. */
  readonly checkpoints: {
    get(path: string): Checkpoint | undefined;
    save(path: string, checkpoint: Checkpoint): void;
  };
}

/** A line with this many characters stops waiting for its end. */
export const longestLine = 100_000;

/** Parses a line from a log file. `line` has no trailing newline. */
export function parseLine(line: string): LogPiece {
  // TODO step 1, Log format (rules 1 to 3).
  throw new NotImplemented('step 1: parseLine');
}

/** Joins pieces into lines. `waiting` holds what's left over from earlier pieces. */
export function joinPieces(
  pieces: readonly LogPiece[],
  waiting: Waiting,
): { lines: LogLine[]; waiting: Waiting } {
  // TODO step 2, Long lines (rules 4 to 6).
  throw new NotImplemented('step 2: joinPieces');
}

/** Where to resume reading a log, or undefined if everything has been read. */
export function nextPlace(
  files: readonly LogFile[],
  checkpoint: Checkpoint | undefined,
): Place | undefined {
  // TODO step 3, Rotation (rules 7 to 9).
  throw new NotImplemented('step 3: nextPlace');
}

/** Ships a node's logs to a store. */
export class LogCollector {
  readonly #parts: CollectorParts;
  /** How many times a file disappeared before you finished reading it, so that lines may be missing. */
  gaps = 0;

  constructor(parts: CollectorParts) {
    this.#parts = parts;
  }

  /** Delivers whatever is new in these logs. It's called repeatedly. */
  collect(logs: readonly ContainerLog[]): void {
    // TODO step 4, Delivery (rules 10 to 14).
    throw new NotImplemented('step 4: collect');
  }
}
