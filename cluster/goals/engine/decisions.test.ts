import { expect, it } from 'vitest';
import { readDecisions } from './decisions.ts';
import type { GoalCluster } from './goal-cluster.ts';

const exercise = 'addons/cluster-dns';
const decisions = { exercise, listens: ['answer'], summarize: async () => [undefined] };
const told = [
  { exercise, name: 'answer', args: ['stock.mall', { ttl: 5 }], result: [], wrote: [] },
  { exercise, name: 'answer', args: ['idle'], wrote: [] },
].map((call) => JSON.stringify(call));
const cluster = { connection: { request: async () => ({ told }) } } as unknown as GoalCluster;

it("shows a failing stage's latest call if the goal recognizes none", async () => {
  expect(await readDecisions(cluster, decisions, 'read')).toMatchObject([
    { exercise, asked: 'answer("stock.mall", …)', answered: '[]' },
  ]);
});

it('leaves such calls out of a debrief', async () => {
  expect(await readDecisions(cluster, decisions)).toEqual([]);
});
