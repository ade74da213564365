import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';

it('replaces the old feedback that a killed command left behind', async () => {
  const folder = createTempDir('export ');
  const run = (args: string) => runCourseInProcess(folder, `class ${args} --out out`.split(' '));
  writeFiles(folder, {
    'week.json': JSON.stringify({ exercises: { 'start/warm-up': 10 } }),
    'in/ada/start/warm-up.ts': 'export const a = 1;',
  });
  await run('grade in --assignment week.json --sandbox auto');
  const read = (file: string) => readFileSync(join(folder, 'out', file), 'utf8');
  const pages = ['.revision', 'feedback/ada.md'].map((file) => [`out/${file}`, read(file)]);
  await run('override ada start/warm-up 7 --reason close');
  const updated = read('feedback/ada.md');
  writeFiles(folder, Object.fromEntries(pages));
  expect(read('feedback/ada.md')).not.toBe(updated);
  expect((await run('export --format csv')).err).toBe('');
  expect(read('feedback/ada.md')).toBe(updated);
});
