import { closeSync, existsSync, mkdirSync, openSync, renameSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { StringDecoder } from 'node:string_decoder';
import { clusterNow } from '../../supervisor/steady-clock.ts';
import { appendWhole } from '../../supervisor/store/append-whole.ts';
import { formatLogLine, type LogLine } from './log-line.ts';

/** A line that is longer is written in pieces. */
const longestPiece = 16_384;
/** So much can a container print in a second; then it has to wait, as for any slow reader. */
const bytesPerMs = 4_000;

/** What a log needs to know. */
export interface LogWriterOptions {
  /** How large a file can become. */
  readonly partBytes: () => number;
  /** A file that nobody here needs any more; by default it is deleted. */
  readonly discard?: (path: string) => void;
}

/**
 * Writes what one run of a container prints into a file. When it is large, it gets a name with the time, as a kubelet does it,
 * and a new file takes its place. The last two stay.
 */
export class LogWriter {
  readonly path: string;
  readonly #partBytes: () => number;
  readonly #discard: (path: string) => void;
  readonly #waiting = new Set<() => void>();
  #file: number;
  #bytes = 0;
  #part = 0;
  /** The file before the present one. */
  #before: string | undefined;
  #closed = false;

  constructor(path: string, { partBytes, discard = deleteFile }: LogWriterOptions) {
    this.path = path;
    this.#partBytes = partBytes;
    this.#discard = discard;
    mkdirSync(dirname(path), { recursive: true });
    // A run with the same number, from before the machine was started again.
    if (existsSync(path)) discard(rename(path));
    this.#file = openSync(path, 'a');
  }

  /** The number of the file that is written at present. */
  get part(): number {
    return this.#part;
  }

  /** Where a part lies; undefined if it is gone. */
  pathOf(part: number): string | undefined {
    if (part === this.#part) return this.path;
    return part === this.#part - 1 ? this.#before : undefined;
  }

  /** True when nothing more comes. */
  get closed(): boolean {
    return this.#closed;
  }

  /** Resolves when there is more to read, or nothing more comes. */
  grown(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#closed) resolve();
      else this.#waiting.add(resolve);
    });
  }

  /** Writes all that a stream brings; resolves at its end. */
  async take(stream: Readable, name: LogLine['stream']): Promise<void> {
    const decoder = new StringDecoder('utf8');
    let rest = '';
    stream.on('data', (chunk: Buffer) => {
      const lines = (rest + decoder.write(chunk)).split('\n');
      rest = lines.pop()!;
      this.#write(lines.flatMap((line) => inPieces(line)).map((line) => ({ ...line, name })));
      if (rest.length > longestPiece) {
        this.#write([{ text: rest, full: false, name }]);
        rest = '';
      }
      stream.pause();
      setTimeout(() => stream.resume(), chunk.length / bytesPerMs);
    });
    // It may have ended before this: a quick command has.
    await finished(stream, { writable: false }).catch(() => {});
    if (rest) this.#write([{ text: rest, full: false, name }]);
    stream.destroy();
  }

  /** Gives up its files. */
  remove(): void {
    this.close();
    if (this.#before) this.#discard(this.#before);
    this.#discard(this.path);
  }

  /** Nothing more comes. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    closeSync(this.#file);
    this.#wake();
  }

  #write(lines: readonly { text: string; full: boolean; name: LogLine['stream'] }[]): void {
    if (this.#closed || lines.length === 0) return;
    const at = clusterNow();
    const text = lines.map(({ name, ...line }) => formatLogLine({ ...line, at, stream: name }));
    try {
      this.#bytes += appendWhole(this.#file, text.join(''));
      if (this.#bytes > this.#partBytes()) this.#turnOver();
    } catch {
      // The disk is full. These lines are lost, as on a real node, and the cluster goes on.
    }
    this.#wake();
  }

  #turnOver(): void {
    const [full, name] = [this.#file, rename(this.path)];
    this.#file = openSync(this.path, 'a');
    closeSync(full);
    if (this.#before) this.#discard(this.#before);
    this.#before = name;
    this.#part += 1;
    this.#bytes = 0;
  }

  #wake(): void {
    for (const resolve of this.#waiting) resolve();
    this.#waiting.clear();
  }
}

function deleteFile(path: string): void {
  rmSync(path, { force: true });
}

/** `0.log` becomes `0.log.20261221-090000-000`. A kubelet writes no milliseconds, because it looks only every 10 s. */
function rename(path: string): string {
  for (let at = Date.now(); ; at += 1) {
    const [day, time, ms] = new Date(at).toISOString().replace(/[-:Z]/g, '').split(/[T.]/);
    const next = `${path}.${day}-${time}-${ms}`;
    if (existsSync(next)) continue;
    renameSync(path, next);
    return next;
  }
}

function inPieces(line: string): { text: string; full: boolean }[] {
  const pieces = [];
  for (let from = 0; from === 0 || from < line.length; from += longestPiece)
    pieces.push({
      text: line.slice(from, from + longestPiece),
      full: from + longestPiece >= line.length,
    });
  return pieces;
}
