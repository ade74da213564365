import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import iconv from 'iconv-lite';
import { expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { unpack } from '../../results/setup/unpack.ts';
import { reuseGradings } from '../../testing/reuse-gradings.ts';

reuseGradings();

// 0.13.0 graded each of these weeks without asking about its encoding, and exported grades.json. The
// Western one's assignment isn't UTF-8 either, and the one in GBK holds a grade for a remark.
const archive = join(import.meta.dirname, '../testing/released-encodings.tar.gz');

async function restoreWeek(name: string): Promise<string> {
  const root = join(createTempDir('released encodings '), 'weeks');
  await unpack(archive, root);
  return join(root, name);
}

function listGrades(json: string) {
  return JSON.parse(json).learners.map(({ id, name, total }: Record<string, unknown>) => {
    return { id, name, total };
  });
}

it.each([
  ['western', 0],
  ['gbk', 1],
  ['gbk-like-utf8', 0],
])('keeps the names, grades and holds of the %s week from 0.13.0', async (name, code) => {
  const dir = await restoreWeek(name);
  const run = (command: string) =>
    runCourseInProcess(dir, ['class', ...command.split(' '), '--out', 'week']);
  const exportGrades = async () => listGrades((await run('export --format json')).out);
  const released = listGrades(readFileSync(join(dir, 'grades.json'), 'utf8'));
  expect(await exportGrades()).toEqual(released);
  expect(await run('grade --sandbox auto')).toMatchObject({ code, err: '' });
  expect(await exportGrades()).toEqual(released);
});

it('fills in the row of a student whose name in GBK is also valid UTF-8', async () => {
  const dir = await restoreWeek('gbk-like-utf8');
  const formatTable = (points: string) =>
    iconv.encode(`id,name,Week 1\n1002,谢伟,${points}\n`, 'gbk');
  writeFileSync(join(dir, 'book.csv'), formatTable(''));
  await runCourseInProcess(
    dir,
    'class export --into book.csv --to filled.csv --out week'.split(' '),
  );
  expect(readFileSync(join(dir, 'filled.csv'))).toEqual(formatTable('10'));
});
