import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { expect, it, vi } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { appendAtomically } from '../../supervisor/store/append-atomically.ts';
import { LogWriter } from './log-writer.ts';

vi.mock('../../supervisor/store/append-atomically.ts', async (load) => {
  const real = await load<typeof import('../../supervisor/store/append-atomically.ts')>();
  return { appendAtomically: vi.fn(real.appendAtomically) };
});

it('drops lines while the disk is full, then resumes writing', async () => {
  const folder = createTempDir('log-writer-');
  const log = new LogWriter(join(folder, '0.log'), { maxFileBytes: () => 1000 });
  vi.mocked(appendAtomically).mockImplementationOnce(() => {
    throw new Error('ENOSPC');
  });
  for (const line of ['one\n', 'two\n']) {
    const output = new PassThrough();
    output.end(line);
    await log.capture(output, 'stdout');
  }
  expect(readFileSync(log.path, 'utf8')).toMatch(/^\S+ stdout F two\n$/);
  log.close();
});
