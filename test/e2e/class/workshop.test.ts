// Follows the workshop recipe in docs/term.md, taking its commands from the page.
import { copyFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { readCsvRecords } from '../../../classroom/testing/independent-readers.ts';
import { courseRoot } from '../../../grader/course-root.ts';

const manual = readFileSync(join(courseRoot, 'docs/term.md'), 'utf8');
const recipe = manual.split('### A two-day workshop\n')[1]!.split('\n### ')[0]!;
const [plan, grade] = Array.from(recipe.matchAll(/^npx course (.*)/gm), ([, command]) => command!);
const dir = mkdtempSync(join(tmpdir(), 'workshop-'));
afterAll(() => {
  vi.useRealTimers();
  rmSync(dir, { recursive: true, force: true });
});

async function run(command: string): Promise<string> {
  const { code, out, err } = await runCourseInProcess(dir, command.split(' '));
  expect(code, `${command}\n${out}${err}`).toBe(0);
  return out;
}

async function readNextItem(): Promise<string> {
  return JSON.parse(await run('list --json --workspace ada')).next;
}

it('takes a participant through both days, and grades the first without a roster', async () => {
  vi.useFakeTimers({ toFake: ['Date'], shouldAdvanceTime: true, now: new Date(2027, 2, 6, 9) });
  await run(plan!);
  await run('init ada');
  cpSync(join(dir, 'workshop'), join(dir, 'ada'), { recursive: true });
  expect(await readNextItem()).toBe('start/warm-up');
  const solution = join(courseRoot, 'grader/answer-keys/start/warm-up/reference.ts');
  copyFileSync(solution, join(dir, 'ada/start/warm-up.ts'));
  mkdirSync(join(dir, 'handed-in'));
  await run('hand-in --workspace ada --from Ada --out handed-in');

  vi.setSystemTime(new Date(2027, 2, 7, 9));
  expect(await readNextItem()).toBe('proxy/service-proxy');
  await run(`${grade} --sandbox auto --jobs 1`);
  const grades = readCsvRecords(await run('class export --format csv --out results/day-01'));
  expect(grades).toMatchObject([{ name: expect.stringContaining('Ada'), total: '1' }]);
});
