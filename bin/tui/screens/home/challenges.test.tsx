import { expect, it } from 'vitest';
import { challenges } from '../../../../exercises/etcd/raft-log-replication/simulation/challenges.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { readCourseOutline } from '../../../../learner/outline/course-outline.ts';
import { itemsOf } from '../../../../learner/outline/outline.ts';
import { mergeProgress } from '../../../../learner/progress/merge-progress.ts';
import { markEndSeen, noProgress } from '../../../../learner/progress/progress-state.ts';
import {
  createSimulatorPort,
  hasWon,
  LearnerContext,
  listChallenges,
  type SimulationState,
} from '../../../../presenter/index.ts';
import { createContentPort } from '../../../commands/launch/content-port.ts';
import { frontScreen } from '../../app-state.ts';
import { renderApp } from '../../testing/render-app.tsx';

const course = await readCourseOutline(courseRoot);
const { outline } = course;
const context = new LearnerContext(course, undefined);
const real = { content: createContentPort(context), simulator: createSimulatorPort(context) };
const progress = markEndSeen({ ...noProgress, place: { screen: 'home', id: 'x' } }, 'moved-on');

it("lists every one of the simulation's challenges", () => {
  const ids = listChallenges(itemsOf(outline)).map(({ id }) => id);
  expect(ids).toEqual(challenges.map(({ id }) => id));
});

it('opens a challenge from the map, and marks its win without changing anything else', async () => {
  const app = renderApp({ outline, progress, real });
  const simulation = () => frontScreen(app.session.current()) as SimulationState;
  const map = await app.pressSlowly('/', ...'forget votes', 'enter');
  expect(map).toMatch(/○ Raft challenge 3: Forget votes +optional/);
  app.press('enter');
  await expect.poll(app.lastFrame).toContain('Challenge 3: A node now forgets');
  expect(await app.pressSlowly('n')).toMatch(/Challenge 3: A node now forgets.*only one run/s);

  for (const id of ['hold-3', 'wait', 'cut-1', 'stop-2', 'start-2', 'wait']) {
    const count = simulation().moments.length;
    const { choices } = simulation().moments.at(-1)!;
    app.press(...choices.map(() => 'up'));
    app.press(
      ...choices
        .slice(
          0,
          choices.findIndex((each) => each.id === id),
        )
        .map(() => 'down'),
    );
    app.press('enter');
    await expect.poll(() => simulation().moments.length).toBe(count + 1);
  }
  const marked = await app.pressSlowly('esc');
  expect(marked).toMatch(/● Raft challenge 3: Forget votes +won/);
  expect(marked.split('\n')[0]).toBe(map.split('\n')[0]);
  const saved = app.ports.progress.read();
  expect(saved.current).toBeNull();
  expect(hasWon('forgetful', mergeProgress(noProgress, saved))).toBe(true);
});

it('lists optional rows after the checkpoints of their milestones', async () => {
  const frame = await renderApp(
    { outline, progress, real },
    { columns: 80, rows: 300 },
  ).lastFrame();
  expect(frame).toMatch(/Checkpoint \d+.*\n.*goal +Ship your own app/);
  expect(frame).toMatch(/Checkpoint \d+.*\n.*Raft challenge 1/);
});
