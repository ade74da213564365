// What the screen of a goal asks of real clusters. Each game is one sitting, and the tests follow each other as sittings do.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { removeAdvice } from '../../../bin/commands/cluster/goal/wording.ts';
import { GoalManager } from '../../../bin/commands/launch/goal-manager.ts';
import { course } from '../../../bin/testing/course-process.ts';
import {
  findCluster,
  getThrowawayCluster,
  readGoals,
  startCluster,
  stopCluster,
} from '../../../cluster/index.ts';
import { courseRoot } from '../../../grader/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-game-'));
const workspace = join(folder, 'my-cluster');
const throwaway = await getThrowawayCluster(workspace);
const goalOf = (name: string) => readGoals(courseRoot).find((goal) => goal.name === name)!;
const [harbor, castle] = [goalOf('harbor'), goalOf('castle')];
const startOwn = async () => void (await startCluster({ root: workspace, own: [] }));
const newGame = (start = startOwn) => new GoalManager(workspace, start);

beforeAll(() => void course(folder, ['init']));
afterAll(async () => {
  await throwaway.remove();
  await stopCluster(workspace);
  rmSync(folder, { recursive: true, force: true });
});

it('without a cluster, no goal is set up, and a start that fails is told', async () => {
  const game = newGame(() => Promise.reject(new Error('no room')));
  expect([await game.open(harbor), await game.open(castle)]).toEqual([undefined, undefined]);
  await expect(game.setUp(harbor)).rejects.toThrow("can't run on your cluster right now: no room");
  expect(await game.close()).toEqual([]);
});

it('a set-up starts the cluster, and quitting tells that both stay', async () => {
  const game = newGame();
  await game.setUp(harbor);
  expect(await game.close()).toEqual([
    'The goal "harbor" is still set up.',
    removeAdvice,
    expect.stringContaining('Your cluster is still running'),
  ]);
});

it('a throwaway cluster hides the own goal, and goes with the sitting', async () => {
  const game = newGame();
  await game.setUp(castle);
  expect(await (await game.open(castle))!()).toBe("The cluster can't read its objects.");
  expect(await game.open(harbor)).toBeUndefined();
  expect(await game.close()).toEqual([]);
  expect(throwaway.goal).toBeUndefined();
  expect(await findCluster(throwaway.root)).toBeUndefined();
});

it('the next sitting finds the goal, sees its repair, and removes it', async () => {
  const game = newGame();
  const look = (await game.open(harbor))!;
  expect(await game.open(goalOf('bakery'))).toBeUndefined();
  expect(await look()).toContain('still in the harbor');
  const { request } = (await findCluster(workspace))!;
  const url = '/api/v1/namespaces/harbor/configmaps/aurora';
  const headers = { 'content-type': ['application/merge-patch+json'] };
  await request({
    web: { method: 'PATCH', url, headers, body: '{"metadata":{"finalizers":null}}' },
  });
  await expect.poll(look).toBeUndefined();
  await game.leave(harbor);
  expect(await game.open(harbor)).toBeUndefined();
  expect(await game.close()).toEqual([]);
});

it('quitting ends a set-up that is under way, and leaves nothing of it', async () => {
  const game = newGame();
  const ended = expect(game.setUp(harbor)).rejects.toThrow('aborted');
  expect(await game.close()).toEqual([]);
  await ended;
  expect(await newGame().open(harbor)).toBeUndefined();
});
