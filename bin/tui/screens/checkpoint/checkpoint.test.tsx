import { beforeEach, describe, expect, it } from 'vitest';
import { readAssignment } from '../../../../classroom/index.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { readCourseOutline } from '../../../../learner/outline/course-outline.ts';
import { getCorePath } from '../../../../learner/outline/outline.ts';
import { withAssignment } from '../../../../learner/plan/follow-assignment.ts';
import { recordGrading } from '../../../../learner/progress/exercise-progress.ts';
import { answerQuestion, noProgress } from '../../../../learner/progress/progress-state.ts';
import { LearnerContext } from '../../../../presenter/index.ts';
import { formatKubectlInstall } from '../../../commands/cluster/installed-programs.ts';
import { createContentPort } from '../../../commands/launch/content-port.ts';
import { getNextTitle } from '../../../commands/launch/exit-summary.ts';
import { frontScreen } from '../../app-state.ts';
import { passedRecord } from '../../fixture/records.ts';
import { expectGolden } from '../../testing/golden.ts';
import { narrow, renderApp, small, type TestApp } from '../../testing/render-app.tsx';

const course = await readCourseOutline(courseRoot);
const { outline } = course;
const content = createContentPort(new LearnerContext(course, undefined));
await content.prepare();
const exercises = getCorePath(outline).flatMap(({ kind, id }) => (kind === 'exercise' ? [id] : []));
const fit = 'scheduler/node-resources-fit';

let app: TestApp;

const front = () => frontScreen(app.session.current());

/** Passes the core path up to an exercise, the last one while its screen is open. */
async function passUpTo(
  id: string,
  start = noProgress,
  size = small,
  followed = outline,
): Promise<void> {
  const passed = { status: 'passed', points: 100, maxPoints: 100 } as const;
  const before = exercises
    .slice(0, exercises.indexOf(id))
    .reduce((progress, exercise) => recordGrading(progress, { ...passed, exercise }, 1), start);
  const progress = { ...before, place: { screen: 'exercise', id } } as const;
  app = renderApp(
    { outline, progress, real: { content: { ...content, outline: () => followed } } },
    size,
  );
  await app.lastFrame();
  app.ports.saveAndGrade({ ...passedRecord, exercise: id });
}

const answerAll = () => app.press('1', 'enter', '1', 'enter', '1', 'enter');

const listSetUps = (): string[] => app.ports.calls.filter((call) => call.startsWith('set up'));

async function startTask(): Promise<void> {
  answerAll();
  app.press('enter');
  await app.lastFrame();
}

async function reachTask(): Promise<void> {
  Object.assign(app.ports.goals, { missing: undefined, debrief: 'Your function decided.' });
  app.ports.runTimers();
  await app.lastFrame();
}

/** Quits, and launches again with the same progress and a stopped cluster. */
function relaunch(): Promise<string> {
  app.session.close();
  app = renderApp({ outline, progress: app.ports.progress.read(), real: { content } });
  return app.lastFrame();
}

it('leads from a pass through the questions and the goal to the next lesson', async () => {
  await passUpTo(fit, answerQuestion(noProgress, 'scheduler/resources', 'both-short', 9));
  expect(await app.lastFrame()).toContain('Press ] for a 10-minute checkpoint');
  app.press(']');
  expectGolden(import.meta.dirname, 'question-80x24', await app.lastFrame());
  answerAll();
  expectGolden(import.meta.dirname, 'goal-80x24', await app.lastFrame());
  app.press('enter');
  await app.lastFrame();
  expect(listSetUps()).toEqual(['set up observatory']);
  await reachTask();
  expect(await app.lastFrame()).toMatch(/Your function decided.*to continue the course/s);
  app.press('enter');
  expectGolden(import.meta.dirname, 'takeaways-80x24', await app.lastFrame());
  app.press('enter');
  expect(front()).toMatchObject({ kind: 'lesson', id: 'controllers/replicasets' });
});

it.each([
  { isReached: false, row: /○ Checkpoint 1 +task skipped/ },
  { isReached: true, row: /● Checkpoint 1 +10 min/ },
])('] continues from the task, and the map shows $row', async ({ isReached, row }) => {
  await passUpTo(fit);
  app.press(']');
  await startTask();
  if (isReached) await reachTask();
  expect(await app.lastFrame()).toMatch(isReached ? /Enter continue/ : /Checkpoint 1 ›.*\] skip/s);
  await app.pressSlowly(']', ...(isReached ? [] : ['y']), ']');
  expect(front()).toMatchObject({ kind: 'lesson', id: 'controllers/replicasets' });
  app.press('esc', 'up');
  expect(await app.lastFrame()).toMatch(row);
});

it.each(['1', '2', '3'])(
  'shows the correct choice after answer %s, and saves one try',
  async (digit) => {
    await passUpTo(fit, noProgress, narrow);
    app.press(']', digit);
    const [, correct] = /✓ (\d)\./.exec(await app.lastFrame())!;
    app.press(correct!, 'G');
    expect(await app.lastFrame()).toContain(
      digit === correct ? '✓ Correct.' : `The answer is ${correct}.`,
    );
    expect(app.ports.calls.filter((call) => call.startsWith('save review'))).toHaveLength(1);
  },
);

it("isn't skipped by repeated presses, and can be reopened from the map after a skip", async () => {
  await passUpTo(fit);
  app.press(']', ']', ']', ']');
  expect(await app.lastFrame()).toContain('Skip “Checkpoint 1”?');
  await app.pressSlowly('y', 'enter');
  expect(front()).toMatchObject({ kind: 'lesson', id: 'controllers/replicasets' });
  app.press('esc', 'up', 'enter');
  expect(await app.lastFrame()).toContain('Checkpoint 1 › Schedule a Pod');
});

it("stays its milestone's on the map, and isn't offered by an exercise that passes early", async () => {
  await passUpTo(fit);
  app.press('esc');
  expect(await app.lastFrame()).toMatch(/milestone 1 of 8.*Next: Checkpoint 1/s);
  const place = { screen: 'exercise', id: 'etcd/watch' } as const;
  app = renderApp({
    outline,
    progress: { ...app.ports.progress.read(), place },
    real: { content },
  });
  await app.lastFrame();
  app.ports.saveAndGrade({ ...passedRecord, exercise: place.id });
  expect(await app.lastFrame()).toContain('Next: Checkpoint 1 (press ])');
});

it('counts the questions that are left when the learner returns', async () => {
  await passUpTo(fit);
  app.press(']', '1');
  expect(await relaunch()).toContain('2 questions are left, then a task');
});

it('opens on the next launch after the pass', async () => {
  await passUpTo(fit);
  expect(await relaunch()).toContain('Question 1 of 3');
});

describe.each([
  { from: 'the pass', keys: [']'], next: 'Checkpoint 1' },
  { from: 'the map after a skip', keys: [']', ']', 'y', ']', 'esc', 'up', 'enter'], next: null },
])('opened from $from, the next launch', ({ keys, next }) => {
  beforeEach(async () => {
    await passUpTo(fit);
    app.press(...keys);
  });

  it('continues with the next question, and then with the offer', async () => {
    for (const text of ['Question 2 of 3', 'Question 3 of 3', 'Now try it on a cluster']) {
      app.press('1');
      expect(await relaunch()).toContain(text);
    }
    expect(getNextTitle(outline, app.ports.progress.read())).toBe(next);
  });

  it.each([[[]], [['L', 'G']], [['K']]])(
    'returns to the task after %j, without resetting it',
    async (detour) => {
      await startTask();
      app.press(...detour);
      await relaunch();
      expect(front()).toMatchObject({ kind: 'goal', isCheckpoint: true });
      expect(listSetUps()).toEqual([]);
    },
  );

  it('moves on once the task is reached', async () => {
    await startTask();
    await reachTask();
    await relaunch();
    expect(front()).toMatchObject({ kind: 'lesson', id: 'controllers/replicasets' });
  });
});

it('says on the map that kubectl is missing, long before the questions', async () => {
  await passUpTo(exercises[0]!);
  app.ports.goals.describeObstacle = () => 'Install kubectl first.';
  app.press(']');
  expect(await app.lastFrame()).toMatch(/Checkpoint 1 +needs kubectl/);
});

it.each([
  ['linux', 'x64', 'linux/amd64'],
  ['darwin', 'arm64', 'darwin/arm64'],
] as const)('shows the install commands for %s on %s unwrapped', async (platform, arch, path) => {
  await passUpTo(fit);
  const commands = formatKubectlInstall({ platform, arch });
  app.ports.goals.describeObstacle = () => `To install it: ${commands}`;
  app.press(']');
  answerAll();
  const unindent = (text: string): string => text.replace(/^ +| +$/gm, '');
  expect(commands).toContain(`/bin/${path}/kubectl`);
  expect(unindent(await app.lastFrame())).toContain(unindent(commands));
});

it('waits at the offer until kubectl is installed', async () => {
  await passUpTo(fit);
  app.ports.goals.describeObstacle = () => 'Install kubectl first.';
  app.press(']');
  await startTask();
  expect(await app.lastFrame()).toMatch(/Install kubectl first.*press \] to skip/s);
  app.ports.goals.describeObstacle = () => null;
  app.press('enter');
  await app.lastFrame();
  expect(listSetUps()).toHaveLength(1);
});

it("comes before the finale, and doesn't come back after it", async () => {
  await passUpTo(exercises.at(-1)!);
  app.press(']');
  expect(front().kind).toBe('checkpoint');
  await app.pressSlowly(']', 'y', ']');
  expect(front()).toMatchObject({ kind: 'scene', id: 'finale' });
  await relaunch();
  expect(await app.lastFrame()).toContain('The core path is complete');
});

describe('in an assignment', () => {
  async function passAssignedUpTo(id: string, assigned: readonly string[]): Promise<void> {
    const file = { text: JSON.stringify({ exercises: assigned }), path: '' };
    const assignment = await readAssignment(file, course.catalog);
    await passUpTo(id, noProgress, small, withAssignment(outline, assignment, 0));
  }

  it('says that the work is ready before the last checkpoint, and then returns to the map', async () => {
    await passAssignedUpTo(fit, exercises.slice(0, 2));
    expect(await app.lastFrame()).toContain('Ready for npx course hand-in. Next: Checkpoint 1');
    app.press('esc');
    expect(await app.lastFrame()).toMatch(/Checkpoint 1 .*hand-in\. Next: Checkpoint 1/s);
    app.press('c');
    expect(await app.lastFrame()).toMatch(/Question 1 of 3.*Ready for npx course hand-in/s);
    await startTask();
    await reachTask();
    app.press('enter', 'enter');
    expect(front().kind).toBe('home');
    expect(await app.lastFrame()).toContain('Your assignment is done.');
  });

  it('leads from the last checkpoint of the core path to the finale', async () => {
    await passAssignedUpTo(exercises.at(-1)!, exercises.slice(-2));
    expect(await app.lastFrame()).toContain('Ready for npx course hand-in. Next: Checkpoint 8');
    app.press(']');
    await app.lastFrame();
    await app.pressSlowly(']', 'y', ']');
    expect(front()).toMatchObject({ kind: 'scene', id: 'finale' });
  });
});
