import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { makeWorkFolder } from './work-folder.ts';

it('submissions that a killed worker has left are removed, and those of others stay', () => {
  const parent = mkdtempSync(join(tmpdir(), 'workers-'));
  const folderOf = (owner: string) => join(parent, `course-work-${encodeURIComponent(owner)}`);
  const [dead, elsewhere] = [folderOf(`${hostname()} 999999999 1`), folderOf('other 1 1')];
  for (const folder of [dead, elsewhere]) mkdirSync(folder);
  const own = makeWorkFolder(parent);
  expect([dead, elsewhere, own].map(existsSync)).toEqual([false, true, true]);
  rmSync(parent, { recursive: true });
});
