import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { isAlive } from '../../../cluster/daemon/is-alive.ts';
import { openStageFiles } from '../../../cluster/daemon/stage-files.ts';
import { findCluster, getThrowawayCluster } from '../../../cluster/index.ts';
import { saveSnapshot } from '../../../cluster/servers/etcd/snapshot/save-snapshot.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { readNextChunk } from '../../support/read-next-chunk.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-plane-'));
const workspace = join(folder, 'my-cluster');
const throwaway = await getThrowawayCluster(workspace);
const cluster = (commandLine: string) => course(workspace, ['cluster', ...commandLine.split(' ')]);
const pollOptions = { timeout: 60_000 };

/** Asserts that all that's left of the throwaway cluster is a kubeconfig that points nowhere. */
function expectThrowawayRemoved(): void {
  const remaining = readdirSync(throwaway.root, { recursive: true }).sort();
  expect(remaining).toEqual(['.course', '.course/cluster', '.course/cluster/kubeconfig']);
  expect(readFileSync(throwaway.kubeconfig, 'utf8')).toMatch(
    /server: "127.0.0.1:0\/ .* no longer exists/,
  );
}

beforeAll(() => {
  course(folder, ['init']);
  expect(cluster('up').code).toBe(0);
});
afterAll(async () => {
  await throwaway.remove();
  cluster('down');
  rmSync(folder, { recursive: true, force: true });
});

it('stops and starts a component, and reports a usage error for an unknown one', () => {
  expect(cluster('stop kubelet node-2').code).toBe(0);
  expect(cluster('status').out).toMatch(/Stopped +kubelet node-2/);
  expect(cluster('start kubelet node-2').code).toBe(0);
  expect(cluster('status').out).not.toContain('Stopped');
  expect(cluster('stop etcd 4')).toMatchObject({ code: 2, err: expect.stringContaining('etcd 3') });
});

it("restoring the learner's cluster discards later changes, and requires --yes", async () => {
  writeFileSync(
    join(workspace, 'backup.db'),
    await saveSnapshot((await findCluster(workspace))!.request),
  );
  cluster('install hello');
  expect(cluster('restore package.json --yes').code).toBe(2);
  expect(cluster('restore backup.db')).toMatchObject({
    code: 2,
    err: expect.stringContaining('--yes'),
  });
  expect(cluster('get deployments').out).toContain('hello');
  expect(cluster('restore backup.db --yes').code).toBe(0);
  expect(cluster('get deployments').out).not.toContain('hello');
});

it("an injected fault doesn't show in the status, and clears when its component restarts", async () => {
  expect(cluster('goal bell-tower --no-wait').code).toBe(0);
  const { out, err } = cluster('status');
  expect(err).toContain('throwaway cluster');
  expect(out).toContain('none yet');
  expect(out).not.toContain('Errors:');
  expect(cluster('goal bell-tower --check').out).toContain('2 of 3 bells');
  cluster('stop replicaset-controller');
  cluster('start replicaset-controller');
  await expect.poll(() => cluster('goal bell-tower --check').code, pollOptions).toBe(0);
  expectThrowawayRemoved();
  expect(cluster('get namespaces').out).not.toContain('bell-tower');
});

it("down deletes a throwaway cluster and leaves the learner's cluster running", async () => {
  const learnerCluster = await findCluster(workspace);
  cluster('goal castle --no-wait');
  expect(cluster('get pods').err).toContain('etcd');
  expect(cluster('goal town-hall --check').code).toBe(2);
  expect(cluster('down --delete').code).toBe(0);
  expectThrowawayRemoved();
  expect((await findCluster(workspace))?.pid).toBe(learnerCluster!.pid);
});

it("an outage's cluster stays after passing, until the learner turns to their own", () => {
  expect(cluster('goal radio-station --no-wait').code).toBe(0);
  openStageFiles(throwaway.root).write('stage', { goal: 'radio-station', index: 1, state: 'over' });
  expect(cluster('goal radio-station --check').code).toBe(0);
  expect(cluster('get namespaces')).toMatchObject({
    out: expect.stringContaining('radio-station'),
    err: expect.stringContaining('Its goal has been reached'),
  });
  expect(cluster('up').err).toContain('its throwaway cluster has been deleted');
  expectThrowawayRemoved();
});

it('killing the goal command stops the daemon and leaves a kubeconfig that points nowhere', async () => {
  const args = [builtFile('course.js'), 'cluster', 'goal', 'town-hall'];
  const command = spawn(process.execPath, args, { cwd: workspace });
  await readNextChunk(command.stdout);
  const { pid } = (await findCluster(throwaway.root))!;
  command.kill('SIGKILL');
  await expect.poll(() => isAlive(pid), pollOptions).toBe(false);
  expectThrowawayRemoved();
});
