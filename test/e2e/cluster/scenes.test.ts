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
import { nightly } from '../../support/nightly.ts';
import { reserveNetwork } from '../../support/own-network.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-scenes-'));
const workspace = join(folder, 'my-cluster');
const corePathExercises = readCatalog(courseRoot).filter(({ heart }) => heart);
const warmUp = corePathExercises.find(({ id }) => id === 'start/warm-up')!;
/** The other scenes run nightly. The finale always runs the files of all of them. */
const sampleIds = [warmUp.id, 'etcd/mvcc-store', 'proxy/service-proxy'];

beforeAll(() => {
  reserveNetwork(folder);
  course(folder, ['init']);
});
afterAll(() => {
  course(workspace, ['cluster', 'down']);
  rmSync(folder, { recursive: true, force: true });
});

/**
 * Writes an accepted solution to the workspace. It differs from the reference solution, which the
 * cluster would run anyway.
 */
function solve({ answerKey, file }: Exercise): void {
  const accepted = join(answerKey, 'accepted');
  cpSync(join(accepted, readdirSync(accepted).sort()[0]!), join(workspace, file));
}

function playScene(...name: string[]) {
  const { code, out } = course(workspace, ['scene', ...name, '--json'], { XDG_STATE_HOME: folder });
  const events = out
    .trim()
    .split('\n')
    .map((line): SceneEvent => JSON.parse(line));
  const called = events.flatMap((event) => (event.kind === 'call' ? [event.exercise] : []));
  return { code, events, called, end: events.at(-1) };
}

/** Lists the namespaces and nodes that scenes created and that aren't being deleted. */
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

/**
 * Signals the kubelet scene after its first call, while it still has several seconds to run.
 * Returns its output.
 */
async function interrupt(signal: NodeJS.Signals): Promise<string> {
  const args = [builtFile('course.js'), 'scene', 'compute-pod-actions', '--json'];
  const child = spawn(process.execPath, args, { cwd: workspace });
  let out = '';
  child.stdout.on('data', (text) => {
    out += text;
    if (out.includes('"call"') && !child.killed) child.kill(signal);
  });
  const [code] = await once(child, 'close');
  if (signal === 'SIGINT') expect(code).toBe(130);
  return out;
}

it('simulates the scene of an unsolved exercise, says what to do next, and starts no cluster', async () => {
  expect(course(workspace, ['scene']).code).toBe(2);
  expect(course(workspace, ['scene', 'etcd/lease']).err).toContain('has no scene');
  expect(playScene('warm-up')).toMatchObject({
    code: 1,
    end: { ok: false, text: expect.stringContaining('npx course grade start/warm-up') },
  });
  expect(await findCluster(workspace)).toBeUndefined();
});

for (const exercise of corePathExercises) {
  const tier = sampleIds.includes(exercise.id) ? {} : nightly;

  it(`the scene for ${exercise.id} shows calls to that file and cleans up`, tier, async () => {
    solve(exercise);
    const { code, called, end } = playScene(exercise.id);
    expect(end).toMatchObject({ ok: true });
    expect(code).toBe(0);
    expect(new Set(called)).toEqual(new Set([exercise.id]));
    expect(await listLeftovers()).toEqual([]);
  });
}

it('plays the scene of the most recently passed exercise by default', () => {
  expect(new Set(playScene().called)).toEqual(new Set([corePathExercises.at(-1)!.id]));
});

it('the finale follows one Pod through all eight parts', () => {
  for (const exercise of corePathExercises) solve(exercise);
  const { events, called, end } = playScene('finale');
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
  const calls = events.filter((event) => event.kind === 'call');
  // Only etcd's own parts talk to each other without the apiserver.
  const arrows = calls.map(({ picture }) => `${picture!.call!.from} → ${picture!.call!.to}`);
  expect(arrows.filter((arrow) => !arrow.includes('apiserver'))).toEqual([
    'etcd store → etcd watch hub',
  ]);
  // The two numbers only differ once etcd has split its keys.
  const [version, revision] = calls.slice(1, 3).map(({ answered }) => answered.split(' ').at(-1));
  expect(calls[2]!.meaning).toContain(
    version === revision
      ? 'becomes its resourceVersion'
      : `the resourceVersion, ${version}, counts`,
  );
});

it('the cluster log records calls to each of those parts', async () => {
  const { happenings } = await (await findCluster(workspace))!.view();
  const calledParts = happenings.flatMap((each) =>
    each.kind === 'work' ? Object.keys(each.calls) : [],
  );
  const parts = corePathExercises.filter((each) => each !== warmUp).map(({ id }) => id);
  expect(new Set(calledParts)).toEqual(new Set(parts));
});

it('cleans up on Ctrl+C, and cleans up after a killed scene on the next run', async () => {
  expect(await interrupt('SIGINT')).toContain('You stopped the scene.');
  expect(await listLeftovers()).toEqual([]);
  await interrupt('SIGKILL');
  expect(await listLeftovers()).toHaveLength(1);
  expect(playScene(warmUp.id)).toMatchObject({ code: 0, called: Array(6).fill(warmUp.id) });
  expect(await listLeftovers()).toEqual([]);
});

it('uses a simulated cluster for a file that passed earlier but now fails', () => {
  cpSync(join(warmUp.dir, 'stub.ts'), join(workspace, warmUp.file));
  expect(playScene(warmUp.id)).toMatchObject({ code: 1, end: { ok: false, outcome: 'wrong' } });
});
