import { Readable } from 'node:stream';
import type { LogConnection } from '../../kubernetes/http/pod-connection.ts';
import { LogCursor } from './log-cursor.ts';
import { formatLogTime, type LogLine } from './log-line.ts';
import type { LogWriter } from './log-writer.ts';

/** Which lines of a log, and how they are shown. */
export type LogWish = Pick<
  LogConnection,
  'follow' | 'timestamps' | 'tailLines' | 'since' | 'limitBytes'
>;

/** A container's log as it was printed. It ends at once, or with the container if it is followed. */
export function readLog(log: LogWriter, wish: LogWish): Readable {
  return Readable.from(limited(printed(log, wish), wish.limitBytes), { objectMode: false });
}

async function* printed(log: LogWriter, wish: LogWish): AsyncGenerator<Buffer> {
  const cursor = new LogCursor(log);
  let skip = wish.tailLines === undefined ? 0 : count(new LogCursor(log)) - wish.tailLines;
  for (;;) {
    for (const line of cursor.read())
      if (skip-- <= 0 && line.at >= (wish.since ?? 0)) yield show(line, wish.timestamps);
    if (!wish.follow || log.closed) return;
    await log.grown();
  }
}

function count(cursor: LogCursor): number {
  let lines = 0;
  for (const _ of cursor.read()) lines += 1;
  return lines;
}

function show({ at, text, full }: LogLine, timestamps: boolean): Buffer {
  return Buffer.from(`${timestamps ? `${formatLogTime(at)} ` : ''}${text}${full ? '\n' : ''}`);
}

async function* limited(pieces: AsyncIterable<Buffer>, bytes = Infinity): AsyncGenerator<Buffer> {
  let left = bytes;
  for await (const piece of pieces) {
    yield piece.subarray(0, left);
    left -= piece.length;
    if (left <= 0) return;
  }
}
