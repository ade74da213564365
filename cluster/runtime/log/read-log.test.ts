import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { LogWriter } from './log-writer.ts';
import { type ReadLogOptions, readLog } from './read-log.ts';

let folder: string;
let log: LogWriter;
beforeEach(() => {
  folder = createTempDir('log-');
  log = new LogWriter(join(folder, '0.log'), { maxFileBytes: () => 100_000 });
});
afterEach(() => log.close());

/** Writes to the log as a container's stdout would. */
async function print(...chunks: string[]): Promise<void> {
  const output = new PassThrough();
  const written = log.capture(output, 'stdout');
  for (const chunk of chunks) output.write(chunk);
  output.end();
  await written;
}

const read = (options: Partial<ReadLogOptions> = {}) =>
  text(readLog(log, { follow: false, timestamps: false, ...options }));

it('returns the output unchanged, even without a trailing newline', async () => {
  await print('one\ntw', 'o\n\nthr', 'ee');
  expect(await read()).toBe('one\ntwo\n\nthree');
});

it('supports tailLines, limitBytes and timestamps', async () => {
  await print('one\ntwo\nthree\n');
  expect(await read({ tailLines: 2 })).toBe('two\nthree\n');
  expect(await read({ tailLines: 0 })).toBe('');
  expect(await read({ limitBytes: 5 })).toBe('one\nt');
  expect(await read({ timestamps: true, tailLines: 1 })).toMatch(
    /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}Z three\n$/,
  );
});

it('returns only the lines written after `since`', async () => {
  await print('old\n');
  await wait(5);
  const since = Date.now();
  await print('new\n');
  expect(await read({ since })).toBe('new\n');
});

it('follows new output until the container exits', async () => {
  await print('one\n');
  const followed = read({ follow: true });
  await wait(20);
  await print('two\n');
  await wait(20);
  await print('three\n');
  log.close();
  expect(await followed).toBe('one\ntwo\nthree\n');
});

it('keeps at most two files for a noisy container and reassembles long lines', async () => {
  await print(...Array.from({ length: 60 }, (_, n) => `${n}${'é'.repeat(20_000)}\n`));
  expect(readdirSync(folder)).toHaveLength(2);
  const lines = (await read()).split('\n');
  expect(lines.at(-2)).toBe(`59${'é'.repeat(20_000)}`);
  expect(lines.length).toBeLessThan(12);
});
