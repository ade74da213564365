import { closeSync, openSync, readSync } from 'node:fs';
import { type LogLine, parseLogLine } from './log-line.ts';
import type { LogWriter } from './log-writer.ts';

/** The log of one container run, which may still be growing. */
export type ReadableLog = Pick<LogWriter, 'fileIndex' | 'getPath' | 'closed' | 'waitForOutput'>;

const chunkBytes = 131_072;

/** Reads a log line by line, across rotations. Each read resumes where the previous one stopped. */
export class LogCursor {
  readonly #log: ReadableLog;
  readonly #chunk = Buffer.alloc(chunkBytes);
  #fileIndex: number;
  #position = 0;

  constructor(log: ReadableLog) {
    this.#log = log;
    this.#fileIndex = Math.max(0, log.fileIndex - 1);
  }

  /** Yields the lines written since the last read. */
  *read(): Generator<LogLine> {
    for (;;) {
      const text = this.#readChunk();
      if (text) yield* text.split('\n').slice(0, -1).map(parseLogLine);
      else if (this.#fileIndex < this.#log.fileIndex) this.#nextFile();
      else return;
    }
  }

  #nextFile(): void {
    this.#fileIndex += 1;
    this.#position = 0;
  }

  /**
   * Returns only complete lines, up to the last newline (byte 10). A line is always much shorter
   * than a chunk.
   */
  #readChunk(): string {
    try {
      const file = openSync(this.#log.getPath(this.#fileIndex)!, 'r');
      const size = readSync(file, this.#chunk, 0, chunkBytes, this.#position);
      closeSync(file);
      const end = this.#chunk.subarray(0, size).lastIndexOf(10) + 1;
      this.#position += end;
      return this.#chunk.toString('utf8', 0, end);
    } catch {
      // The reader fell behind, and this file has been deleted.
      return '';
    }
  }
}
