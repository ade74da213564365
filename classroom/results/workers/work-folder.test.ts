import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createWorkFolder } from './work-folder.ts';

it("removes a dead worker's folder and keeps those of other machines", () => {
  const parent = mkdtempSync(join(tmpdir(), 'workers-'));
  const folderOf = (owner: string) => join(parent, `course-work-${encodeURIComponent(owner)}`);
  const dead = folderOf(`${hostname()} 999999999 1`);
  const elsewhere = folderOf('other 1 1');
  for (const folder of [dead, elsewhere]) mkdirSync(folder);
  const own = createWorkFolder(parent);
  expect([dead, elsewhere, own].map(existsSync)).toEqual([false, true, true]);
  rmSync(parent, { recursive: true });
});
