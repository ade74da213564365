import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../../commands/class.ts';

const database = join(import.meta.dirname, '../../store/testing/class-of-december.db.gz');
const exercise = 'scheduler/taints-tolerations';
let out: string;

beforeEach(() => {
  vi.stubEnv('TZ', 'UTC');
  out = mkdtempSync(join(tmpdir(), 'history '));
  writeFileSync(join(out, 'class.db'), gunzipSync(readFileSync(database)));
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  rmSync(out, { recursive: true });
});

const run = (...args: string[]) => runCourseInProcess(out, ['class', ...args, '--out', '.']);

it('records the author and time of each change, and merges a reason that was saved while typing', async () => {
  const now = vi.spyOn(Date, 'now');
  const course = await CourseClass.open(out, readCatalog(courseRoot));
  const overrideAs = (author: string, second: number, points: number | null, reason: string) => {
    vi.stubEnv('COURSE_MARKER', author);
    now.mockReturnValue(Date.UTC(2040, 0, 2, 3, 4, second));
    return course.override({ learner: 'dan', exercise, points, reason });
  };
  await overrideAs('Kim', 0, 5, 'Go');
  await overrideAs('Kim', 1, 5, 'Good');
  await overrideAs('Lee', 2, 5, 'Fine');
  await overrideAs('Lee', 3, 7, 'Fine');
  await overrideAs('Kim', 60, null, '');
  const entries = await course.history('DAN');
  await course.close();
  expect(entries.map(({ when, author, text }) => `${when} ${author} ${text}`)).toEqual([
    '2 Jan 2040, 03:04 UTC Kim set the points to 5: Good',
    '2 Jan 2040, 03:04 UTC Lee set the points to 5: Fine',
    '2 Jan 2040, 03:04 UTC Lee set the points from 5 to 7: Fine',
    '2 Jan 2040, 03:05 UTC Kim removed the override of the points (7)',
  ]);
});

it("lists changes made by an older version, which didn't record the author", async () => {
  expect((await run('history')).out).toMatch(
    /^\d+ \w+ \d{4}, .* UTC {2}name not recorded\n.*set the points/,
  );
  expect((await run('history', 'nobody')).err).toContain('no student "nobody"');
});

it("shows an escaped overall comment on the student's page until it's removed", async () => {
  const readPage = () => readFileSync(join(out, 'feedback/ada.html'), 'utf8');
  expect((await run('comment', 'ada', 'Good <b>work')).code).toBe(0);
  expect(readPage()).toContain('Good &lt;b&gt;work');
  for (const rest of [[], [exercise], [exercise, '12']])
    expect(await run('comment', 'ada', ...rest)).toMatchObject({ code: 2 });
  await run('comment', 'ada', 'none');
  expect(readPage()).not.toContain('class="overall"');
});

it("records an exercise's full id when a command uses its short name", async () => {
  await run('override', 'dan', exercise.split('/')[1]!, '5', '--reason', 'Good');
  expect((await run('history', 'dan')).out).toContain(`${exercise}: set the points to 5`);
});
