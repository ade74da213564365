import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { formatAnswerInstructions } from '../assignment/answers.ts';
import { parseAssignment } from '../assignment/assignment.ts';
import { CourseClass } from '../class.ts';
import type { Gradebook } from '../gradebook/gradebook.ts';
import { writeFiles } from '../testing/made-archives.ts';
import { needsALook } from './needs-a-look.ts';
import { questionItem } from './question-item.ts';

const catalog = readCatalog(courseRoot);
const { id: exercise, answerKey, dir } = catalog.find(({ id }) => id === 'start/warm-up')!;
const root = mkdtempSync(join(tmpdir(), 'needs a look '));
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
  course = await CourseClass.begin(join(root, 'out'), catalog);
  await course.enroll(join(root, 'in'), assignment, null);
  ungraded = await course.gradebook();
  await course.grade(assignment, { lanes: 1, sandbox: 'auto' });
}, 60_000);
afterAll(async () => {
  await course.close();
  rmSync(root, { recursive: true, force: true });
});

const readPage = async () => readFileSync(await course.report(0), 'utf8');

it('names who has no points because the tests could not run, until points are given by hand', async () => {
  const list = async () =>
    (await course.listStopped(await course.gradebook())).map(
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

it('the page has the notes of the grading, and the learners before all figures', async () => {
  const page = await readPage();
  expect(page).toMatch(/Notes.*only unchanged stubs.*: eve\./);
  const headings = [...page.matchAll(/<h2 id="(\w+)"/g)].map(([, id]) => id);
  expect(headings.slice(0, 4)).toEqual(['look', 'notes', 'penalties', 'learners']);
});

it('"Nothing" is not said while something is open', async () => {
  const graded = await course.gradebook();
  const calm = { ...graded, rows: graded.rows.slice(0, 1) };
  const tell = (more: object) => needsALook({ gradebook: calm, links: new Map(), ...more }).text;
  expect(tell({})).toContain('Nothing');
  for (const open of [
    { notMatched: ['x.zip'] },
    { notes: ['A column was skipped.'] },
    { gradebook: { ...calm, questions: [{ text: 'Which?', remedy: 'Say it.' }] } },
    { gradebook: { ...calm, unsureTimes: { unknown: ['ada'], byFiles: [] } } },
    { gradebook: ungraded },
  ])
    expect(tell(open)).not.toContain('Nothing');
});

it('each choice of a remedy has its own line', () => {
  const remedy = formatAnswerInstructions('<Days>', {
    extension: 'more time',
    ignore: 'no effect',
  });
  const lines = questionItem({ text: 'What is it?', remedy }).text.match(
    /<p class="choice">.*?<\/p>/g,
  );
  expect(lines).toEqual([
    expect.stringMatching(/<code>--answer .*&lt;Days&gt;=extension.*<\/code> .*more time/),
    expect.stringMatching(/<code>--answer .*=ignore.*<\/code> .*no effect/),
  ]);
});
