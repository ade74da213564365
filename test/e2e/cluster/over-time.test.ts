import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { startFreshCluster } from '../../../cluster/conformance/fresh-cluster.ts';
import { ClusterFolder } from '../../../cluster/daemon/cluster-folder.ts';
import { findCluster } from '../../../cluster/index.ts';
import { courseRoot } from '../../../grader/index.ts';

const dns = 'addons/cluster-dns';
const taints = 'scheduler/taints-tolerations';
const pollOptions = { timeout: 90_000, interval: 200 };
let home: string;
let workspace: string;

const run = (...args: string[]) => course(home, args, { HOME: home });
const pathOf = (id: string) => join(workspace, `${id}.ts`);
const solve = (id: string, path = pathOf(id)) =>
  cpSync(join(courseRoot, 'grader/answer-keys', id, 'reference.ts'), path);
const reset = (id: string) => cpSync(join(courseRoot, 'exercises', id, 'stub.ts'), pathOf(id));

async function listOwnParts(root = workspace): Promise<string[]> {
  const { parts } = await (await findCluster(root))!.view();
  return parts.flatMap(({ exercise, own }) => (own ? [exercise] : [])).sort();
}

async function crash(meanwhile?: () => void): Promise<void> {
  const { pid } = (await findCluster(workspace))!;
  process.kill(pid, 'SIGKILL');
  meanwhile?.();
  await expect.poll(async () => (await findCluster(workspace))!.pid, pollOptions).not.toBe(pid);
}

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'course-over-time-'));
  workspace = join(home, 'my-cluster');
  run('init');
});
afterEach(() => {
  run('cluster', 'down', '--delete');
  rmSync(home, { recursive: true, force: true });
});

it('uses only the files that still pass after a crash or a restart', async () => {
  run('cluster', 'up');
  for (const id of [dns, taints]) solve(id);
  await expect.poll(() => listOwnParts(), pollOptions).toEqual([dns, taints]);
  await crash(() => reset(dns));
  await expect.poll(() => listOwnParts(), pollOptions).toEqual([taints]);
  run('cluster', 'down');
  reset(taints);
  run('cluster', 'up');
  expect(await listOwnParts()).toEqual([]);
});

it('keeps a failing file that --with asked for, after a crash and a save', async () => {
  run('cluster', 'up', '--with', dns);
  await crash();
  appendFileSync(pathOf(dns), '\n');
  await expect.poll(() => run('cluster', 'status').out, pollOptions).toContain('previous version');
  expect(await listOwnParts()).toEqual([dns]);
});

it("copies a file's imports into the cluster that `check` starts", async () => {
  solve(dns, pathOf('helper'));
  writeFileSync(pathOf(dns), "export * from '../helper.ts';");
  const { root, remove } = await startFreshCluster(workspace, [dns]);
  onTestFinished(remove);
  expect(await listOwnParts(root)).toEqual([dns]);
});

it('says how to restart a cluster that another build started', () => {
  const fix = 'npx course cluster down && npx course cluster up';
  run('cluster', 'up');
  expect(run('cluster', 'status').err).toBe('');
  const { running } = new ClusterFolder(workspace);
  const record = JSON.parse(readFileSync(running, 'utf8'));
  for (const build of ['another', undefined]) {
    writeFileSync(running, JSON.stringify({ ...record, build }));
    for (const command of ['status', 'up'])
      expect(run('cluster', command)).toMatchObject({ code: 0, err: expect.stringContaining(fix) });
  }
  expect(run('doctor').out).toContain(fix);
});
