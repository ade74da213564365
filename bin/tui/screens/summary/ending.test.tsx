import { expect, it } from 'vitest';
import { firstOutageId } from '../../../../exercises/index.ts';
import { itemsOf } from '../../../../learner/index.ts';
import { markGoalReached, markLessonRead } from '../../../../learner/progress/progress-state.ts';
import { createFixtureContent } from '../../fixture/course.ts';
import { fixtureOutline } from '../../fixture/outline.ts';
import { corePathIds, createPassedProgress } from '../../fixture/passed-progress.ts';
import type { FixtureOptions } from '../../fixture/ports.ts';
import { passedRecord } from '../../fixture/records.ts';
import { expectGolden } from '../../testing/golden.ts';
import { large, narrow, renderApp, sizes, small, type TestApp } from '../../testing/render-app.tsx';

let app: TestApp;

const last = corePathIds.at(-1)!;
const completeTitle = '✓ The core path is complete';

function passAsLast(id: string, size = small, options: FixtureOptions = {}): void {
  const others = corePathIds.filter((star) => star !== id);
  app = renderApp({ progress: createPassedProgress(others, id), ...options }, size);
  app.ports.saveAndGrade({ ...passedRecord, exercise: id });
}

it.each(corePathIds)(
  'with %s as the last core path exercise, ] leads to the final scene and then the summary',
  async (id) => {
    passAsLast(id);
    expect(await app.lastFrame()).toContain('The core path is complete. Press ] to continue.');
    app.press(']');
    await app.lastFrame();
    expect(app.ports.calls).toContain('play scene finale');
    app.press('enter');
    expect(await app.lastFrame()).toContain(completeTitle);
  },
);

it.each(sizes)(
  'the final summary shows what was built and what to do next at %s',
  async (name, size) => {
    passAsLast(last, size);
    app.press(']', 'enter');
    const top = await app.lastFrame();
    app.press('G');
    expectGolden(import.meta.dirname, `end-${name}`, `${top}\n${await app.lastFrame()}`);
  },
);

it('reaches the summary even if the final scene fails', async () => {
  passAsLast(last, small, { scene: [new Error('Port 6443 is in use.')] });
  app.press(']');
  expect(await app.lastFrame()).toContain('Port 6443 is in use.');
  app.press('enter');
  expect(await app.lastFrame()).toContain(completeTitle);
});

it("also reaches the summary from the last exercise's scene", async () => {
  passAsLast(last);
  app.press('w', 'enter', 'enter');
  expect(await app.lastFrame()).toContain(completeTitle);
});

it('on the home screen, c opens an unseen summary and I reopens it', async () => {
  passAsLast(last);
  app.press('esc', 'c', 'esc', 'c', 'enter');
  expect(await app.lastFrame()).toContain(completeTitle);
  app.press('esc', 'c');
  expect(app.session.current().screens.at(-1)!.kind).toBe('lesson');
  app.press('esc', 'I');
  expect(await app.lastFrame()).toContain(completeTitle);
});

it.each([narrow, small, large])(
  "at $columns columns, offers the summary as the next step until it's seen, and I afterwards",
  async (size) => {
    passAsLast(last, size);
    app.press('esc', 'j');
    expect(await app.lastFrame()).toContain('Next: The end of the core path (press c)');
    expect(await app.lastFrame()).not.toMatch(/next: (?!The end)/);
    app.press('c', 'enter', 'esc');
    expect(await app.lastFrame()).not.toContain('The end of the core path');
    expect(await app.lastFrame()).toContain('I built');
  },
);

it("doesn't offer I before the core path is complete", async () => {
  app = renderApp({ progress: createPassedProgress(corePathIds.slice(0, -1), last) });
  app.press('esc');
  expect(await app.lastFrame()).toContain('c continue');
  expect(await app.lastFrame()).not.toContain('I built');
});

it('c opens the course summary even though no lesson or exercise is left', async () => {
  const items = itemsOf(fixtureOutline);
  const idsOf = (wanted: string) => items.filter(({ kind }) => kind === wanted).map(({ id }) => id);
  const others = idsOf('exercise').filter((id) => id !== last);
  const read = idsOf('lesson').reduce(
    (all, id) => markLessonRead(all, id, 0),
    createPassedProgress(others, last),
  );
  const { current, place } = createPassedProgress([], last);
  passAsLast(last, small, { progress: { ...read, current, place } });
  app.press('esc', 'j');
  expect(await app.lastFrame()).toContain('Next: The end of the course');
  app.press('c', 'enter');
  expect(await app.lastFrame()).toContain('✓ Your cluster is complete');
});

it('drops T from the footer once the exercise passes', async () => {
  app = renderApp({ progress: createPassedProgress([], last) }, large);
  expect(await app.lastFrame()).toContain('T types');
  app.ports.saveAndGrade({ ...passedRecord, exercise: last });
  expect(await app.lastFrame()).not.toContain('T types');
});

it('reopens on the summary after quitting right after the last pass, until the learner moves on', async () => {
  app = renderApp({ progress: createPassedProgress(corePathIds, last) });
  expect(await app.lastFrame()).toContain(completeTitle);
  app.press('enter');
  await app.lastFrame();
  const progress = app.ports.progress.read();
  app = renderApp({ progress });
  expect(await app.lastFrame()).not.toContain('is complete');
});

it('s saves the summary and shows the file name', async () => {
  app = renderApp({ progress: createPassedProgress(corePathIds, last) });
  app.press('s');
  expect(app.ports.calls).toContain('save built');
  expect(await app.lastFrame()).toContain('Saved as what-i-built.md');
});

it("doesn't offer a summary that was already seen after a restart", async () => {
  passAsLast(last);
  app.press(']', 'enter', 'esc');
  await app.lastFrame();
  const progress = app.ports.progress.read();
  app = renderApp({ progress });
  expect(await app.lastFrame()).not.toContain('The end of the core path');
  expect(app.session.current().context.completed).toBeNull();
});

const content = createFixtureContent(fixtureOutline);
const outages = [firstOutageId, 'flood'].map(
  (name) =>
    ({ ...content.goals()[0]!, name, title: `The ${name} is down`, kind: 'outage' }) as const,
);
const withOutages = { real: { content: { ...content, goals: () => outages } } };

it.each([
  ['final scene', ['G']],
  ['summary', ['enter']],
])('o leads from the %s to the first outage', async (_, keys) => {
  passAsLast(last, small, withOutages);
  app.press(']');
  await app.lastFrame();
  app.press(...keys);
  expect(await app.lastFrame()).toContain('Press o to go on call');
  app.press('o');
  expect(await app.lastFrame()).toContain(`Goals › The ${firstOutageId} is down`);
});

it('o leads to another outage once the first is reached, and says what the computer lacks', async () => {
  const progress = markGoalReached(createPassedProgress(corePathIds, last), firstOutageId, 1);
  app = renderApp({ progress, ...withOutages });
  app.ports.goals.describeObstacle = () => "kubectl isn't installed.";
  app.press('o');
  await app.lastFrame();
  expect(await app.lastFrame()).toMatch(/The flood is down.*kubectl isn't installed/s);
});

it('the map shows no time left right after the finish', async () => {
  passAsLast(last);
  app.press(']', 'enter', 'esc');
  expect((await app.lastFrame()).split('\n')[0]).toMatch(/core path .* 5 of 5 built *$/);
});
