// Each release played `mall` up to its second stage, and then its throwaway cluster was stopped.
// 0.12.0 also did that with `tea-room`, on the learner's own cluster, and left `campsite` after
// creating the ConfigMap `my-note`. 0.13.0 passed the first stage of the final project instead.
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { getThrowawayCluster, stopCluster } from '../../../cluster/index.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { nightly } from '../../support/nightly.ts';
import { unpackStoredData } from './stored-data.ts';

const stored = unpackStoredData();

async function restoreGoal(source: string, target = '.course/throwaway') {
  const folder = createTempDir('course-stored-goal-');
  course(folder, ['init']);
  const workspace = join(folder, 'my-cluster');
  const cluster = (...args: string[]) => course(workspace, ['cluster', ...args]);
  const throwaway = await getThrowawayCluster(workspace);
  onTestFinished(() => throwaway.remove());
  onTestFinished(async () => void (await stopCluster(workspace)));
  stored.copy(`goals/${source}`, join(workspace, target));
  return { cluster, throwaway };
}

it('continues a goal of f5bf1fd4 in the same stage, also after cluster down', async () => {
  const { cluster, throwaway } = await restoreGoal('f5bf1fd4/throwaway');
  expect(cluster('goal', 'mall', '--check').out).toContain('Stage 2 of 3');
  expect(cluster('get', 'namespaces').out).toContain('mall');
  expect(cluster('goal', 'mall', '--restart-stage', '--no-wait')).toMatchObject({
    code: 2,
    err: expect.stringContaining('no copy'),
  });
  expect(cluster('down').out).toContain('your work is saved');
  expect(await throwaway.isRunning()).toBe(false);
  expect(cluster('goal', 'mall', '--check').out).toContain('Stage 2 of 3');
});

it('begins a stage again from the copy that 0.12.0 made', nightly, async () => {
  const { cluster } = await restoreGoal('0.12.0/throwaway');
  expect(cluster('goal', 'mall', '--check').out).toContain('Stage 2 of 3');
  expect(cluster('goal', 'mall', '--restart-stage', '--no-wait')).toMatchObject({
    code: 0,
    out: expect.stringContaining('Stage 2 of 3'),
  });
  // The learner's answer to the first stage.
  expect(cluster('get', 'ingresses', '-n', 'mall').out).toContain('cinema.mall.example');
});

it("continues 0.12.0's tea-room on the learner's own cluster, and restarts it on a throwaway", async () => {
  const { cluster, throwaway } = await restoreGoal('0.12.0/tea-room', '.course/cluster');
  expect(cluster('goal').out).toMatch(/▸ tea-room.*\n +in progress, at stage 2 of 2/);
  cluster('up');
  expect(cluster('goal', 'tea-room', '--no-wait').out).toMatch(/Stage 2 of 2.*second terminal/s);
  expect(throwaway.goal).toBeUndefined();
  expect(cluster('get', 'deployments', '-n', 'tea-room').out).toContain('tea');
  expect(cluster('goal', 'tea-room', '--restart', '--no-wait').out).toContain('Stage 1 of 2');
  expect(await throwaway.isRunning()).toBe(true);
});

it("continues 0.12.0's checkpoint with one stage, which had no record", async () => {
  const { cluster } = await restoreGoal('0.12.0/campsite');
  expect(cluster('goal', 'campsite', '--no-wait').out).toContain('Continuing');
  expect(cluster('get', 'configmaps', '-n', 'campsite').out).toContain('my-note');
});

it("continues 0.13.0's final project in the same stage", async () => {
  const { cluster } = await restoreGoal('0.13.0/concierge');
  expect(cluster('goal').out).toMatch(/▸ concierge.*\n +in progress, at stage 2 of 3/);
  expect(cluster('goal', 'concierge', '--no-wait').out).toMatch(/Continuing.*Stage 2 of 3/s);
});
