import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../../commands/class.ts';
import { formatAnswerInstructions } from '../../inputs/assignment/answers.ts';
import { parseAssignment } from '../../inputs/assignment/assignment.ts';
import type { Gradebook } from '../../points/gradebook/gradebook.ts';
import { writeFiles } from '../../testing/write-archives.ts';
import { renderNeedsAttention } from './needs-attention.ts';
import { renderQuestionItem } from './question-item.ts';

const catalog = readCatalog(courseRoot);
const { id: exercise, answerKey, dir } = catalog.find(({ id }) => id === 'start/warm-up')!;
const root = mkdtempSync(join(tmpdir(), 'needs attention '));
let course: CourseClass;
let ungraded: Gradebook;

beforeAll(async () => {
  const reference = readFileSync(join(answerKey, 'reference.ts'), 'utf8');
  writeFiles(join(root, 'in'), {
    'ada/warm-up.ts': reference,
    'ben/warm-up.ts': 'export function chooseNode() {\n  return null;',
    'cleo/warm-up.ts': `throw new Error('<b>');\n${reference}`,
    'dan/warm-up.ts': reference.replace('export function chooseNode', 'function chooseNode'),
    'eve/warm-up.ts': readFileSync(join(dir, 'stub.ts'), 'utf8'),
  });
  const assignment = parseAssignment(JSON.stringify({ exercises: [exercise] }), 'a.json', catalog);
  course = await CourseClass.openOrCreate(join(root, 'out'), catalog);
  await course.enroll(join(root, 'in'), assignment, null);
  ungraded = await course.gradebook();
  await course.grade(assignment, { concurrency: 1, sandbox: 'auto' });
});
afterAll(async () => {
  await course.close();
  rmSync(root, { recursive: true, force: true });
});

const readPage = async () => readFileSync(await course.report(0), 'utf8');

it("lists students whose tests couldn't run until they get manual points", async () => {
  const list = async () =>
    (await course.listRunFailures(await course.gradebook())).map(
      (one) => `${one.learner.id}: ${one.cause}`,
    );
  expect(await list()).toEqual([
    'ben: The file has a syntax error (warm-up.ts, line 2): Unexpected end of file.',
    'cleo: The file fails to load (warm-up.ts, line 1): Error: <b>.',
    'dan: The file exports no member named chooseNode.',
  ]);
  expect(await readPage()).toMatch(/id="look".*>cleo<.*line 1\): Error: &lt;b&gt;.*id="notes"/s);
  await course.override({ learner: 'ben', exercise, points: 0, reason: 'Seen' });
  expect(await readPage()).not.toContain('syntax error');
});

it('includes the grading notes and puts the students before the statistics', async () => {
  const page = await readPage();
  expect(page).toMatch(/Notes.*only unchanged stubs.*: eve\./);
  const headings = [...page.matchAll(/<h2 id="(\w+)"/g)].map(([, id]) => id);
  expect(headings.slice(0, 4)).toEqual(['look', 'notes', 'penalties', 'learners']);
});

it('doesn\'t say "Nothing" while anything needs attention', async () => {
  const graded = await course.gradebook();
  const allClear = { ...graded, rows: graded.rows.slice(0, 1) };
  const render = (overrides: object) =>
    renderNeedsAttention({ gradebook: allClear, links: new Map(), ...overrides }).text;
  expect(render({})).toContain('Nothing');
  for (const pending of [
    { notMatched: ['x.zip'] },
    { notes: ['A column was skipped.'] },
    { gradebook: { ...allClear, questions: [{ text: 'Which?', remedy: 'Say it.' }] } },
    { gradebook: { ...allClear, unsureTimes: { unknown: ['ada'], byFiles: [] } } },
    { gradebook: ungraded },
  ])
    expect(render(pending)).not.toContain('Nothing');
});

it('renders each choice for a question on its own line', () => {
  const remedy = formatAnswerInstructions('<Days>', {
    extension: 'more time',
    ignore: 'no effect',
  });
  const lines = renderQuestionItem({ text: 'What is it?', remedy }).text.match(
    /<p class="choice">.*?<\/p>/g,
  );
  expect(lines).toEqual([
    expect.stringMatching(/<code>--answer .*&lt;Days&gt;=extension.*<\/code> .*more time/),
    expect.stringMatching(/<code>--answer .*=ignore.*<\/code> .*no effect/),
  ]);
});
