import { Readable } from 'node:stream';
import type { LogConnection } from '../../kubernetes/http/pod-connection.ts';
import { LogCursor, type ReadableLog } from './log-cursor.ts';
import { formatLogTime, type LogLine } from './log-line.ts';

/** Selects which log lines to return and how to format them. */
export type ReadLogOptions = Pick<
  LogConnection,
  'follow' | 'timestamps' | 'tailLines' | 'since' | 'limitBytes'
>;

/** Streams a container's output. With `follow`, the stream stays open until the container exits. */
export function readLog(log: ReadableLog, options: ReadLogOptions): Readable {
  return Readable.from(limitBytes(readLines(log, options), options.limitBytes), {
    objectMode: false,
  });
}

async function* readLines(log: ReadableLog, options: ReadLogOptions): AsyncGenerator<Buffer> {
  const cursor = new LogCursor(log);
  let skip =
    options.tailLines === undefined ? 0 : countLines(new LogCursor(log)) - options.tailLines;
  for (;;) {
    for (const line of cursor.read()) {
      if (skip-- <= 0 && line.at >= (options.since ?? 0))
        yield formatLine(line, options.timestamps);
    }
    if (!options.follow || log.closed) return;
    await log.waitForOutput();
  }
}

function countLines(cursor: LogCursor): number {
  let lines = 0;
  for (const _ of cursor.read()) lines += 1;
  return lines;
}

function formatLine({ at, text, full }: LogLine, timestamps: boolean): Buffer {
  return Buffer.from(`${timestamps ? `${formatLogTime(at)} ` : ''}${text}${full ? '\n' : ''}`);
}

async function* limitBytes(
  chunks: AsyncIterable<Buffer>,
  bytes = Infinity,
): AsyncGenerator<Buffer> {
  let remaining = bytes;
  for await (const chunk of chunks) {
    yield chunk.subarray(0, remaining);
    remaining -= chunk.length;
    if (remaining <= 0) return;
  }
}
