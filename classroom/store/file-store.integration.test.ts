import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { requireLocks } from '../../platform/index.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { openFileCopy, openFileStore } from './file-store.ts';
import { type StoreFixture, testClassStore } from './testing/store-tests.ts';

async function createTestClass(): Promise<StoreFixture> {
  const out = mkdtempSync(join(tmpdir(), 'class-store-'));
  let now = 1000;
  return {
    open: async () => openFileStore(out, () => now),
    openCopy: async () => openFileCopy(out, () => now),
    async advanceTime(ms) {
      now += ms;
    },
    async destroy() {
      rmSync(out, { recursive: true });
    },
  };
}

describe('file store', () => {
  testClassStore(createTestClass);

  it('can remove 130,000 work rows at once', async () => {
    const out = mkdtempSync(join(tmpdir(), 'class-store-'));
    const { data, close } = openFileStore(out);
    const works = Array.from({ length: 130_000 }, (_, index) => {
      return { learner: `${index}`, exercise: 'e', job: null, missing: 'not-submitted' } as const;
    });
    await data.enroll([], works);
    await data.enroll([], []);
    expect(await data.works()).toEqual([]);
    await close();
    rmSync(out, { recursive: true });
  });

  it('reports a full disk after SQLite has rolled back by itself', async () => {
    const { tables, close } = openFileStore(createTempDir('week '));
    await tables.all('pragma max_page_count = 1');
    const write = tables.transaction((database) =>
      database.run("insert into facts values ('padding', ?)", 'x'.repeat(200_000)),
    );
    await expect(write.finally(close)).rejects.toMatchObject({ code: 'SQLITE_FULL' });
  });

  it("doesn't mistake another command's lock for a disk without locks", async () => {
    const out = createTempDir('week ');
    const { tables, close } = openFileStore(out);
    const files = readdirSync(out);
    await tables.run('begin exclusive');
    expect(() => requireLocks(join(out, 'class.db'))).not.toThrow();
    expect(readdirSync(out)).toEqual(files);
    await close();
  });

  it("names a file that it can't open", () => {
    const out = createTempDir('week ');
    const path = join(out, 'class.db');
    mkdirSync(path);
    expect(() => openFileStore(out)).toThrow(
      expect.objectContaining({ code: 'SQLITE_CANTOPEN', path }),
    );
  });

  it('leaves no files behind after a preview copy is closed', async () => {
    const out = mkdtempSync(join(tmpdir(), 'class-copy-'));
    await openFileStore(out).close();
    await openFileCopy(out).close();
    expect(readdirSync(out).filter((name) => name.startsWith('preview'))).toEqual([]);
    rmSync(out, { recursive: true });
  });
});
