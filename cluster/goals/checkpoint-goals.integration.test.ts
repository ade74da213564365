import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Exercise, readCatalog } from '../../exercises/catalog.ts';
import { coursePath } from '../../exercises/course-path.ts';
import { narrowExports } from '../../grader/boundary/declared/narrow-exports.ts';
import { declaredTypes } from '../../grader/hosting.ts';
import { nightly, nightlyUnless } from '../../test/support/nightly.ts';
import { loadReferences } from '../client/load-references.ts';
import { keepHistoryKey } from '../kubernetes/etcd/compactor.ts';
import { clearGoals } from './engine/clear-goals.ts';
import { listDecisions, readDecisions } from './engine/decisions.ts';
import { getRevision } from './engine/etcd-history.ts';
import { clearGoalState, readGoalState, saveGoalState } from './engine/goal-state.ts';
import { isGoalSetUp, loadRules } from './engine/load-rules.ts';
import { readGoals } from './engine/read-goals.ts';
import { editContainer } from './engine/testing/edit-pods.ts';
import { GoalHarness } from './engine/testing/goal-harness.ts';
import { setUpGoal } from './engine/testing/set-up-goal.ts';

const root = join(import.meta.dirname, '..', '..');
const goals = readGoals(root);
const catalog = readCatalog(root);

/** The other kinds of goal need real containers, so they're tested on a live cluster. */
const repairs: { exercise: Exercise; goal: string }[] = [];
for (const { name } of goals.filter(({ kind, laterStages }) => kind === 'repair' && !laterStages)) {
  const [decisions] = listDecisions(await loadRules(name));
  const exercise = catalog.find(({ id }) => id === decisions?.exercise);
  if (exercise) repairs.push({ exercise, goal: name });
}

/** Sets a goal up on a simulated cluster that runs these modules as the learner's files. */
async function start(name: string, files = {}) {
  const harness = new GoalHarness({ ...(await loadReferences()), ...files }, Object.keys(files));
  const rules = await loadRules(name);
  const cluster = await setUpGoal(goals.find((goal) => goal.name === name)!, rules, harness);
  const plays = await import(`./${name}/plays.ts`);
  const check = () => rules.check(cluster);
  async function solve() {
    await plays.solution(cluster, harness);
    await cluster.waitFor(async () => (await check()) === undefined);
    expect(await check()).toBeUndefined();
    const calls = await readDecisions(cluster, rules.decisions!);
    return calls.map(({ asked, answered }) => `${asked} → ${answered}`);
  }
  return { harness, cluster, plays, check, solve };
}

it.each([...coursePath.core, ...coursePath.later])(
  '$goal shows calls to a file of its own milestone',
  async ({ goal, exercises }) => {
    const rules = await loadRules(goal);
    const decisions = [rules, ...(rules.laterStages ?? [])].flatMap((each) => listDecisions(each));
    expect(decisions).not.toEqual([]);
    expect(exercises).toEqual(expect.arrayContaining(decisions.map(({ exercise }) => exercise)));
  },
);

it.each(coursePath.core)('$goal needs only kubectl and the own cluster', ({ goal }) => {
  const { throwaway, needs, task } = goals.find(({ name }) => name === goal)!;
  expect({ throwaway, needs }).toEqual({});
  expect(task).toContain('```sh\nkubectl ');
});

describe.each(repairs)('$goal', ({ exercise, goal }) => {
  const key = join(root, 'grader', 'answer-keys', exercise.id);
  const others = ['accepted', 'released']
    .filter((folder) => existsSync(join(key, folder)))
    .flatMap((folder) => readdirSync(join(key, folder)).map((file) => `${folder}/${file}`));

  for (const file of ['reference.ts', ...others])
    it(
      `is reached with ${file}, and shows its calls`,
      nightlyUnless(file === 'reference.ts'),
      async () => {
        // Load the module the same way as the cluster does.
        const part = narrowExports(await import(join(key, file)), declaredTypes(exercise));
        const { harness, plays, solve } = await start(goal, { [exercise.id]: part });
        await harness.advanceSeconds(1);
        expect(await solve()).toEqual(
          plays.expectedCalls.map((call: RegExp) => expect.stringMatching(call)),
        );
      },
    );
});

it.each([
  { goal: 'chocolatier', id: 'etcd/mvcc-store' },
  { goal: 'hotel', id: 'etcd/watch' },
  { goal: 'box-office', id: 'apiserver/registry' },
] as const)('$goal has no call to show before the learner has acted', async ({ goal, id }) => {
  const { harness, cluster } = await start(goal, { [id]: (await loadReferences())[id] });
  await harness.advanceSeconds(5);
  expect(await readDecisions(cluster, (await loadRules(goal)).decisions)).toEqual([]);
});

it('shows no calls if the reference solution stood in', async () => {
  expect(await (await start('glassworks')).solve()).toEqual([]);
});

it('records again from the next check, after a restart has ended the recording', async () => {
  const store = (await loadReferences())['etcd/mvcc-store'];
  const { harness, check, solve } = await start('chocolatier', { 'etcd/mvcc-store': store });
  await harness.request({ goalTap: 'clear' });
  await check();
  expect(await solve()).toHaveLength(1);
});

describe.each(['chocolatier', 'hotel'])('the history that %s needs', (name) => {
  it('outlasts the usual compaction', nightly, async () => {
    const { harness, solve } = await start(name);
    await harness.idle(16);
    await solve();
  });

  it('is reported as lost after a manual compaction, and released with the goal', async () => {
    const { harness, cluster, check } = await start(name);
    const isKept = async () =>
      (await cluster.etcd({ call: 'range', key: keepHistoryKey })).count > 0;
    await cluster.etcd({ call: 'compact', revision: await getRevision(cluster) });
    expect(await check()).toContain('etcd has compacted the revisions that you need');
    expect(await isKept()).toBe(true);
    await clearGoals(harness);
    expect(await isKept()).toBe(false);
  });
});

it(
  "car-wash doesn't retry for 16 minutes, and its check doesn't explain why",
  nightly,
  async () => {
    const { harness, cluster, plays, check } = await start('car-wash');
    await plays.nearMiss(cluster, harness);
    await harness.idle(16);
    expect(await check()).toBe('2 of 3 Pods are ready.');
  },
);

it('car-wash shows the change to a Pod that woke the controller', async () => {
  const id = 'controllers/informer-workqueue';
  const { harness, cluster, plays } = await start('car-wash', {
    [id]: (await loadReferences())[id],
  });
  await plays.nearMiss(cluster, harness);
  await harness.advanceSeconds(2);
  const { name } = (await cluster.list('pods'))[0]!.metadata;
  await cluster.patch('pods', name, { metadata: { labels: { retry: 'now' } } });
  await harness.advanceSeconds(2);
  const calls = await readDecisions(cluster, (await loadRules('car-wash')).decisions!);
  expect(calls[1]?.answered).toBe(`calls onUpdate(Pod ${name})`);
});

describe.each([
  { restart: 'a saved file', rebooted: false, lost: ['car-wash'] },
  { restart: '`down` and `up`', rebooted: true, lost: ['car-wash', 'glassworks'] },
])('after $restart', ({ rebooted, lost }) => {
  for (const { goal } of repairs.filter(({ goal }) => !lost.includes(goal)))
    it(`${goal} is neither solved nor spoiled`, nightlyUnless(goal === 'glassworks'), async () => {
      const { harness, cluster, check, solve } = await start(goal);
      await harness.advanceSeconds(2);
      await harness.restart({ rebooted });
      expect(await isGoalSetUp(cluster)).toBe(true);
      expect(await check()).toBeTypeOf('string');
      await solve();
    });

  it.each(lost)('%s asks for a new setup, and says why', async (goal) => {
    const { harness, cluster, plays, check } = await start(goal);
    await plays.nearMiss(cluster, harness);
    await harness.advanceSeconds(5);
    expect(await isGoalSetUp(cluster)).toBe(true);
    await harness.restart({ rebooted });
    expect(await check()).toMatch(/^The cluster restarted.*To start over/);
    expect(await isGoalSetUp(cluster)).toBe(false);
  });
});

it("car-wash asks for a new setup if an earlier version's state has no run ID", async () => {
  const { cluster, check } = await start('car-wash');
  await saveGoalState(cluster, { ...(await readGoalState<object>(cluster)), runId: undefined });
  expect(await check()).toContain('To start over');
});

it('cellar stays solvable if an earlier version saved no state', async () => {
  const { harness, cluster, check, solve } = await start('cellar');
  await clearGoalState(cluster);
  await harness.advanceSeconds(5);
  expect(await check()).toContain('points to the volume `pvc-');
  await solve();
});

it('observatory asks for a new setup if it has the objects of an earlier version', async () => {
  const { harness, cluster, check } = await start('observatory');
  await cluster.delete('pods', 'archive');
  await editContainer({ resources: { requests: { memory: '64Gi' } } })(cluster, harness);
  await harness.advanceSeconds(3);
  expect(await check()).toContain('To start over');
});

it.each([
  { goal: 'ferry', ports: [8080], says: 'no response' },
  { goal: 'clinic', ports: [8080, 8081], says: '0 of 2 Pods are ready' },
])("$goal isn't reached by changing only containerPort", async ({ goal, ports, says }) => {
  const { harness, cluster, check } = await start(goal);
  await editContainer({ ports: ports.map((containerPort) => ({ containerPort })) })(
    cluster,
    harness,
  );
  await harness.advanceSeconds(20);
  expect(await check()).toContain(says);
});
