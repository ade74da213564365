import { existsSync, linkSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { ClusterFolder } from '../../../cluster/daemon/cluster-folder.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { createCleanEnvironment } from '../../support/clean-environment.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { nightly } from '../../support/nightly.ts';

let cwd: string;
let folder: ClusterFolder;

function cluster(...args: string[]) {
  const options = { cwd, env: createCleanEnvironment(), extendEnv: false, reject: false } as const;
  return execa(process.execPath, [builtFile('course.js'), 'cluster', ...args], options);
}

async function waitUntil(condition: () => boolean): Promise<void> {
  while (!condition()) await sleep(2);
}

beforeEach(() => {
  const home = createTempDir('concurrent-');
  course(home, ['init']);
  cwd = join(home, 'my-cluster');
  folder = new ClusterFolder(cwd);
  onTestFinished(async () => void (await cluster('down')));
});

/** Deletes a cluster with a large volume, and pauses the command while it removes the files. */
async function pauseDeletion() {
  await cluster('up', '--nodes', '1');
  await cluster('down');
  const volume = join(folder.disk, 'volume');
  mkdirSync(volume, { recursive: true });
  writeFileSync(join(volume, 'data'), '');
  for (let index = 0; index < 30_000; index++)
    linkSync(join(volume, 'data'), join(volume, `${index}`));
  const deletion = cluster('down', '--delete');
  onTestFinished(() => void deletion.kill('SIGKILL'));
  await waitUntil(() => folder.readKubeconfig() === undefined && !existsSync(folder.lockFile));
  deletion.kill('SIGSTOP');
  return { deletion };
}

it('starts a new cluster while the old one is still being deleted', async () => {
  const { deletion } = await pauseDeletion();
  expect((await cluster('env')).stderr).toContain("Your cluster isn't running.");
  expect(await cluster('up', '--nodes', '2')).toMatchObject({ exitCode: 0, stderr: '' });
  deletion.kill('SIGCONT');
  expect(await deletion).toMatchObject({ exitCode: 0, stderr: '' });
  expect((await cluster('status')).stdout).toContain('node-2');
  expect(folder.readSettings()?.nodes).toBe(2);
});

it('brings back nothing of a cluster whose deletion was killed', nightly, async () => {
  const { deletion } = await pauseDeletion();
  deletion.kill('SIGKILL');
  await deletion;
  expect(await cluster('up', '--nodes', '2')).toMatchObject({ exitCode: 0, stderr: '' });
  expect(readdirSync(folder.path, { recursive: true }).join()).not.toContain('volume/data');
});

it('keeps the settings of the `up` that wins a race', nightly, async () => {
  const runs = await Promise.all(['1', '3'].map((nodes) => cluster('up', '--nodes', nodes)));
  for (const { stdout, stderr } of runs) expect(stdout + stderr).toMatch(/running|Another command/);
  const nodes = (await cluster('status')).stdout.match(/node-\d/g);
  expect(new Set(nodes).size).toBe(folder.readSettings()?.nodes);
});

it('stays down if it gets a request to stop while it starts', async () => {
  const up = cluster('up');
  await waitUntil(() => existsSync(folder.lockFile));
  const { pid } = JSON.parse(readFileSync(folder.lockFile, 'utf8'));
  // The daemon looks for the request once a second, and would otherwise have started by then.
  process.kill(pid, 'SIGSTOP');
  writeFileSync(join(folder.path, 'stop'), '');
  await sleep(1100);
  process.kill(pid, 'SIGCONT');
  const { stdout, stderr } = await up;
  expect(stdout + stderr).toMatch(/stopped your cluster while it was starting|cluster has stopped/);
  await expect.poll(() => existsSync(folder.lockFile)).toBe(false);
});

it("doesn't say that a cluster is running if it was deleted just after it started", async () => {
  const up = cluster('up');
  onTestFinished(() => void up.kill('SIGKILL'));
  await waitUntil(() => existsSync(folder.lockFile));
  up.kill('SIGSTOP');
  await waitUntil(() => existsSync(folder.running));
  await cluster('down', '--delete');
  up.kill('SIGCONT');
  expect(await up).toMatchObject({
    exitCode: 2,
    stdout: '',
    stderr: expect.stringContaining('Your cluster has stopped.'),
  });
});

it("doesn't report a start if a request to stop is already waiting", async () => {
  const up = cluster('up');
  await waitUntil(() => existsSync(folder.lockFile));
  writeFileSync(join(folder.path, 'stop'), '');
  expect(await up).toMatchObject({ exitCode: 2, stdout: '' });
});
