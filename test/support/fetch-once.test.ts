import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { fetchOnce } from './fetch-once.ts';

let root: string;
let folder: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'fetch-once-'));
  folder = join(root, 'clients');
});
afterEach(() => rmSync(root, { recursive: true }));

it('concurrent callers fetch once and never see a partial directory', async () => {
  let fetched = 0;
  const fill = async (tempDir: string) => {
    fetched += 1;
    writeFileSync(join(tempDir, 'first'), '');
    await pause(300);
    expect(existsSync(folder)).toBe(false);
    writeFileSync(join(tempDir, 'second'), '');
  };
  await Promise.all([fetchOnce(folder, fill), fetchOnce(folder, fill)]);
  expect(fetched).toBe(1);
  expect([readdirSync(root), readdirSync(folder)]).toEqual([['clients'], ['first', 'second']]);
});

it("an interrupted fetch doesn't affect the next one", async () => {
  const failMidway = async (tempDir: string) => {
    writeFileSync(join(tempDir, 'half'), '');
    throw new Error('no network');
  };
  await expect(fetchOnce(folder, failMidway)).rejects.toThrow('no network');
  expect(existsSync(folder)).toBe(false);
  await fetchOnce(folder, async (tempDir) => writeFileSync(join(tempDir, 'whole'), ''));
  expect(readdirSync(folder)).toEqual(['whole']);
});
