import { beforeEach, expect, it } from 'vitest';
import { createFixtureContent } from '../../fixture/course.ts';
import { fixtureOutline } from '../../fixture/outline.ts';
import { partialProgress } from '../../fixture/ports.ts';
import type { Goal } from '../../ports.ts';
import { renderApp, small, type TestApp } from '../../testing/render-app.tsx';

const content = createFixtureContent(fixtureOutline);
const [mill, ferry] = content.goals() as [Goal, Goal];
const goals: Goal[] = [
  mill,
  { ...ferry, topics: ['RBAC'] },
  { ...mill, name: 'flood', title: 'The town is under water', kind: 'outage' },
];

let app: TestApp;
beforeEach(() => {
  app = renderApp(
    { progress: partialProgress, real: { content: { ...content, goals: () => goals } } },
    small,
  );
});

it('lists outages under their own heading, and shows no topics', async () => {
  const frame = await app.pressSlowly('r');
  expect(frame).toMatch(/The ferry.*\n *\n Outages *\n.*The town is under water/);
  expect(frame).not.toContain('RBAC');
});

it('narrows the list to a topic, and Esc widens it again without moving the selection', async () => {
  const frame = await app.pressSlowly('r', '/', ...'rbac', 'enter');
  expect(frame).toContain('▸ ○ The ferry');
  expect(frame).not.toContain('The mill');
  expect(await app.pressSlowly('esc')).toMatch(/The mill.*\n.*▸ ○ The ferry/);
  expect(await app.pressSlowly('/', ...'rbac', 'enter', 'enter')).toContain('The Deployment');
});

it('has nothing to open if no goal matches', async () => {
  expect(await app.pressSlowly('r', '/', ...'zzz', 'enter', 'enter', 'n')).not.toContain(
    'stands still',
  );
});

it("finds a goal by its topic in the map's search", async () => {
  // The first match is the RBAC exercise.
  expect(await app.pressSlowly('/', ...'rbac', 'enter', 'n')).toMatch(/▸ .*The ferry stands still/);
});
