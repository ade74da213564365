// Each release played `mall` up to its second stage, and then its throwaway cluster was stopped.
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { getThrowawayCluster } from '../../../cluster/index.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { nightly } from '../../support/nightly.ts';
import { unpackStoredData } from './stored-data.ts';

const stored = unpackStoredData();

async function restoreGoal(release: string) {
  const folder = createTempDir('course-stored-goal-');
  course(folder, ['init']);
  const workspace = join(folder, 'my-cluster');
  const cluster = (...args: string[]) => course(workspace, ['cluster', ...args]);
  const throwaway = await getThrowawayCluster(workspace);
  onTestFinished(() => throwaway.remove());
  stored.copy(`goals/${release}/throwaway`, throwaway.root);
  return { cluster, throwaway };
}

it('continues a goal of f5bf1fd4 in the same stage, also after cluster down', async () => {
  const { cluster, throwaway } = await restoreGoal('f5bf1fd4');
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
  const { cluster } = await restoreGoal('0.12.0');
  expect(cluster('goal', 'mall', '--check').out).toContain('Stage 2 of 3');
  expect(cluster('goal', 'mall', '--restart-stage', '--no-wait')).toMatchObject({
    code: 0,
    out: expect.stringContaining('Stage 2 of 3'),
  });
  // The learner's answer to the first stage.
  expect(cluster('get', 'ingresses', '-n', 'mall').out).toContain('cinema.mall.example');
});
