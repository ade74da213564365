import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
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

  it('leaves no files behind after a preview copy is closed', async () => {
    const out = mkdtempSync(join(tmpdir(), 'class-copy-'));
    await openFileStore(out).close();
    await openFileCopy(out).close();
    expect(readdirSync(out).filter((name) => name.startsWith('preview'))).toEqual([]);
    rmSync(out, { recursive: true });
  });
});
