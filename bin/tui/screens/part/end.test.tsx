import { afterEach, expect, it } from 'vitest';
import { markLessonRead } from '../../../../learner/progress/progress-state.ts';
import { fixtureOutline } from '../../fixture/outline.ts';
import { passAll, stars } from '../../fixture/passes.ts';
import type { FixtureFacts } from '../../fixture/ports.ts';
import { passedRecord } from '../../fixture/records.ts';
import { itemsOf } from '../../session/world.ts';
import { expectGolden } from '../../testing/golden.ts';
import { large, narrow, renderApp, small, type TestApp } from '../../testing/play.tsx';

let app: TestApp;
afterEach(() => app.unmount());

const last = stars.at(-1)!;
const complete = '✓ The core path is complete';

function passAsLast(id: string, size = small, facts: FixtureFacts = {}): void {
  const others = stars.filter((star) => star !== id);
  app = renderApp({ progress: passAll(others, id), ...facts }, size);
  app.ports.save();
  app.ports.verdict({ ...passedRecord, exercise: id });
}

it.each(stars)(
  'with %s as the last ★, ] leads to the last scene and then to the end',
  async (id) => {
    passAsLast(id);
    expect(await app.lastFrame()).toContain('The core path is complete. Press ] for a summary.');
    app.press(']');
    await app.lastFrame();
    expect(app.ports.done).toContain('play scene finale');
    app.press('enter');
    expect(await app.lastFrame()).toContain(complete);
  },
);

it.each([
  ['60x20', narrow],
  ['80x24', small],
  ['120x40', large],
])('the end shows what was built and the ways to go on, at %s', async (name, size) => {
  passAsLast(last, size);
  app.press(']', 'enter');
  const top = await app.lastFrame();
  app.press('G');
  expectGolden(import.meta.dirname, `end-${name}`, `${top}\n${await app.lastFrame()}`);
});

it('a last scene that fails does not keep the learner from the end', async () => {
  passAsLast(last, small, { scene: [new Error('Port 6443 is in use.')] });
  app.press(']');
  expect(await app.lastFrame()).toContain('Port 6443 is in use.');
  app.press('enter');
  expect(await app.lastFrame()).toContain(complete);
});

it('the scene of the last exercise leads to the end, too', async () => {
  passAsLast(last);
  app.press('w', 'enter', 'enter');
  expect(await app.lastFrame()).toContain(complete);
});

it('on the map, c leads to an end that was not seen, and I opens it again', async () => {
  passAsLast(last);
  app.press('esc', 'c', 'esc', 'c', 'enter');
  expect(await app.lastFrame()).toContain(complete);
  app.press('esc', 'c');
  expect(app.session.current().screens.at(-1)!.kind).toBe('lesson');
  app.press('esc', 'I');
  expect(await app.lastFrame()).toContain(complete);
});

it.each([narrow, small, large])(
  'the map of $columns columns calls the end next until it was seen, and then still offers I',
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

it('the map does not offer I before an end is reached', async () => {
  app = renderApp({ progress: passAll(stars.slice(0, -1), last) });
  app.press('esc');
  expect(await app.lastFrame()).toContain('c continue');
  expect(await app.lastFrame()).not.toContain('I built');
});

it('c leads to the end of the course, though no lesson or exercise is left', async () => {
  const items = itemsOf(fixtureOutline);
  const idsOf = (wanted: string) => items.filter(({ kind }) => kind === wanted).map(({ id }) => id);
  const others = idsOf('exercise').filter((id) => id !== last);
  const read = idsOf('lesson').reduce(
    (all, id) => markLessonRead(all, id, 0),
    passAll(others, last),
  );
  const { current, place } = passAll([], last);
  passAsLast(last, small, { progress: { ...read, current, place } });
  app.press('esc', 'j');
  expect(await app.lastFrame()).toContain('Next: The end of the course');
  app.press('c', 'enter');
  expect(await app.lastFrame()).toContain('✓ Your cluster is complete');
});

it('the footer of a passed exercise leaves the room of T to other keys', async () => {
  app = renderApp({ progress: passAll([], last) }, large);
  expect(await app.lastFrame()).toContain('T types');
  app.ports.save();
  app.ports.verdict({ ...passedRecord, exercise: last });
  expect(await app.lastFrame()).not.toContain('T types');
});

it('a learner who quit after the last pass comes back to the end, until they go on', async () => {
  app = renderApp({ progress: passAll(stars, last) });
  expect(await app.lastFrame()).toContain(complete);
  app.press('enter');
  await app.lastFrame();
  const progress = app.ports.progress.read();
  app.unmount();
  app = renderApp({ progress });
  expect(await app.lastFrame()).not.toContain('is complete');
});

it('s saves the page and names the file', async () => {
  app = renderApp({ progress: passAll(stars, last) });
  app.press('s');
  expect(app.ports.done).toContain('save built');
  expect(await app.lastFrame()).toContain('Saved as what-i-built.md');
});

it('an end that was seen is not offered again after a restart', async () => {
  passAsLast(last);
  app.press(']', 'enter', 'esc');
  await app.lastFrame();
  const progress = app.ports.progress.read();
  app.unmount();
  app = renderApp({ progress });
  expect(await app.lastFrame()).not.toContain('The end of the core path');
  expect(app.session.current().world.completed).toBeNull();
});
