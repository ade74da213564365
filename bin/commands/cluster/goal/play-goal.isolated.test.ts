import './testing/fake-course.ts';
import { expect, it } from 'vitest';
import { openStageFiles } from '../../../../cluster/daemon/stage-files.ts';
import { courseVersion } from '../../../../grader/index.ts';
import { findWorkspace, goalProgress, openProgress } from '../../../../learner/index.ts';
import { isInTerminal } from './goals-in-progress.ts';
import { openGoal } from './open-goal.ts';
import { printNextHint } from './play-goal.ts';
import { checkedStages, getFakeGoal, stallSetup } from './testing/fake-cluster.ts';
import { createLearner } from './testing/fake-course.ts';
import { terminal } from './testing/fake-terminal.ts';

it.each([
  ["doesn't come after nine minutes", ['wait 9'], false],
  ['comes after ten minutes', ['wait 10'], true],
  ["isn't repeated", ['wait 10', 'wait 10'], false],
  ["doesn't count the minutes in an earlier stage", ['wait 9', 'fix', 'wait 2'], false],
  ['comes again in the next stage', ['wait 10', 'fix', 'wait 10'], true],
])('the offer to try the reference solutions %s', async (_, lines, isOffered) => {
  const learner = createLearner();
  let output = '';
  for (const line of ['pass scheduler/fit', 'goal ending', ...lines])
    output = await learner.run(line);
  expect(output.includes('Is it your fix or your code?')).toBe(isOffered);
});

it('keeps the hints that were shown when a stage begins again, but not when the goal does', async () => {
  const learner = createLearner();
  const { workspace } = learner;
  const progress = openProgress(findWorkspace({ from: workspace, flag: workspace, courseVersion }));
  const countHints = () => goalProgress(progress.read(), 'ending').hints;
  await learner.run('goal ending --no-wait');
  await learner.run('goal ending --hint');
  await learner.run('goal ending --restart-stage --no-wait');
  expect(countHints()).toBe(1);
  await learner.run('goal ending --restart --no-wait');
  expect(countHints()).toBe(0);
});

it('checks the stage once --check has restarted its cluster, which restarts the recording of calls', async () => {
  const learner = createLearner();
  await learner.run('goal ending');
  await learner.run('ctrl-c');
  checkedStages.length = 0;
  await learner.run('goal ending --check');
  expect(checkedStages).toContain(0);
});

it("repeats a stage's last hint, and doesn't use up the next stage's", async () => {
  const learner = createLearner();
  await learner.run('goal ending --no-wait');
  const last = await learner.run('goal ending --hint');
  expect(last).toContain('Look at part 1.');
  expect(await learner.run('goal ending --hint')).toBe(last);
});

it("stops setting up the stage that it's continuing with when the learner presses Ctrl+C", async () => {
  const learner = createLearner();
  const store = openStageFiles(learner.workspace);
  await learner.run('goal own-stages --no-wait');
  store.write('stage', { goal: 'own-stages', index: 0, state: 'passed' });
  const started = stallSetup(1);
  const interrupted = expect(learner.run('goal own-stages')).rejects.toThrow('aborted');
  await started;
  await Promise.all([learner.run('ctrl-c'), interrupted]);
  expect(store.read('stage')).toMatchObject({ index: 0, state: 'passed' });
});

it.each(['goal own-stages --check', 'goal own-stages --restart'])(
  'ends `%s` with the cancellation when the learner presses Ctrl+C',
  async (command) => {
    const learner = createLearner();
    await learner.run('goal own-stages --no-wait');
    await learner.run('fix');
    const started = stallSetup(command.endsWith('--check') ? 1 : 0);
    const cancelled = expect(learner.run(command)).rejects.toThrow('aborted');
    await started;
    await Promise.all([learner.run('ctrl-c'), cancelled]);
  },
);

it.each(['stdin', 'stdout'] as const)('asks no questions if %s is a pipe', (stream) => {
  process.stdin.isTTY = stream !== 'stdin';
  process.stdout.isTTY = stream !== 'stdout';
  expect(isInTerminal()).toBe(false);
});

it("shows a later stage's hints in order", async () => {
  const { workspace } = createLearner();
  const laterStages = [{ task: '', hints: ['Nudge.', 'Clue.', 'Answer.'], objects: '' }];
  const run = await openGoal({ ...getFakeGoal('ending'), laterStages }, { workspace });
  for (const hint of laterStages[0]!.hints) {
    printNextHint(run, { goal: 'ending', index: 1, state: 'open' });
    expect(terminal.take()).toContain(hint);
  }
});
