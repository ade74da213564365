import { beforeEach, expect, it } from 'vitest';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';

const grade = 'grade in --assignment week.json --sandbox auto --out week';
const goals = ['bakery'];
const rejection = { code: 2, err: expect.stringContaining('add "exercises": []') };

let folder: string;
function run(command: string, assignment: object) {
  writeFiles(folder, { 'week.json': JSON.stringify({ title: 'Week 1', ...assignment }) });
  return runCourseInProcess(folder, ['class', ...command.split(' ')]);
}

beforeEach(() => {
  folder = createTempDir('goals ');
  writeFiles(folder, { 'in/ada/start/warm-up.ts': 'export const a = 1;' });
});

it.each([{ goals }, { lessons: ['etcd/watch'] }])(
  'asks for the exercises instead of grading all of them for %j',
  async (assignment) => {
    expect(await run('assignment week.json', assignment)).toMatchObject(rejection);
    expect(await run(grade, assignment)).toMatchObject(rejection);
  },
);

it('keeps grading the whole course in a week that was graded on it', async () => {
  await run(grade, {});
  const before = await run('export --out week --format csv', {});
  expect(before.out).toContain('etcd/watch');
  expect(await run(grade, { goals })).toMatchObject({ code: 0 });
  expect(await run('export --out week --format csv', { goals })).toEqual(before);
  expect(await run(grade, { title: 'Week 2', goals })).toMatchObject(rejection);
  expect(await run(grade, { goals, exercises: [] })).toMatchObject({
    code: 2,
    err: expect.stringContaining('--replace'),
  });
});
