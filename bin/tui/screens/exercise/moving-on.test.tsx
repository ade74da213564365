import { expect, it, onTestFinished } from 'vitest';
import { readAssignment } from '../../../../classroom/index.ts';
import { courseRoot, listSimulationParts } from '../../../../grader/index.ts';
import { getCorePath, markSkipped, readCourseOutline } from '../../../../learner/index.ts';
import { withAssignment } from '../../../../learner/plan/follow-assignment.ts';
import { LearnerContext } from '../../../../presenter/index.ts';
import { activateLanguage } from '../../../choose-language.ts';
import { createContentPort } from '../../../commands/launch/content-port.ts';
import { frontScreen } from '../../app-state.ts';
import { createPassedProgress } from '../../fixture/passed-progress.ts';
import type { FixtureOptions } from '../../fixture/ports.ts';
import { passedRecord } from '../../fixture/records.ts';
import { renderApp, type TestApp } from '../../testing/render-app.tsx';

const course = await readCourseOutline(courseRoot);
const { catalog } = course;
const outline = { ...course.outline, isOnLinux: true };
const content = createContentPort(new LearnerContext(course, undefined));
await content.prepare();

let app: TestApp;

const front = () => frontScreen(app.session.current());

async function open(id: string, options: FixtureOptions = {}): Promise<void> {
  app = renderApp({
    outline,
    progress: createPassedProgress([], id),
    real: { content: { ...content, outline: () => options.outline ?? outline } },
    ...options,
  });
  app.ports.simulator.parts = listSimulationParts;
  await app.lastFrame();
}

async function passAndWatch(id: string): Promise<string> {
  await open(id);
  app.ports.saveAndGrade({ ...passedRecord, exercise: id });
  await app.pressSlowly('w');
  return app.lastFrame();
}

const revealAllHints = () => app.press(...'hhhhhhhh', 'esc', 'h');

it("w plays the simulation with the learner's file if there's no scene", async () => {
  await passAndWatch('etcd/raft-leader-election');
  expect(app.ports.calls).toContain(
    'play etcd/raft-log-replication with etcd/raft-leader-election',
  );
});

it.each(['en', 'zh-CN'])(
  "w opens the lesson at its commands if there's no simulation, in %s",
  async (language) => {
    activateLanguage(language);
    onTestFinished(() => void activateLanguage('en'));
    const frame = await passAndWatch('etcd/lease');
    expect(frame).toMatch(/cluster shell.*\$ etcdctl watch.*npx course cluster shell/s);
  },
);

it('after the last hint, s shows the solution and ] moves on', async () => {
  await open('etcd/lease');
  app.press('h', 's');
  expect(await app.lastFrame()).toContain('The solution unlocks once you pass, or after');
  revealAllHints();
  expect(await app.lastFrame()).toContain('press s for the solution, or ] to move on.');
  app.press('s');
  expect(await app.lastFrame()).toContain('Reference solution');
  app.press(']');
  expect(front()).toMatchObject({ kind: 'exercise', id: 'start/warm-up' });
});

it('the last hint of an assigned exercise points to the teacher', async () => {
  const text = JSON.stringify({ exercises: ['etcd/lease'] });
  const assignment = await readAssignment({ text, path: '' }, catalog);
  await open('etcd/lease', { outline: withAssignment(outline, assignment, 0) });
  revealAllHints();
  expect(await app.lastFrame()).toContain('ask your teacher');
  app.press('s');
  expect(await app.lastFrame()).toContain('its solution unlocks once you pass');
});

it('plays the finale with one exercise left, and again once that passes', async () => {
  const ids = getCorePath(outline).flatMap(({ kind, id }) => (kind === 'exercise' ? [id] : []));
  const id = ids.pop()!;
  const before = [`checkpoint ${ids.at(-1)}`, 'lesson controllers/informers-and-queues'];
  await open(id, { progress: markSkipped(createPassedProgress(ids, id), before, 1) });
  app.ports.saveAndGrade({ ...passedRecord, exercise: id, status: 'failed', points: 92 });
  await app.pressSlowly(']', 'y', ']', 'y');
  expect(front()).toMatchObject({ kind: 'exercise', id });
  await app.pressSlowly(']', 'y');
  expect(front()).toMatchObject({ kind: 'scene', id: 'finale' });
  app.press('enter');
  expect(await app.lastFrame()).toMatch(
    /reached the end of the core path.*You wrote 7 components/s,
  );
  app.press('enter');
  expect(front()).toMatchObject({ kind: 'lesson', id: 'addons/the-real-one' });
  await open(id, { progress: { ...app.ports.progress.read(), place: { screen: 'exercise', id } } });
  expect(app.session.current().context.completed).toBeNull();
  app.ports.saveAndGrade({ ...passedRecord, exercise: id });
  expect(await app.lastFrame()).toContain('The core path is complete. Press ] to continue.');
});

it("shows the summary that it announced before another milestone's checkpoint", async () => {
  const scheduler = catalog.filter(({ component }) => component === 'scheduler');
  const [id, ...others] = scheduler.map(({ id }) => id).toReversed();
  await open(id!, { progress: createPassedProgress(['start/warm-up', ...others], id!) });
  app.ports.saveAndGrade({ ...passedRecord, exercise: id!, status: 'failed', points: 92 });
  app.ports.saveAndGrade({ ...passedRecord, exercise: id! });
  expect(await app.lastFrame()).toContain('is complete. Press ] for a summary.');
  await app.pressSlowly(']');
  expect(await app.lastFrame()).toMatch(/✓ .*scheduler is complete/i);
  await app.pressSlowly('enter');
  expect(front()).toMatchObject({ kind: 'checkpoint' });
});
