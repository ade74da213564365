import { afterEach, expect, it } from 'vitest';
import { markLessonRead } from '../../../../learner/progress/progress-state.ts';
import { fixtureOutline } from '../../fixture/outline.ts';
import { passAll, stars } from '../../fixture/passes.ts';
import type { FixtureFacts } from '../../fixture/ports.ts';
import { passedRecord } from '../../fixture/records.ts';
import { itemsOf } from '../../session/world.ts';
import { expectGolden } from '../../testing/golden.ts';
import { large, narrow, type Play, play, small } from '../../testing/play.tsx';

let stage: Play;
afterEach(() => stage.end());

const last = stars.at(-1)!;
const complete = '✓ The core path is complete';

function passAsLast(id: string, size = small, facts: FixtureFacts = {}): void {
  const others = stars.filter((star) => star !== id);
  stage = play({ progress: passAll(others, id), ...facts }, size);
  stage.ports.save();
  stage.ports.verdict({ ...passedRecord, exercise: id });
}

it.each(stars)(
  'with %s as the last ★, ] leads to the last scene and then to the end',
  async (id) => {
    passAsLast(id);
    expect(await stage.picture()).toContain('The core path is complete. Press ] for a summary.');
    stage.press(']');
    await stage.picture();
    expect(stage.ports.done).toContain('play scene finale');
    stage.press('enter');
    expect(await stage.picture()).toContain(complete);
  },
);

it.each([
  ['60x20', narrow],
  ['80x24', small],
  ['120x40', large],
])('the end shows what was built and the ways to go on, at %s', async (name, size) => {
  passAsLast(last, size);
  stage.press(']', 'enter');
  const top = await stage.picture();
  stage.press('G');
  expectGolden(import.meta.dirname, `end-${name}`, `${top}\n${await stage.picture()}`);
});

it('a last scene that fails does not keep the learner from the end', async () => {
  passAsLast(last, small, { scene: [new Error('Port 6443 is in use.')] });
  stage.press(']');
  expect(await stage.picture()).toContain('Port 6443 is in use.');
  stage.press('enter');
  expect(await stage.picture()).toContain(complete);
});

it('the scene of the last exercise leads to the end, too', async () => {
  passAsLast(last);
  stage.press('w', 'enter', 'enter');
  expect(await stage.picture()).toContain(complete);
});

it('on the map, c leads to an end that was not seen, and I opens it again', async () => {
  passAsLast(last);
  stage.press('esc', 'c', 'esc', 'c', 'enter');
  expect(await stage.picture()).toContain(complete);
  stage.press('esc', 'c');
  expect(stage.session.current().screens.at(-1)!.kind).toBe('lesson');
  stage.press('esc', 'I');
  expect(await stage.picture()).toContain(complete);
});

it.each([narrow, small, large])(
  'the map of $columns columns calls the end next until it was seen, and then still offers I',
  async (size) => {
    passAsLast(last, size);
    stage.press('esc', 'j');
    expect(await stage.picture()).toContain('Next: The end of the core path (press c)');
    expect(await stage.picture()).not.toMatch(/next: (?!The end)/);
    stage.press('c', 'enter', 'esc');
    expect(await stage.picture()).not.toContain('The end of the core path');
    expect(await stage.picture()).toContain('I built');
  },
);

it('the map does not offer I before an end is reached', async () => {
  stage = play({ progress: passAll(stars.slice(0, -1), last) });
  stage.press('esc');
  expect(await stage.picture()).toContain('c continue');
  expect(await stage.picture()).not.toContain('I built');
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
  stage.press('esc', 'j');
  expect(await stage.picture()).toContain('Next: The end of the course');
  stage.press('c', 'enter');
  expect(await stage.picture()).toContain('✓ Your cluster is complete');
});

it('the footer of a passed exercise leaves the room of T to other keys', async () => {
  stage = play({ progress: passAll([], last) }, large);
  expect(await stage.picture()).toContain('T types');
  stage.ports.save();
  stage.ports.verdict({ ...passedRecord, exercise: last });
  expect(await stage.picture()).not.toContain('T types');
});

it('a learner who quit after the last pass comes back to the end, until they go on', async () => {
  stage = play({ progress: passAll(stars, last) });
  expect(await stage.picture()).toContain(complete);
  stage.press('enter');
  await stage.picture();
  const progress = stage.ports.progress.read();
  stage.end();
  stage = play({ progress });
  expect(await stage.picture()).not.toContain('is complete');
});

it('s saves the page and names the file', async () => {
  stage = play({ progress: passAll(stars, last) });
  stage.press('s');
  expect(stage.ports.done).toContain('save built');
  expect(await stage.picture()).toContain('Saved as what-i-built.md');
});

it('an end that was seen is not offered again after a restart', async () => {
  passAsLast(last);
  stage.press(']', 'enter', 'esc');
  await stage.picture();
  const progress = stage.ports.progress.read();
  stage.end();
  stage = play({ progress });
  expect(await stage.picture()).not.toContain('The end of the core path');
  expect(stage.session.current().world.completed).toBeNull();
});
