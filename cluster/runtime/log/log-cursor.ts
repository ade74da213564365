import { closeSync, openSync, readSync } from 'node:fs';
import { type LogLine, parseLogLine } from './log-line.ts';
import type { LogWriter } from './log-writer.ts';

const chunkBytes = 131_072;

/** Reads a log line by line, up to where it is written, and on from there when there is more. */
export class LogCursor {
  readonly #log: LogWriter;
  readonly #chunk = Buffer.alloc(chunkBytes);
  #part: number;
  #position = 0;

  constructor(log: LogWriter) {
    this.#log = log;
    this.#part = Math.max(0, log.part - 1);
  }

  /** The lines that are there now and have not been read. */
  *read(): Generator<LogLine> {
    for (;;) {
      const text = this.#readChunk();
      if (text) yield* text.split('\n').slice(0, -1).map(parseLogLine);
      else if (this.#part < this.#log.part) this.#turnOver();
      else return;
    }
  }

  #turnOver(): void {
    this.#part += 1;
    this.#position = 0;
  }

  /** Whole lines only; a line is much shorter than a chunk. */
  #readChunk(): string {
    try {
      const file = openSync(this.#log.pathOf(this.#part)!, 'r');
      const size = readSync(file, this.#chunk, 0, chunkBytes, this.#position);
      closeSync(file);
      const end = this.#chunk.subarray(0, size).lastIndexOf(10) + 1;
      this.#position += end;
      return this.#chunk.toString('utf8', 0, end);
    } catch {
      // A slow reader: this part has been removed.
      return '';
    }
  }
}
