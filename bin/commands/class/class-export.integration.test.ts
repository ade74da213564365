import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';

let folder: string;
const run = (args: string) => runCourseInProcess(folder, `class ${args} --out out`.split(' '));
const writeAssignment = (points: number) =>
  writeFiles(folder, { 'week.json': JSON.stringify({ exercises: { 'start/warm-up': points } }) });

beforeEach(async () => {
  folder = createTempDir('export ');
  writeAssignment(10);
  writeFiles(folder, { 'in/ada/start/warm-up.ts': 'export const a = 1;' });
  expect(await run('grade in --assignment week.json --sandbox auto')).toMatchObject({ code: 0 });
});

it('replaces the old feedback that a killed command left behind', async () => {
  const read = (file: string) => readFileSync(join(folder, 'out', file), 'utf8');
  const pages = ['.revision', 'feedback/ada.md'].map((file) => [`out/${file}`, read(file)]);
  await run('override ada start/warm-up 7 --reason close');
  const updated = read('feedback/ada.md');
  writeFiles(folder, Object.fromEntries(pages));
  expect(read('feedback/ada.md')).not.toBe(updated);
  expect(await run('export --format csv')).toMatchObject({ code: 0, err: '' });
  expect(read('feedback/ada.md')).toBe(updated);
});

it('exports grades that are out of date, but exits with 1', async () => {
  writeAssignment(20);
  expect(await run('export --format csv')).toMatchObject({
    code: 1,
    out: expect.stringContaining('ada'),
    err: expect.stringContaining('week.json'),
  });
});
