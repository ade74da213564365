import { expect, it } from 'vitest';
import { clearStatus } from '../../../../learner/progress/exercise-progress.ts';
import { markLessonRead } from '../../../../learner/progress/progress-state.ts';
import { createPassedProgress } from '../../fixture/passed-progress.ts';
import { inExercise } from '../../fixture/ports.ts';
import {
  brokenRecord,
  failedRecord,
  firstStepRecord,
  halfRecord,
  longRecord,
  passedRecord,
} from '../../fixture/records.ts';
import { expectGolden } from '../../testing/golden.ts';
import { large, narrow, renderApp, sizes, small, type TestApp } from '../../testing/render-app.tsx';

let app: TestApp;

const folder = import.meta.dirname;
const { progress } = inExercise();

it.each(sizes)('renders every overlay at %s', async (name, size) => {
  const overlays = [
    ['hints', failedRecord, 'h', 'h', 'h'],
    ['trace', failedRecord, 't'],
    ['diff', failedRecord, 'd'],
    ['solution', passedRecord, 's'],
    ['guide', passedRecord, 'o'],
    ['reset', failedRecord, 'R'],
  ] as const;
  for (const [overlay, record, ...keys] of overlays) {
    app = renderApp(inExercise(), size);
    app.ports.saveAndGrade(failedRecord);
    app.ports.saveAndGrade(record);
    app.press(...keys);
    await app.lastFrame();
    expectGolden(folder, `${overlay}-${name}`, await app.lastFrame());
    app.press('esc');
    expect(await app.lastFrame()).toContain(record === passedRecord ? 'Passed' : 'Not passing yet');
  }
});

it('unlocks the guide after a pass, and reveals its answer on request', async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade(failedRecord);
  app.press('o');
  expect(await app.lastFrame()).toContain('The guide unlocks once your code passes.');
  app.ports.saveAndGrade(passedRecord);
  expect(await app.lastFrame()).toContain('Press o for a guide');
  app.press('o', 'G');
  expect(await app.lastFrame()).toContain('Press a to see the answer.');
  expect(await app.lastFrame()).not.toContain('tombstone');
  app.press('g', 'a');
  expect(await app.lastFrame()).toContain('It keeps a tombstone.');
});

it("doesn't offer a guide when the exercise has none", async () => {
  const place = { screen: 'exercise', id: 'etcd/watch' } as const;
  app = renderApp({ progress: { ...progress, place } }, small);
  app.ports.saveAndGrade({ ...failedRecord, exercise: place.id });
  app.ports.saveAndGrade({ ...passedRecord, exercise: place.id });
  app.press('o');
  expect(await app.lastFrame()).toContain('Passed');
  expect(await app.lastFrame()).toContain('This exercise has no guide.');
  expect(await app.lastFrame()).not.toContain('Press o for a guide');
});

it.each([
  [80, 24, false],
  [80, 40, true],
  [130, 24, true],
])('at %ix%i, suggests E only if the editor would have room', async (columns, rows, suggests) => {
  app = renderApp({ ...inExercise(), hasPanes: true }, { columns, rows });
  app.ports.saveAndGrade(failedRecord);
  expect((await app.lastFrame()).includes('or E to keep the verdict')).toBe(suggests);
});

it.each([
  ['a new learner', progress, true],
  ['someone who has read it', markLessonRead(progress, 'course/typescript', 1), false],
  [
    'someone who has built a component',
    createPassedProgress(['etcd/watch'], 'etcd/mvcc-store'),
    false,
  ],
])('decides whether to offer the primer to %s', async (_, progress, isOffered) => {
  app = renderApp({ progress }, large);
  const trap = { line: 1, code: 'len(a)', message: 'Use a.length.', values: {} };
  app.ports.saveAndGrade({ ...brokenRecord, problem: { ...brokenRecord.problem!, trap } });
  const frame = await app.lastFrame();
  expect(frame).toContain('Use a.length.');
  expect(frame.includes('New to TypeScript? Press f')).toBe(isOffered);
  expect(frame).not.toContain('npx course read');
});

it('explains how to start before the first verdict', async () => {
  app = renderApp(inExercise(), large);
  expectGolden(folder, 'new-120x40', await app.lastFrame());
});

it.each(sizes)(
  "doesn't count unimplemented steps as failures, and selects the next one, at %s",
  async (name, size) => {
    app = renderApp({ ...inExercise(), untouched: true }, size);
    app.ports.saveAndGrade(firstStepRecord);
    expectGolden(folder, `begun-${name}`, await app.lastFrame());
    app.press('enter');
    expect(await app.lastFrame()).toContain('3 tests waiting for step 2: range');
    app.press('e');
    expect(app.ports.calls.at(-1)).toBe('edit /home/ada/my-cluster/etcd/mvcc-store.ts:40:11');
    app.press('h');
    expect(await app.lastFrame()).toContain('Hints for “Ranges”');
  },
);

it('shows the last calls of a long failure and the difference between expected and received', async () => {
  app = renderApp({ ...inExercise(), untouched: true }, small);
  app.ports.saveAndGrade(longRecord);
  expectGolden(folder, 'long-80x24', await app.lastFrame());
});

it('only marks tests of implemented steps as failed', async () => {
  app = renderApp({ ...inExercise(), untouched: true }, small);
  app.ports.saveAndGrade(halfRecord);
  expectGolden(folder, 'half-80x24', await app.lastFrame());
  app.press('j');
  expect(await app.lastFrame()).toContain('┃ ▸ ○ Deleting');
  app.press('t');
  await app.lastFrame();
  expect(app.ports.calls.at(-1)).toContain('the end of a range is not part of it');
});

it('lists the test groups instead of a verdict while the stub is unchanged', async () => {
  app = renderApp({ ...inExercise(), untouched: true, lastVerdict: failedRecord }, large);
  app.ports.startGrading();
  app.ports.finishGrading(failedRecord);
  expectGolden(folder, 'new-120x40', await app.lastFrame());
  app.ports.saveAndGrade(failedRecord);
  expect(await app.lastFrame()).toContain('Not passing yet');
});

it('shows the brief and the verdict side by side, with only the first failure expanded', async () => {
  app = renderApp(inExercise(), large);
  app.ports.saveAndGrade(failedRecord);
  expectGolden(folder, 'failed-120x40', await app.lastFrame());
});

it('switches to the verdict after a save in a small terminal', async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade(brokenRecord);
  app.ports.saveAndGrade(failedRecord);
  expectGolden(folder, 'failed-80x24', await app.lastFrame());
});

it('stays on the brief after the initial grading', async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade(failedRecord);
  expectGolden(folder, 'brief-80x24', await app.lastFrame());
});

it('Enter expands and collapses the selected failure', async () => {
  app = renderApp(inExercise(), large);
  app.ports.saveAndGrade(failedRecord);
  app.press('tab', 'j', 'enter', 'j', 'enter');
  expectGolden(folder, 'second-unfolded-120x40', await app.lastFrame());
  app.press('enter', 'k', 'k', 'enter');
  expect(await app.lastFrame()).not.toContain('calls  ');
});

it("scrolls an entry into view when it's expanded at the bottom edge", async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade(failedRecord);
  app.press('tab', 'j', 'enter', 'j', 'enter');
  expectGolden(folder, 'unfolded-80x24', await app.lastFrame());
});

it('expands type errors and printed output', async () => {
  app = renderApp(inExercise(), large);
  app.ports.saveAndGrade(failedRecord);
  app.press('tab', 'G', 'enter', 'k', 'enter');
  expectGolden(folder, 'types-and-output-120x40', await app.lastFrame());
});

it('keeps showing a pass until the learner moves on', async () => {
  app = renderApp(inExercise(), large);
  app.ports.saveAndGrade(passedRecord);
  app.ports.runTimers();
  expectGolden(folder, 'passed-120x40', await app.lastFrame());
});

it('shows the location of a syntax error', async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade(failedRecord);
  app.press('e');
  app.ports.saveAndGrade(brokenRecord);
  expectGolden(folder, 'broken-80x24', await app.lastFrame());
});

it('replays a failing test step by step', async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade(failedRecord);
  app.ports.saveAndGrade(failedRecord);
  app.press('t');
  await app.lastFrame();
  expect(await app.lastFrame()).toContain('1. Tick 1: node 1 asks nodes 2 and 3');
});

it('has nothing to replay when no test fails', async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade(passedRecord);
  app.press('t');
  expect(await app.lastFrame()).toContain("No tests are failing, so there's nothing to replay.");
});

it('/ searches the brief, n goes to the next match, and Esc clears the search before it leaves', async () => {
  app = renderApp(inExercise(), small);
  app.press('/', ...'revision', 'enter', 'n');
  expectGolden(folder, 'search-80x24', await app.lastFrame());
  app.press('tab', '/');
  expect(await app.lastFrame()).toContain(
    'Search only works in the brief. Press Tab to switch to it.',
  );
  app.press('esc');
  expect(await app.lastFrame()).not.toContain('/revision');
  app.press('esc');
  expect(await app.lastFrame()).toContain('my-cluster');
});

it('reopens the brief at the saved position', async () => {
  app = renderApp(inExercise(), small);
  app.press('G');
  const frameBeforeLeaving = await app.lastFrame();
  app.press('esc', 'enter');
  app.ports.runTimers();
  expect(await app.lastFrame()).toBe(frameBeforeLeaving);
  expect(app.ports.calls.some((entry) => entry.startsWith('save brief'))).toBe(true);
});

it('reopens on the verdict pane if it had focus last time', async () => {
  app = renderApp({ ...inExercise(), lastVerdict: failedRecord }, small);
  app.press('tab');
  app.session.close();
  expect(app.ports.calls).toContain('save place exercise etcd/mvcc-store verdict');
  const place = { ...progress.place, pane: 'verdict' } as const;
  app = renderApp({ progress: { ...progress, place }, lastVerdict: failedRecord }, small);
  expect(await app.lastFrame()).toContain('[Verdict] ✗ 30 of 100');
});

it('announces a verdict that arrives while an overlay is open, and Esc shows it', async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade(failedRecord);
  app.press('h');
  app.ports.saveAndGrade(failedRecord);
  expect(await app.lastFrame()).toContain(
    '✗ Graded: 30 of 100 points. Press Esc to see the verdict.',
  );
  app.press('h');
  expect(await app.lastFrame()).toContain('✗ Graded: 30 of 100 points.');
  app.press('esc');
  expect(await app.lastFrame()).toContain('[Verdict]');
  expect(await app.lastFrame()).not.toContain('Graded');
});

it('highlights the query in a brief that was opened from the global search', async () => {
  app = renderApp(inExercise(), small);
  // A lesson and a glossary term rank above the brief.
  app.press('esc', 'f', ...'deleting', 'down', 'down', 'enter');
  expect(await app.lastFrame()).toContain('/deleting  match 1 of');
});

it("reveals the failing group's hints one at a time", async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade(failedRecord);
  app.press('h');
  expect(await app.lastFrame()).toContain('Hints for “Ranges”, 1 of 3');
  app.press('h', 'h', 'h');
  expect(await app.lastFrame()).toContain('That was the last hint for this group.');
  expect(app.ports.calls.filter((entry) => entry.startsWith('save hint'))).toEqual([
    'save hint Ranges 1',
    'save hint Ranges 2',
    'save hint Ranges 3',
  ]);
});

it('h shows hints for the selected failure, or says that there are none', async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade(failedRecord);
  app.ports.saveAndGrade(failedRecord);
  app.press('j', 'enter', 'j', 'h');
  expect(await app.lastFrame()).toContain('Hints for “Deleting”, 1 of 1');
  app.press('esc', 'j', 'h');
  expect(await app.lastFrame()).toContain('There are no hints for “Compaction”.');
  app.press('enter', 'j', 'enter');
  expect(await app.lastFrame()).toMatch(/the brief \(Tab\), the lesson \(L\), the /);
  expect(app.ports.calls.filter((entry) => entry.startsWith('save hint'))).toEqual([
    'save hint Deleting 1',
  ]);
});

it("in a small pane, shows the values before the calls and counts what's hidden below", async () => {
  app = renderApp(inExercise(), narrow);
  app.ports.saveAndGrade(failedRecord);
  app.ports.saveAndGrade(failedRecord);
  const frame = await app.lastFrame();
  expect(frame.indexOf('received')).toBeLessThan(frame.indexOf('calls  '));
  expect(frame).toMatch(/▼ \d+ lines below, 2 more failures/);
  expect(frame).toContain('h hint');
});

it.each(sizes)('j and Enter reach the same entry at %s', async (_, size) => {
  app = renderApp(inExercise(), size);
  app.ports.saveAndGrade(failedRecord);
  if (size === large) app.press('tab');
  app.ports.saveAndGrade(failedRecord);
  app.press('j', 'enter', 'j', 'enter');
  expect(await app.lastFrame()).toContain('┃   ▾ ✗ deleting a missing key makes no revision');
});

it.each(sizes)(
  'explains in the status line how to run the tests until they pass, at %s',
  async (_, size) => {
    app = renderApp({ ...inExercise(), untouched: true }, size);
    const instructions =
      /Press e to open etcd\/mvcc-store\.ts in vim.*Save to (run the tests|test)\./;
    expect(await app.lastFrame()).toMatch(instructions);
    app.ports.saveAndGrade(failedRecord);
    expect(await app.lastFrame()).toMatch(instructions);
    app.ports.saveAndGrade(passedRecord);
    expect(await app.lastFrame()).not.toMatch(instructions);
  },
);

it('counts every grading as an attempt, even if the verdict is the same', async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade(failedRecord);
  app.ports.saveAndGrade(failedRecord);
  expect(await app.lastFrame()).toContain('attempt 2');
  app.ports.saveAndGrade(failedRecord);
  expect(await app.lastFrame()).toContain('attempt 3');
});

it('keeps the failure visible while its hint is open', async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade(failedRecord);
  app.ports.saveAndGrade(failedRecord);
  app.press('h');
  const frame = await app.lastFrame();
  expect(frame).toContain('the end of a range is not part of it');
  expect(frame).toContain('Hints for “Ranges”, 1 of 3');
  expect(frame).toContain('h next hint');
});

it("shows the cluster key in a small terminal's footer, unless the learner needs help", async () => {
  app = renderApp(inExercise(), small);
  expect(await app.lastFrame()).toContain('K cluster');
  for (const record of [failedRecord, failedRecord]) {
    app.ports.saveAndGrade(record);
    expect(await app.lastFrame()).toContain('] move on  e edit  h hint  t trace');
  }
  app.ports.saveAndGrade(passedRecord);
  expect(await app.lastFrame()).toContain('K cluster');
});

it('labels d "my changes" before a pass and "compare" after it', async () => {
  app = renderApp({ ...inExercise(), untouched: true }, large);
  expect(await app.lastFrame()).not.toMatch(/d (my changes|compare)/);
  app.ports.saveAndGrade(failedRecord);
  expect(await app.lastFrame()).toContain('d my changes');
  app.ports.saveAndGrade(passedRecord);
  expect(await app.lastFrame()).toContain('d compare');
  expect(await app.lastFrame()).not.toContain('h hint');
  app.press('d');
  await app.lastFrame();
  expect(await app.lastFrame()).toContain('Your file compared with the solution');
  expect(await app.lastFrame()).toContain('d my changes');
  app.press('d');
  await app.lastFrame();
  expect(await app.lastFrame()).toContain('Your changes');
});

it('pressing d twice before a pass explains when the solution diff unlocks', async () => {
  app = renderApp(inExercise(), large);
  app.press('d', 'd');
  expect(await app.lastFrame()).toContain(
    'Once you pass, d also compares your file with the solution.',
  );
});

it('only shows the solution after a pass', async () => {
  app = renderApp(inExercise(), small);
  app.press('s');
  expect(await app.lastFrame()).toContain('The solution unlocks once you pass, or after');
  app.ports.saveAndGrade(passedRecord);
  app.press('s');
  expect(await app.lastFrame()).toContain('Reference solution');
});

it('adds late type errors to the verdict without switching panes', async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade({ ...failedRecord, typeErrors: null });
  app.ports.finishGrading(failedRecord);
  expect(await app.lastFrame()).toContain('[Brief]');
  app.press('tab', 'G');
  expect(await app.lastFrame()).toContain('1 type error');
  expect(app.ports.calls.filter((entry) => entry === 'save verdict failed')).toHaveLength(1);
});

it('shows the most relevant type error at the bottom without moving anything else', async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade(failedRecord);
  app.ports.saveAndGrade({ ...failedRecord, typeErrors: null });
  app.press('j');
  const rows = async () => (await app.lastFrame()).split('\n');
  const before = await rows();
  app.ports.finishGrading(failedRecord);
  const after = await rows();
  const errorRow = after.findIndex((row) => row.includes('Type error on line 48'));
  expect(after[errorRow + 1]).toContain('╰');
  expect(after.slice(0, errorRow)).toEqual(before.slice(0, errorRow));
});

it.each(sizes)('shows the score exactly once at %s', async (_, size) => {
  app = renderApp(inExercise(), size);
  app.ports.saveAndGrade(failedRecord);
  app.ports.saveAndGrade(failedRecord);
  expect((await app.lastFrame()).match(/\d+ of \d+/g)).toEqual(['30 of 100']);
});

it('shows advice directly below a pass', async () => {
  app = renderApp(inExercise(), small);
  const tests = passedRecord.tests.with(0, { ...passedRecord.tests[0]!, advice: 'Keep less.' });
  app.ports.saveAndGrade({ ...passedRecord, tests });
  app.press('tab');
  expect(await app.lastFrame()).toContain('Tip (no points lost): Keep less.');
});

it('indicates a slow grading while keeping the previous verdict readable', async () => {
  app = renderApp(inExercise(), large);
  app.ports.saveAndGrade(failedRecord);
  const [footer] = (await app.lastFrame()).split('\n').slice(-1);
  app.ports.save();
  expect(await app.lastFrame()).not.toContain('grading …');
  expect(await app.lastFrame()).toContain(footer!);
  app.ports.runTimers();
  expect(await app.lastFrame()).toContain('grading …');
  expect(await app.lastFrame()).toContain('the end of a range is not part of it');
});

it('opens the editor at the failing line', async () => {
  app = renderApp(inExercise(), large);
  app.ports.saveAndGrade(failedRecord);
  app.press('tab', 'j', 'enter', 'j', 'e');
  expect(app.ports.calls.at(-1)).toBe('edit /home/ada/my-cluster/etcd/mvcc-store.ts:41:7');
});

it('opens the editor at the last function that the test called if only a value is wrong', async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade(failedRecord);
  app.ports.saveAndGrade(failedRecord);
  app.press('e');
  expect(app.ports.calls.at(-1)).toBe('edit /home/ada/my-cluster/etcd/mvcc-store.ts:17');
});

it('opens the editor at a syntax error', async () => {
  app = renderApp(inExercise(), small);
  app.ports.saveAndGrade(brokenRecord);
  app.press('e');
  expect(app.ports.calls.at(-1)).toBe('edit /home/ada/my-cluster/etcd/mvcc-store.ts:12:3');
});

it('e explains which variable to set when no editor is found', async () => {
  app = renderApp({ ...inExercise(), editor: null }, small);
  app.press('e');
  expect(await app.lastFrame()).toContain('No editor found. Set VISUAL or EDITOR');
});

it('renders the verdict without borders for screen readers', async () => {
  app = renderApp(inExercise(), small, true);
  app.ports.saveAndGrade(failedRecord);
  app.ports.saveAndGrade(failedRecord);
  expectGolden(folder, 'spoken-80x24', await app.lastFrame());
  app.press('enter');
  expect(await app.lastFrame()).toContain('▸ collapsed: ✗ the end of a range');
});

it('says how to get back an exercise that passed and is a stub again', async () => {
  const id = 'etcd/mvcc-store';
  app = renderApp({ progress: clearStatus(createPassedProgress([id], id), id) }, large);
  expect(await app.lastFrame()).toContain('To get your passing code back, press v');
});
