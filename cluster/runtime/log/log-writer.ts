import { closeSync, existsSync, mkdirSync, openSync, renameSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { StringDecoder } from 'node:string_decoder';
import { clusterNow } from '../../supervisor/steady-clock.ts';
import { appendAtomically } from '../../supervisor/store/append-atomically.ts';
import { formatLogLine, type LogLine } from './log-line.ts';

/** Longer lines are split into partial entries. */
const maxEntryLength = 16_384;
/**
 * Limits a container's output rate. A faster container blocks, as it would with any slow reader.
 */
const maxBytesPerMs = 4_000;

export interface LogWriterOptions {
  /** The size at which a file is rotated. */
  readonly maxFileBytes: () => number;
  /** Called with each file that the writer no longer needs. By default, the file is deleted. */
  readonly discard?: (path: string) => void;
}

/**
 * Writes the output of one container run to a file. Like the kubelet, it rotates a full file by
 * adding a timestamp to its name. Only the last two files are kept.
 */
export class LogWriter {
  readonly path: string;
  readonly #maxFileBytes: () => number;
  readonly #discard: (path: string) => void;
  readonly #waiters = new Set<() => void>();
  #file: number;
  #bytes = 0;
  #fileIndex = 0;
  /** The most recently rotated file. */
  #rotatedPath: string | undefined;
  #closed = false;

  constructor(path: string, { maxFileBytes, discard = deleteFile }: LogWriterOptions) {
    this.path = path;
    this.#maxFileBytes = maxFileBytes;
    this.#discard = discard;
    mkdirSync(dirname(path), { recursive: true });
    // Left by a run with the same restart count, from before the machine restarted.
    if (existsSync(path)) discard(renameWithTimestamp(path));
    this.#file = openSync(path, 'a');
  }

  /** The index of the current file, which increases with each rotation. */
  get fileIndex(): number {
    return this.#fileIndex;
  }

  /** Returns the path of the file with this index, or undefined if it was discarded. */
  getPath(fileIndex: number): string | undefined {
    if (fileIndex === this.#fileIndex) return this.path;
    return fileIndex === this.#fileIndex - 1 ? this.#rotatedPath : undefined;
  }

  get closed(): boolean {
    return this.#closed;
  }

  /** Resolves when more output has been written or the log is closed. */
  waitForOutput(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#closed) resolve();
      else this.#waiters.add(resolve);
    });
  }

  /** Copies a stream into the log, and resolves when the stream ends. */
  async capture(stream: Readable, name: LogLine['stream']): Promise<void> {
    const decoder = new StringDecoder('utf8');
    let rest = '';
    stream.on('data', (chunk: Buffer) => {
      const lines = (rest + decoder.write(chunk)).split('\n');
      rest = lines.pop()!;
      this.#write(lines.flatMap((line) => splitLongLine(line)).map((line) => ({ ...line, name })));
      if (rest.length > maxEntryLength) {
        this.#write([{ text: rest, full: false, name }]);
        rest = '';
      }
      stream.pause();
      setTimeout(() => stream.resume(), chunk.length / maxBytesPerMs);
    });
    // The stream of a quick command may have ended already.
    await finished(stream, { writable: false }).catch(() => {});
    if (rest) this.#write([{ text: rest, full: false, name }]);
    stream.destroy();
  }

  /** Closes the log and discards its files. */
  remove(): void {
    this.close();
    if (this.#rotatedPath) this.#discard(this.#rotatedPath);
    this.#discard(this.path);
  }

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
      this.#bytes += appendAtomically(this.#file, text.join(''));
      if (this.#bytes > this.#maxFileBytes()) this.#rotate();
    } catch {
      // The disk is full. As on a real node, these lines are lost and the cluster keeps running.
    }
    this.#wake();
  }

  #rotate(): void {
    const full = this.#file;
    const name = renameWithTimestamp(this.path);
    this.#file = openSync(this.path, 'a');
    closeSync(full);
    if (this.#rotatedPath) this.#discard(this.#rotatedPath);
    this.#rotatedPath = name;
    this.#fileIndex += 1;
    this.#bytes = 0;
  }

  #wake(): void {
    for (const resolve of this.#waiters) resolve();
    this.#waiters.clear();
  }
}

function deleteFile(path: string): void {
  rmSync(path, { force: true });
}

/**
 * Renames `0.log` to a name like `0.log.20261221-090000-000`. The kubelet omits the milliseconds
 * because it only checks every 10 s.
 */
function renameWithTimestamp(path: string): string {
  for (let at = Date.now(); ; at += 1) {
    const [day, time, ms] = new Date(at).toISOString().replace(/[-:Z]/g, '').split(/[T.]/);
    const next = `${path}.${day}-${time}-${ms}`;
    if (existsSync(next)) continue;
    renameSync(path, next);
    return next;
  }
}

function splitLongLine(line: string): { text: string; full: boolean }[] {
  const pieces = [];
  for (let from = 0; from === 0 || from < line.length; from += maxEntryLength)
    pieces.push({
      text: line.slice(from, from + maxEntryLength),
      full: from + maxEntryLength >= line.length,
    });
  return pieces;
}
