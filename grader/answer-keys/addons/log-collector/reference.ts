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

/** Time, stream, tag and text. The `s` flag lets the text contain `\r`. */
const lineForm = /^(\S+) (stdout|stderr) ([FP])(?::\S*)? (.*)$/s;

/** Parses a line from a log file. `line` has no trailing newline. */
export function parseLine(line: string): LogPiece {
  const [, time, stream, tag, text] = lineForm.exec(line) ?? [];
  // Never discard text. Whoever reads it will know better than we do what it means.
  if (time === undefined) return { time: '', stream: 'stdout', full: true, text: line };
  return { time, stream: stream as StreamName, full: tag === 'F', text: text! };
}

/** Joins pieces into lines. `waiting` holds what's left over from earlier pieces. */
export function joinPieces(
  pieces: readonly LogPiece[],
  waiting: Waiting,
): { lines: LogLine[]; waiting: Waiting } {
  const next: { [stream in StreamName]?: LogLine } = { ...waiting };
  const lines: LogLine[] = [];
  for (const { full, ...piece } of pieces) {
    const start = next[piece.stream];
    const line = start ? { ...start, text: start.text + piece.text } : piece;
    delete next[piece.stream];
    if (full || line.text.length >= longestLine) lines.push(line);
    else next[piece.stream] = line;
  }
  return { lines, waiting: next };
}

/** Where to resume reading a log, or undefined if everything has been read. */
export function nextPlace(
  files: readonly LogFile[],
  checkpoint: Checkpoint | undefined,
): Place | undefined {
  const known = files.findIndex(({ id }) => id === checkpoint?.file);
  for (const { id, size } of files.slice(Math.max(known, 0))) {
    const read = id === checkpoint?.file ? checkpoint.position : 0;
    const position = size < read ? 0 : read;
    if (position < size) return { file: id, position };
  }
  return undefined;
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
    for (const log of logs) if (!this.#collectLog(log)) return;
  }

  /** Returns false if the store rejects the lines. */
  #collectLog({ path, files }: ContainerLog): boolean {
    const { disk, store, checkpoints } = this.#parts;
    for (;;) {
      const before = checkpoints.get(path);
      const place = nextPlace(files, before);
      const text = place ? disk.read(place.file, place.position) : '';
      const length = text.lastIndexOf('\n') + 1;
      if (!place || length === 0) return true;
      const pieces = text
        .slice(0, length - 1)
        .split('\n')
        .map(parseLine);
      const { lines, waiting } = joinPieces(pieces, before?.waiting ?? {});
      if (lines.length > 0 && !store.send(path, lines)) return false;
      // A crash here redelivers these lines. In the opposite order, it would lose them.
      checkpoints.save(path, { file: place.file, position: place.position + length, waiting });
      if (before && !files.some(({ id }) => id === before.file)) this.gaps += 1;
    }
  }
}
