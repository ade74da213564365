// stored-data.tar.gz holds files exactly as earlier releases wrote them, in directories named after
// each release's commit. The tests say what was done to produce them. Add to it, but never
// regenerate it. Its keys and tokens belong to clusters that only ever ran for this purpose.
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { unpack } from '../../../classroom/results/setup/unpack.ts';

/** Unpacks the archive for the current test file. */
export function unpackStoredData() {
  const root = mkdtempSync(join(tmpdir(), 'stored data '));
  const locate = (path: string): string => join(root, 'data', path);
  beforeAll(async () => {
    await unpack(join(import.meta.dirname, 'stored-data.tar.gz'), locate(''));
  });
  afterAll(() => rmSync(root, { recursive: true }));
  return {
    locate,
    has: (path: string): boolean => existsSync(locate(path)),
    copy: (path: string, to: string): void =>
      cpSync(locate(path), to, { recursive: true, preserveTimestamps: true }),
  };
}
