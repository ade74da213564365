import { afterEach, expect, it } from 'vitest';
import { begunProgress, type FixtureFacts } from '../../fixture/ports.ts';
import {
  begunRecord,
  brokenRecord,
  failedRecord,
  halfRecord,
  longRecord,
  passedRecord,
} from '../../fixture/records.ts';
import { expectGolden } from '../../testing/golden.ts';
import { large, narrow, renderApp, small, type TestApp } from '../../testing/play.tsx';

let app: TestApp;
afterEach(() => app.unmount());

const folder = import.meta.dirname;
const progress = {
  ...begunProgress,
  exercises: {},
  place: { screen: 'exercise', id: 'etcd/mvcc-store' },
} as const;
const inExercise: FixtureFacts = { progress };

function verdict(record = failedRecord) {
  app.ports.save();
  app.ports.verdict(record);
}

const sizes = [
  ['60x20', narrow],
  ['80x24', small],
  ['120x40', large],
] as const;

it.each(sizes)('every sheet has its place, at %s', async (name, size) => {
  const sheets = [
    ['hints', failedRecord, 'h', 'h', 'h'],
    ['trace', failedRecord, 't'],
    ['diff', failedRecord, 'd'],
    ['solution', passedRecord, 's'],
    ['guide', passedRecord, 'o'],
    ['reset', failedRecord, 'R'],
  ] as const;
  for (const [sheet, record, ...keys] of sheets) {
    app = renderApp(inExercise, size);
    verdict();
    verdict(record);
    app.press(...keys);
    await app.lastFrame();
    expectGolden(folder, `${sheet}-${name}`, await app.lastFrame());
    app.press('esc');
    expect(await app.lastFrame()).toContain(record === passedRecord ? 'Passed' : 'Not passing yet');
  }
});

it('the guide opens after a pass, and its answer after one more key', async () => {
  app = renderApp(inExercise, small);
  verdict();
  app.press('o');
  expect(await app.lastFrame()).toContain('The guide unlocks once your code passes.');
  verdict(passedRecord);
  expect(await app.lastFrame()).toContain('Press o to see the real code');
  app.press('o', 'G');
  expect(await app.lastFrame()).toContain('Press a to see the answer.');
  expect(await app.lastFrame()).not.toContain('tombstone');
  app.press('g', 'a');
  expect(await app.lastFrame()).toContain('It keeps a tombstone.');
});

it('a pass without a guide invites to none', async () => {
  const place = { screen: 'exercise', id: 'etcd/watch' } as const;
  app = renderApp({ progress: { ...progress, place } }, small);
  verdict({ ...failedRecord, exercise: place.id });
  verdict({ ...passedRecord, exercise: place.id });
  app.press('o');
  expect(await app.lastFrame()).toContain('Passed');
  expect(await app.lastFrame()).toContain('This exercise has no guide.');
  expect(await app.lastFrame()).not.toContain('Press o to see the real code');
});

it('before the first verdict it says how to begin', async () => {
  app = renderApp(inExercise, large);
  expectGolden(folder, 'new-120x40', await app.lastFrame());
});

it.each([
  ['60x20', narrow],
  ['80x24', small],
  ['120x40', large],
])(
  'what is not written yet is no failure, and what is next is selected, at %s',
  async (name, size) => {
    app = renderApp({ ...inExercise, untouched: true }, size);
    verdict(begunRecord);
    expectGolden(folder, `begun-${name}`, await app.lastFrame());
    app.press('enter');
    expect(await app.lastFrame()).toContain('3 tests waiting for step 2: range');
    app.press('e');
    expect(app.ports.done.at(-1)).toBe('edit /home/ada/my-cluster/etcd/mvcc-store.ts:40:11');
    app.press('h');
    expect(await app.lastFrame()).toContain('Hints for “Ranges”');
  },
);

it('a long failure tells its last calls, and what differs between expected and received', async () => {
  app = renderApp({ ...inExercise, untouched: true }, small);
  verdict(longRecord);
  expectGolden(folder, 'long-80x24', await app.lastFrame());
});

it('of what fails only that is red which is written', async () => {
  app = renderApp({ ...inExercise, untouched: true }, small);
  verdict(halfRecord);
  expectGolden(folder, 'half-80x24', await app.lastFrame());
  app.press('j');
  expect(await app.lastFrame()).toContain('┃ ▸ ○ Deleting');
  app.press('t');
  await app.lastFrame();
  expect(app.ports.done.at(-1)).toContain('the end of a range is not part of it');
});

it('the untouched stub gets no verdict, only the goals', async () => {
  app = renderApp({ ...inExercise, untouched: true, lastVerdict: failedRecord }, large);
  app.ports.start();
  app.ports.verdict(failedRecord);
  expectGolden(folder, 'new-120x40', await app.lastFrame());
  app.ports.save();
  app.ports.verdict(failedRecord);
  expect(await app.lastFrame()).toContain('Not passing yet');
});

it('brief and verdict stand side by side, the first failure unfolded, the others folded', async () => {
  app = renderApp(inExercise, large);
  verdict();
  expectGolden(folder, 'failed-120x40', await app.lastFrame());
});

it('in a small terminal a save brings the verdict to the front', async () => {
  app = renderApp(inExercise, small);
  verdict(brokenRecord);
  verdict();
  expectGolden(folder, 'failed-80x24', await app.lastFrame());
});

it('the verdict at the beginning leaves the brief in front', async () => {
  app = renderApp(inExercise, small);
  verdict();
  expectGolden(folder, 'brief-80x24', await app.lastFrame());
});

it('Enter unfolds the selected failure and folds it again', async () => {
  app = renderApp(inExercise, large);
  verdict();
  app.press('tab', 'j', 'enter', 'j', 'enter');
  expectGolden(folder, 'second-unfolded-120x40', await app.lastFrame());
  app.press('enter', 'k', 'k', 'enter');
  expect(await app.lastFrame()).not.toContain('calls  ');
});

it('what is unfolded at the lower edge comes into view', async () => {
  app = renderApp(inExercise, small);
  verdict();
  app.press('tab', 'j', 'enter', 'j', 'enter');
  expectGolden(folder, 'unfolded-80x24', await app.lastFrame());
});

it('type errors and printed text unfold as well', async () => {
  app = renderApp(inExercise, large);
  verdict();
  app.press('tab', 'G', 'enter', 'k', 'enter');
  expectGolden(folder, 'types-and-output-120x40', await app.lastFrame());
});

it('a pass stays on the screen until the learner moves on', async () => {
  app = renderApp(inExercise, large);
  verdict(passedRecord);
  app.ports.pass();
  expectGolden(folder, 'passed-120x40', await app.lastFrame());
});

it('a file that is not TypeScript says where', async () => {
  app = renderApp(inExercise, small);
  verdict();
  verdict(brokenRecord);
  expectGolden(folder, 'broken-80x24', await app.lastFrame());
});

it('a failing test is replayed step by step', async () => {
  app = renderApp(inExercise, small);
  verdict();
  verdict();
  app.press('t');
  await app.lastFrame();
  expect(await app.lastFrame()).toContain('1. Tick 1: node 1 asks nodes 2 and 3');
});

it('without a failing test there is nothing to replay', async () => {
  app = renderApp(inExercise, small);
  verdict(passedRecord);
  app.press('t');
  expect(await app.lastFrame()).toContain("No tests are failing, so there's nothing to replay.");
});

it('/ searches the brief, n goes on, Esc forgets the search and then leaves', async () => {
  app = renderApp(inExercise, small);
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

it('the brief opens where it was left', async () => {
  app = renderApp(inExercise, small);
  app.press('G');
  const left = await app.lastFrame();
  app.press('esc', 'enter');
  app.ports.pass();
  expect(await app.lastFrame()).toBe(left);
  expect(app.ports.done.some((words) => words.startsWith('keep brief'))).toBe(true);
});

it('an exercise that was left in its verdict opens there again', async () => {
  app = renderApp({ ...inExercise, lastVerdict: failedRecord }, small);
  app.press('tab');
  app.session.close();
  expect(app.ports.done).toContain('keep place exercise etcd/mvcc-store verdict');
  const place = { ...progress.place, pane: 'verdict' } as const;
  app = renderApp({ progress: { ...progress, place }, lastVerdict: failedRecord }, small);
  expect(await app.lastFrame()).toContain('[Verdict] ✗ 30 of 100');
});

it('a verdict that comes while a sheet is open is told, and Esc leads to it', async () => {
  app = renderApp(inExercise, small);
  verdict();
  app.press('h');
  verdict();
  expect(await app.lastFrame()).toContain(
    '✗ Graded: 30 of 100 points. Press Esc to see the verdict.',
  );
  app.press('h');
  expect(await app.lastFrame()).toContain('✗ Graded: 30 of 100 points.');
  app.press('esc');
  expect(await app.lastFrame()).toContain('[Verdict]');
  expect(await app.lastFrame()).not.toContain('Graded');
});

it('found words are shown in the brief', async () => {
  app = renderApp(inExercise, small);
  app.press('esc', 'f', ...'deleting', 'down', 'enter');
  expect(await app.lastFrame()).toContain('/deleting  match 1 of');
});

it('hints come one rung at a time, for the group that fails', async () => {
  app = renderApp(inExercise, small);
  verdict();
  app.press('h');
  expect(await app.lastFrame()).toContain('Hints for “Ranges”, 1 of 3');
  app.press('h', 'h', 'h');
  expect(await app.lastFrame()).toContain('That was the last hint for this group.');
  expect(app.ports.done.filter((words) => words.startsWith('keep hint'))).toEqual([
    'keep hint Ranges 1',
    'keep hint Ranges 2',
    'keep hint Ranges 3',
  ]);
});

it('h helps with the failure that is selected, or says that there is no hint on it', async () => {
  app = renderApp(inExercise, small);
  verdict();
  verdict();
  app.press('j', 'enter', 'j', 'h');
  expect(await app.lastFrame()).toContain('Hints for “Deleting”, 1 of 1');
  app.press('esc', 'j', 'h');
  expect(await app.lastFrame()).toContain('There are no hints for “Compaction”.');
  app.press('enter', 'j', 'enter');
  expect(await app.lastFrame()).toMatch(/the brief \(Tab\), the lesson \(L\) /);
  expect(app.ports.done.filter((words) => words.startsWith('keep hint'))).toEqual([
    'keep hint Deleting 1',
  ]);
});

it('in a small pane what differs stands before the calls, and the edge tells what is below', async () => {
  app = renderApp(inExercise, narrow);
  verdict();
  verdict();
  const picture = await app.lastFrame();
  expect(picture.indexOf('received')).toBeLessThan(picture.indexOf('calls  '));
  expect(picture).toMatch(/▼ \d+ lines below, 2 more failures/);
  expect(picture).toContain('h hint');
});

it.each(sizes)('j and Enter come to the same remark, at %s', async (_, size) => {
  app = renderApp(inExercise, size);
  verdict();
  if (size === large) app.press('tab');
  verdict();
  app.press('j', 'enter', 'j', 'enter');
  expect(await app.lastFrame()).toContain('┃   ▾ ✗ deleting a missing key makes no revision');
});

it.each(sizes)(
  'until it passes the status line says how the file is graded, at %s',
  async (_, size) => {
    app = renderApp({ ...inExercise, untouched: true }, size);
    const how = /Press e to open etcd\/mvcc-store\.ts in vim.*Save to (run the tests|test)\./;
    expect(await app.lastFrame()).toMatch(how);
    verdict();
    expect(await app.lastFrame()).toMatch(how);
    verdict(passedRecord);
    expect(await app.lastFrame()).not.toMatch(how);
  },
);

it('each grading is another attempt, also when nothing else is new', async () => {
  app = renderApp(inExercise, small);
  verdict();
  verdict();
  expect(await app.lastFrame()).toContain('attempt 2');
  verdict();
  expect(await app.lastFrame()).toContain('attempt 3');
});

it('a hint leaves what it is about in sight', async () => {
  app = renderApp(inExercise, small);
  verdict();
  verdict();
  app.press('h');
  const picture = await app.lastFrame();
  expect(picture).toContain('the end of a range is not part of it');
  expect(picture).toContain('Hints for “Ranges”, 1 of 3');
  expect(picture).toContain('h next hint');
});

it('a small terminal names the key that leads to the cluster, before and after a pass', async () => {
  app = renderApp(inExercise, small);
  expect(await app.lastFrame()).toContain('K cluster');
  for (const record of [failedRecord, failedRecord, passedRecord]) {
    verdict(record);
    expect(await app.lastFrame()).toContain('K cluster');
  }
});

it('the footer calls d by what it does: my changes before a pass, compare after it', async () => {
  app = renderApp({ ...inExercise, untouched: true }, large);
  expect(await app.lastFrame()).not.toMatch(/d (my changes|compare)/);
  verdict();
  expect(await app.lastFrame()).toContain('d my changes');
  verdict(passedRecord);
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

it('d shows the changes', async () => {
  app = renderApp(inExercise, large);
  app.press('d', 'd');
  expect(await app.lastFrame()).toContain(
    'Once you pass, d also compares your file with the solution.',
  );
});

it('the solution opens only after a pass', async () => {
  app = renderApp(inExercise, small);
  app.press('s');
  expect(await app.lastFrame()).toContain('The solution unlocks once your code passes.');
  verdict(passedRecord);
  app.press('s');
  expect(await app.lastFrame()).toContain('Reference solution');
});

it('a pasted word does not put the stub back', async () => {
  app = renderApp(inExercise, small);
  await app.lastFrame();
  app.type('Registry');
  expect(await app.lastFrame()).toContain('Reset to the stub?');
  expect(app.ports.done).not.toContain('reset');
});

it('a reset is asked for first, and Esc takes it back', async () => {
  app = renderApp(inExercise, small);
  app.press('R', 'Z');
  expect(await app.lastFrame()).toContain(
    'Reset to the stub? Your file is backed up; u restores it.',
  );
  app.press('esc');
  expect(app.ports.done).not.toContain('reset');
  app.press('R', 'y');
  expect(app.ports.done).toContain('reset');
  expect(await app.lastFrame()).toContain('Reset to the stub. Your file was backed up');
});

it('without a reset there is nothing to undo', async () => {
  app = renderApp(inExercise, small);
  app.press('u');
  expect(await app.lastFrame()).toContain("Nothing to undo: this exercise hasn't been reset.");
});

it('a reset can be undone, once', async () => {
  app = renderApp(inExercise, small);
  app.press('R', 'y', 'u');
  expect(await app.lastFrame()).toContain('Your file has been restored.');
  app.press('u');
  expect(await app.lastFrame()).toContain('Nothing to undo');
});

it('type errors that come after the verdict complete it and turn no page', async () => {
  app = renderApp(inExercise, small);
  app.ports.save();
  app.ports.verdict({ ...failedRecord, typeErrors: null });
  app.ports.verdict(failedRecord);
  expect(await app.lastFrame()).toContain('[Brief]');
  app.press('tab', 'G');
  expect(await app.lastFrame()).toContain('1 type error');
  expect(app.ports.done.filter((words) => words === 'keep verdict failed')).toHaveLength(1);
});

it('the likely type error comes at the lower edge, and nothing else moves', async () => {
  app = renderApp(inExercise, small);
  verdict();
  verdict({ ...failedRecord, typeErrors: null });
  app.press('j');
  const rows = async () => (await app.lastFrame()).split('\n');
  const before = await rows();
  app.ports.verdict(failedRecord);
  const after = await rows();
  const at = after.findIndex((row) => row.includes('Type error on line 48'));
  expect(after[at + 1]).toContain('╰');
  expect(after.slice(0, at)).toEqual(before.slice(0, at));
});

it.each(sizes)('the score stands once, at %s', async (_, size) => {
  app = renderApp(inExercise, size);
  verdict();
  verdict();
  expect((await app.lastFrame()).match(/\d+ of \d+/g)).toEqual(['30 of 100']);
});

it('advice stands right below a pass', async () => {
  app = renderApp(inExercise, small);
  const tests = passedRecord.tests.with(0, { ...passedRecord.tests[0]!, advice: 'Keep less.' });
  verdict({ ...passedRecord, tests });
  app.press('tab');
  expect(await app.lastFrame()).toContain('Tip (no points lost): Keep less.');
});

it('a slow grading is seen, and leaves the verdict before it readable', async () => {
  app = renderApp(inExercise, large);
  verdict();
  const [footer] = (await app.lastFrame()).split('\n').slice(-1);
  app.ports.save();
  expect(await app.lastFrame()).not.toContain('grading …');
  expect(await app.lastFrame()).toContain(footer!);
  app.ports.pass();
  expect(await app.lastFrame()).toContain('grading …');
  expect(await app.lastFrame()).toContain('the end of a range is not part of it');
});

it('the editor opens at the failing line', async () => {
  app = renderApp(inExercise, large);
  verdict();
  app.press('tab', 'j', 'enter', 'j', 'e');
  expect(app.ports.done.at(-1)).toBe('edit /home/ada/my-cluster/etcd/mvcc-store.ts:41:7');
});

it('where only a value is wrong, the editor opens at what the test called last', async () => {
  app = renderApp(inExercise, small);
  verdict();
  verdict();
  app.press('e');
  expect(app.ports.done.at(-1)).toBe('edit /home/ada/my-cluster/etcd/mvcc-store.ts:17');
});

it('a file that cannot be read is opened at its mistake', async () => {
  app = renderApp(inExercise, small);
  verdict(brokenRecord);
  app.press('e');
  expect(app.ports.done.at(-1)).toBe('edit /home/ada/my-cluster/etcd/mvcc-store.ts:12:3');
});

it('without an editor e says what to set', async () => {
  app = renderApp({ ...inExercise, editor: null }, small);
  app.press('e');
  expect(await app.lastFrame()).toContain('No editor found. Set VISUAL or EDITOR');
});

it('who listens gets the verdict without borders', async () => {
  app = renderApp(inExercise, small, true);
  verdict();
  verdict();
  expectGolden(folder, 'spoken-80x24', await app.lastFrame());
  app.press('enter');
  expect(await app.lastFrame()).toContain('▸ collapsed: ✗ the end of a range');
});
