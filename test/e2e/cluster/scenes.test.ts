import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { findCluster, type SceneEvent } from '../../../cluster/index.ts';
import { type Exercise, readCatalog } from '../../../exercises/catalog.ts';
import { builtFile } from '../../../grader/hosting.ts';
import { courseRoot } from '../../../grader/index.ts';
import { reserveNetwork } from '../../support/own-network.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-scenes-'));
const workspace = join(folder, 'my-cluster');
const stars = readCatalog(courseRoot).filter(({ heart }) => heart);
const warmUp = stars.find(({ id }) => id === 'start/warm-up')!;

beforeAll(() => {
  reserveNetwork(folder);
  course(folder, ['init']);
});
afterAll(() => {
  course(workspace, ['cluster', 'down']);
  rmSync(folder, { recursive: true, force: true });
});

/** With an accepted solution, which is not what the cluster has anyway. */
function solve({ answerKey, file }: Exercise): void {
  const accepted = join(answerKey, 'accepted');
  cpSync(join(accepted, readdirSync(accepted).sort()[0]!), join(workspace, file));
}

function play(...name: string[]) {
  const { code, out } = course(workspace, ['scene', ...name, '--json'], { XDG_STATE_HOME: folder });
  const events = out
    .trim()
    .split('\n')
    .map((line): SceneEvent => JSON.parse(line));
  const called = events.flatMap((event) => (event.kind === 'call' ? [event.exercise] : []));
  return { code, called, end: events.at(-1) };
}

/** The namespaces and nodes of scenes that are not on their way out. */
async function listLeftovers(): Promise<string[]> {
  type List = { items: { metadata: { name: string; deletionTimestamp?: string } }[] };
  const cluster = (await findCluster(workspace))!;
  const lists = await Promise.all(
    ['namespaces', 'nodes'].map((resource) =>
      cluster.get<List>(`/api/v1/${resource}?labelSelector=course/scene`, 'application/json'),
    ),
  );
  const all = lists.flatMap(({ items }) => items.map(({ metadata }) => metadata));
  return all.filter(({ deletionTimestamp }) => !deletionTimestamp).map(({ name }) => name);
}

/** Sends a signal to the kubelet's scene after its first call. It then has seconds to go. */
async function interrupt(signal: NodeJS.Signals): Promise<string> {
  const args = [builtFile('course.js'), 'scene', 'compute-pod-actions', '--json'];
  const child = spawn(process.execPath, args, { cwd: workspace });
  let out = '';
  child.stdout.on('data', (text) => {
    out += text;
    if (out.includes('"call"') && !child.killed) child.kill(signal);
  });
  await once(child, 'close');
  return out;
}

it('without a pass, a scene is simulated, says what to do and starts no cluster', async () => {
  expect(course(workspace, ['scene']).code).toBe(2);
  expect(course(workspace, ['scene', 'etcd/lease']).err).toContain('has no scene');
  expect(play('warm-up')).toMatchObject({
    code: 1,
    end: { ok: false, text: expect.stringContaining('npx course grade start/warm-up') },
  });
  expect(await findCluster(workspace)).toBeUndefined();
});

it.each(stars)('the scene of $id shows that file at work, and leaves nothing', async (exercise) => {
  solve(exercise);
  const { code, called, end } = play(exercise.id);
  expect(end).toMatchObject({ ok: true });
  expect(code).toBe(0);
  expect(new Set(called)).toEqual(new Set([exercise.id]));
  expect(await listLeftovers()).toEqual([]);
});

it('in the finale, one Pod meets all eight parts', () => {
  const { called, end } = play('finale');
  expect(end).toMatchObject({ ok: true });
  expect(called).toEqual([
    'controllers/replicaset',
    'apiserver/registry',
    'etcd/mvcc-store',
    'etcd/watch',
    'controllers/informer-workqueue',
    'scheduler/node-resources-fit',
    'kubelet/compute-pod-actions',
    'proxy/service-proxy',
  ]);
});

it('the log of the cluster has the work of each of these parts', async () => {
  const { happenings } = await (await findCluster(workspace))!.view();
  const worked = happenings.flatMap((each) =>
    each.kind === 'work' ? Object.keys(each.calls) : [],
  );
  const parts = stars.filter((each) => each !== warmUp).map(({ id }) => id);
  expect(new Set(worked)).toEqual(new Set(parts));
});

it('Ctrl+C cleans up, and the next scene cleans up after one that was killed', async () => {
  expect(await interrupt('SIGINT')).toContain('You stopped the scene.');
  expect(await listLeftovers()).toEqual([]);
  await interrupt('SIGKILL');
  expect(await listLeftovers()).toHaveLength(1);
  course(workspace, ['grade', warmUp.id]);
  expect(play()).toMatchObject({ code: 0, called: Array(6).fill(warmUp.id) });
  expect(await listLeftovers()).toEqual([]);
});

it('a file that fails after its pass plays on a simulated cluster', () => {
  cpSync(join(warmUp.dir, 'stub.ts'), join(workspace, warmUp.file));
  expect(play()).toMatchObject({ code: 1, end: { ok: false, outcome: 'wrong' } });
});
