import { afterEach, expect, it } from 'vitest';
import { markGoalReached } from '../../../../learner/progress/progress-state.ts';
import { fixtureCluster } from '../../fixture/cluster.ts';
import { fixtureContent } from '../../fixture/course.ts';
import { fixtureOutline } from '../../fixture/outline.ts';
import { begunProgress, type FixtureFacts } from '../../fixture/ports.ts';
import { expectGolden } from '../../testing/golden.ts';
import { narrow, renderApp, small, type TestApp } from '../../testing/play.tsx';

let app: TestApp;
afterEach(() => app.unmount());

async function press(...keys: string[]): Promise<string> {
  for (const key of keys) {
    app.press(key);
    await app.lastFrame();
  }
  return app.lastFrame();
}

/** Opens the first goal, which is not set up. */
function openGoal(facts: FixtureFacts = {}, size = small, spoken = false): Promise<string> {
  app = renderApp({ progress: begunProgress, ...facts }, size, spoken);
  return press('r', 'enter');
}

/** The next look finds this. */
function find(missing: string | undefined | Error): Promise<string> {
  app.ports.goals.missing = missing;
  app.ports.pass();
  return app.lastFrame();
}

const kept = () => app.ports.progress.read().goals?.mill;
const content = fixtureContent(fixtureOutline);
const withGoals = (goals: ReturnType<typeof content.goals>) => ({
  real: { content: { ...content, goals: () => goals } },
});

it('one key sets a goal up, and the screen tells what is missing as it changes', async () => {
  expect(await openGoal()).toContain('Press Enter to set up this goal');
  expect(app.ports.done).not.toContain('set up mill');
  expect(await press('enter')).toContain('Not yet: 0 of 2 Pods are ready.');
  expect(await find('1 of 2 Pods are ready.')).toContain('Not yet: 1 of 2');
  expect(kept()).toEqual({ hints: 0 });
});

it('without a shell, a goal does not promise a cluster', async () => {
  const picture = await openGoal({ real: { noShell: 'No shell.' } });
  expect(picture).toContain("Goals need the installed course's cluster.");
  expect(picture).not.toContain('starts a cluster');
});

it('hints come one by one, also where the text must scroll for them', async () => {
  await openGoal({}, { columns: 60, rows: 16 });
  const first = await press('enter', 'h');
  expect(first).toContain('Hint 1 of 2');
  expect(first).not.toContain('Hint 2 of 2');
  expect(await press('h')).toContain('Hint 2 of 2');
  expect(await press('h')).toContain("You've seen all the hints.");
  expect(kept()).toEqual({ hints: 2 });
});

it('a goal that is reached is kept and explained, and leads to its lesson and the next goal', async () => {
  await openGoal();
  await press('enter');
  expectGolden(import.meta.dirname, 'reached-80x24', await find(undefined));
  expect(kept()?.reachedAt).toBeDefined();
  await press('l');
  expect(app.ports.progress.read().place).toMatchObject({ id: 'etcd/revisions' });
  expect(await press('esc', 'enter')).toMatch(
    /Goals › The ferry.*Press Enter to set up this goal/s,
  );
});

it('the Pods of the goal are seen, and K shows its namespace', async () => {
  const cluster = fixtureCluster();
  await openGoal({ cluster, ...withGoals([{ ...content.goals()[0]!, name: 'default' }]) }, narrow);
  await press('enter');
  while (cluster.pass());
  expectGolden(import.meta.dirname, 'playing-60x20', await app.lastFrame());
  expect(await press('K')).toContain('namespace default');
  expect(await press('esc')).toMatch(/web-.*Not yet/s);
});

it('a task that builds lists its demands, a line each', async () => {
  await openGoal();
  await press('enter');
  const picture = await find('There is no Service.\n✓ two Pods run\n○ a Service leads to them');
  expect(picture).toMatch(/Not yet: There is no Service\. *\n ✓ two Pods run *\n ○ a Service/);
});

it('a shell opens in this terminal, and in a pane only inside tmux', async () => {
  await openGoal();
  expect(await press('s')).toContain("The goal isn't set up");
  expect(await press('enter', 's', 't')).toContain("isn't running inside tmux");
  expect(app.ports.done.filter((each) => /shell|pane/.test(each))).toEqual(['shell for mill']);
  app.unmount();
  await openGoal({ hasPanes: true });
  await press('enter', 't');
  expect(app.ports.done).toContain('open pane');
});

it('Esc says how a goal is removed, the goal goes on when it is opened again, and x removes it', async () => {
  await openGoal();
  expect(await press('enter', 'esc')).toContain('open it and press x');
  await find(undefined);
  expect(kept()?.reachedAt).toBeUndefined();
  await find('1 of 2');
  expect(await press('enter')).toContain('Not yet: 1 of 2');
  expect(await press('x')).toMatch(/Press Enter to set up this goal.*Goal removed/s);
  expect(app.ports.done.filter((each) => each.endsWith(' mill'))).toEqual([
    'set up mill',
    'leave mill',
  ]);
});

it('a goal that is half set up is not taken for reached', async () => {
  await openGoal();
  let resolve = () => {};
  const promise = new Promise<void>((done) => {
    resolve = done;
  });
  Object.assign(app.ports.goals, { missing: undefined, meanwhile: () => promise });
  await press('enter', 'esc', 'enter');
  app.ports.goals.missing = 'No Pod is ready.';
  resolve();
  expect(await app.lastFrame()).toContain('Not yet: No Pod is ready.');
  expect(kept()?.reachedAt).toBeUndefined();
});

it('trouble with the cluster is told, and Enter tries again', async () => {
  await openGoal();
  app.ports.goals.meanwhile = () => Promise.reject(new Error('No room.\nClose a program.'));
  expect(await press('enter')).toMatch(/No room\. *\n Close a program\..*Enter set up/s);
  app.ports.goals.meanwhile = async () => {};
  expect(await press('enter')).toContain('Not yet');
  expect(await find(new Error('Your cluster has stopped.'))).toMatch(/has stopped.*Enter set up/s);
});

it('for a screen reader, only what is missing changes by itself', async () => {
  const cluster = fixtureCluster();
  const goals = withGoals([{ ...content.goals()[0]!, name: 'default' }]);
  await openGoal({ cluster, ...goals }, small, true);
  const before = await press('enter');
  while (cluster.pass());
  expect(await app.lastFrame()).toBe(before);
  expectGolden(import.meta.dirname, 'spoken-80x24', before);
});

it('of forty goals the map has the next three, the list has all, and a search finds each', async () => {
  const forty = Array.from({ length: 40 }, (_, at) => ({
    ...content.goals()[0]!,
    name: `goal-${at}`,
    title: `Place ${at}.`,
  }));
  app = renderApp({ progress: markGoalReached(begunProgress, 'goal-0', 0), ...withGoals(forty) });
  const map = await press('a', 'G');
  expect(map.match(/(?<=goal +)Place \d+/g)).toEqual(['Place 1', 'Place 2', 'Place 3']);
  expect(map).toContain('1 of 40 reached');
  expect(await press('r')).toContain('▸ ○ Place 1.');
  expect(await press('G', 'enter')).toContain('Goals › Place 39.');
  expect(await press('esc', 'esc', '/', ...'goal-27', 'enter', 'enter')).toContain('› Place 27.');
  expect(await press('esc', 'esc')).toMatch(/▸ +○ goal +Place 1\./);
});
