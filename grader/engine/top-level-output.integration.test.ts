import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { createTempDir, write } from '../../learner/testing/temporary-course.ts';
import { courseRoot } from '../course-root.ts';
import { formatExerciseMarkdown } from '../report/exercise-markdown.ts';
import { formatStepReport } from '../report/step-report.ts';
import { formatTextReport } from '../report/text.ts';
import { parseResultRecord } from '../verdict/record.ts';
import { getExerciseSteps } from '../verdict/rules/steps.ts';
import { Grader } from './grader.ts';

const grader = Grader.open();
const warmUp = readCatalog(courseRoot).find(({ id }) => id === 'start/warm-up')!;
const exercise = { ...warmUp, timeLimitMs: 500 };

afterAll(() => grader.close());

it.each([
  ['passes', 'passed', readFileSync(join(exercise.answerKey, 'reference.ts'), 'utf8')],
  ['is the stub', 'failed', readFileSync(join(exercise.dir, 'stub.ts'), 'utf8')],
  ['fails', 'failed', 'export const chooseNode = () => 7;'],
  ['throws while loading', 'failed', 'throw new Error("no");'],
  ['loops while loading', 'timed-out', 'for (;;);'],
  ['needs a new sandbox', 'timed-out', 'export function chooseNode() { for (;;); }'],
])('shows top-level output once for a file that %s', async (_, status, code) => {
  const root = createTempDir();
  write(join(root, 'helper.ts'), `console.log('hello', 'helper');`);
  write(join(root, 'file.ts'), `import './helper.ts';\nconsole.log('hello', 'file');\n${code}`);
  const record = await grader.grade({ exercise, root, file: 'file.ts', owner: 'author' });
  expect(record.status).toBe(status);
  for (const view of [
    JSON.stringify(parseResultRecord(record)),
    formatTextReport(record, exercise, { unfold: true }),
    formatStepReport(record, { exercise, steps: getExerciseSteps(exercise) }),
    formatExerciseMarkdown({ exercise, record }),
  ])
    expect(view.match(/hello \w+/g)).toEqual(['hello helper', 'hello file']);
});
