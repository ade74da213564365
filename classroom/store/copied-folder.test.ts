import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { type FileStore, getClassDbPath, openFileCopy, openFileStore } from './file-store.ts';
import { StoreFile } from './store-file.ts';

afterEach(() => vi.restoreAllMocks());

const mark = ({ data }: FileStore, points: number) =>
  data.adjustments.append('overrides', {
    learner: 'ada',
    exercise: 'etcd/watch',
    points,
    reason: '',
  });

async function readMarks(store: FileStore): Promise<unknown[]> {
  const overrides = await store.data.adjustments.list('overrides').finally(store.close);
  return overrides.map(({ points }) => points);
}

/** Opens a store as earlier releases did. */
async function openWithLog(out: string): Promise<FileStore> {
  const store = openFileStore(out);
  await store.tables.all('pragma journal_mode = wal');
  return store;
}

const writeLogToFile = ({ tables }: FileStore) => tables.all('pragma wal_checkpoint(truncate)');

it('keeps a class in a single file between writes, even while it is open', async () => {
  const out = createTempDir('week ');
  const copy = createTempDir('week ');
  const store = openFileStore(out);
  for (const [index, points] of [3, 7].entries()) {
    await mark(store, points);
    cpSync(getClassDbPath(out), getClassDbPath(copy));
    expect(await readMarks(openFileCopy(copy))).toEqual([3, 7].slice(0, index + 1));
  }
  await store.close();
});

describe.each([
  ['read', openFileCopy],
  ['changed', openFileStore],
])('when a copy that was made during a write is %s', (_, open) => {
  /** The copy is also what a killed process would leave behind. */
  async function copyDuringWrite() {
    const out = createTempDir('week ');
    const copy = createTempDir('week ');
    const store = openFileStore(out);
    await mark(store, 3);
    // With a tiny cache, SQLite changes the file before the commit.
    await store.tables.run('pragma cache_size = 1');
    await store.tables.transaction(async (tables) => {
      await tables.run('update overrides set points = 5');
      await tables.run("insert into facts values ('padding', ?)", 'x'.repeat(200_000));
      cpSync(out, copy, { recursive: true });
    });
    await store.close();
    return { out, copy };
  }

  it('undoes the unfinished write, and keeps an empty journal', async () => {
    const { copy } = await copyDuringWrite();
    expect(await readMarks(open(copy))).toEqual([3]);
    expect(readFileSync(`${getClassDbPath(copy)}-journal`)).toHaveLength(0);
  });

  it('has the marks of a later copy to the same place', async () => {
    const { out, copy } = await copyDuringWrite();
    await open(out).close();
    cpSync(out, copy, { recursive: true });
    expect(await readMarks(open(copy))).toEqual([5]);
  });
});

describe.each([
  ['read', openFileCopy],
  ['changed', openFileStore],
])("when a copy that has an earlier release's log is %s", (_, open) => {
  async function copyWhileOpen() {
    const out = createTempDir('week ');
    const copy = createTempDir('week ');
    const store = await openWithLog(out);
    await mark(store, 3);
    cpSync(out, copy, { recursive: true });
    await mark(store, 7);
    const copyFileAgain = () => cpSync(getClassDbPath(out), getClassDbPath(copy));
    return { store, copy, copyFileAgain };
  }

  it('has the marks in that log', async () => {
    const { store, copy } = await copyWhileOpen();
    await store.close();
    expect(await readMarks(open(copy))).toEqual([3]);
  });

  it("keeps the log if there's no space to check it", async () => {
    const { store, copy } = await copyWhileOpen();
    await store.close();
    const error = Object.assign(new Error('full'), { code: 'SQLITE_FULL' });
    vi.spyOn(StoreFile.prototype, 'migrate')
      .mockImplementationOnce(() => {})
      .mockImplementationOnce(() => {
        throw error;
      });
    expect(() => open(copy)).toThrow(error);
    expect(await readMarks(open(copy))).toEqual([3]);
  });

  it('ignores the log if that release has since written a newer file', async () => {
    const { store, copy, copyFileAgain } = await copyWhileOpen();
    await writeLogToFile(store).finally(store.close);
    copyFileAgain();
    expect(await readMarks(open(copy))).toEqual([3, 7]);
  });

  it('ignores the log if the newer file uses none', async () => {
    const { store, copy, copyFileAgain } = await copyWhileOpen();
    await store.tables.all('pragma journal_mode = delete').finally(store.close);
    copyFileAgain();
    expect(await readMarks(open(copy))).toEqual([3, 7]);
  });
});

it('opens a class that an earlier release still has open', async () => {
  const out = createTempDir('week ');
  const earlier = await openWithLog(out);
  await mark(earlier, 3);
  const store = openFileStore(out);
  await mark(store, 7).finally(store.close);
  expect(await readMarks(earlier)).toEqual([3, 7]);
});

it.each([
  ['cut short', (bytes: Buffer) => bytes.subarray(0, bytes.length / 2)],
  ['not a database', () => 'x'.repeat(5000)],
])('explains a file that is %s', async (_, damage) => {
  const out = createTempDir('week ');
  await openFileStore(out).close();
  writeFileSync(getClassDbPath(out), damage(readFileSync(getClassDbPath(out))));
  for (const open of [openFileCopy, openFileStore])
    expect(() => open(out)).toThrow(`${getClassDbPath(out)} is damaged`);
});
