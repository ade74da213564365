import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../../../test/support/create-temp-dir.ts';
import { writeFiles, writeZip } from '../../../testing/write-archives.ts';
import { readSubmissionsDir } from '../entry.ts';
import { ingestAttempt } from '../ingest-attempt.ts';

let root: string;
beforeEach(() => {
  root = createTempDir('updated archive ');
  writeFiles(root, { 'a.ts': 'old' });
});

const tar = (...args: string[]) => execFileSync('tar', args, { cwd: root });

async function ingest(name: string) {
  const entry = readSubmissionsDir(root).entries.find((one) => one.name === name)!;
  const trees = join(root, 'trees');
  const { tree, remarks } = await ingestAttempt(
    { path: name, parts: [{ entry, file: '' }] },
    trees,
  );
  return { text: readFileSync(join(trees, tree, 'a.ts'), 'utf8'), remarks };
}

it.each(['a.ts', './a.ts'])('keeps the %s that was appended to a tar archive', async (path) => {
  tar('-cf', 'ada.tar', 'a.ts');
  writeFiles(root, { 'a.ts': 'new' });
  tar('-rf', 'ada.tar', path);
  expect(await ingest('ada.tar')).toEqual({ text: 'new', remarks: [] });
  await writeZip(join(root, 'outer.zip'), { 'ada.tar': readFileSync(join(root, 'ada.tar')) });
  expect(await ingest('outer.zip')).toEqual({ text: 'new', remarks: [] });
});

it('keeps the file that was appended to a zip archive', async () => {
  const path = join(root, 'ada.zip');
  await writeZip(path, { 'a.ts': 'old', 'b.ts': 'new' });
  writeFileSync(path, readFileSync(path, 'latin1').replaceAll('b.ts', 'a.ts'), 'latin1');
  expect(await ingest('ada.zip')).toEqual({ text: 'new', remarks: [] });
});

it('keeps a file that tar was given twice', async () => {
  tar('-cf', 'ada.tar', 'a.ts', 'a.ts');
  expect((await ingest('ada.tar')).text).toBe('old');
});
