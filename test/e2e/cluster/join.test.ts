import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import type { Event, Pod } from 'course/kit';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { readReferenceSource } from '../../../grader/engine/testing/exercises.ts';
import { courseRoot } from '../../../grader/index.ts';
import { findMissingProgram, KubeApiserver } from '../../oracle/kube-apiserver.ts';
import type { Server } from '../../oracle/server.ts';
import { reportSkipped } from '../../support/report-skipped.ts';

const { PATH = '', KUBE_APISERVER } = process.env;
const kubeScheduler = [
  KUBE_APISERVER,
  ...PATH.split(delimiter).map((dir) => join(dir, 'kube-apiserver')),
]
  .flatMap((path) => (path && existsSync(path) ? [dirname(realpathSync(path))] : []))
  .map((dir) => join(dir, 'kube-scheduler'))
  .find(existsSync);
const skipReason =
  findMissingProgram() ?? (!kubeScheduler && 'No kube-scheduler is beside kube-apiserver.');
if (skipReason) reportSkipped(`the tests of cluster join. ${skipReason}`);

const cycleExercise = readCatalog(courseRoot).find(
  ({ id }) => id === 'scheduler/scheduling-cycle',
)!;
const children: ChildProcess[] = [];
/** Matches a line longer than 80 columns, unless it's just one long path. */
const tooWide = /^(?=.{81}).*\S [^\\]/m;
const pollOptions = { timeout: 120_000 };
let apiserver: KubeApiserver;
let server: Server;
let folder: string;
let kubeconfig: string;
let joinProcess: ChildProcess;
let output = '';

async function send(method: string, path: string, body?: object) {
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  const headers = { 'content-type': type };
  const text = body ? JSON.stringify(body) : '';
  const response = await server.send({ method, url: `/api/v1/${path}`, headers, body: text });
  expect(response.code, response.body).toBeLessThan(300);
  return JSON.parse(response.body);
}

const containersRequesting = (cpu: string) => [
  { name: 'app', image: 'app', resources: { requests: { cpu } } },
];
const createPod = (name: string, spec: object = {}, namespace = 'course') =>
  send('POST', `namespaces/${namespace}/pods`, {
    metadata: { name },
    spec: { schedulerName: 'course-scheduler', containers: containersRequesting('10m'), ...spec },
  });
const readPod = (name: string): Promise<Pod> => send('GET', `namespaces/course/pods/${name}`);
const listPods = async (): Promise<Pod[]> => (await send('GET', 'pods')).items;
const waitForOutput = (text: string) =>
  expect.poll(() => output.replaceAll('\n  ', ' '), pollOptions).toContain(text);
const save = (text: string) => writeFileSync(join(folder, 'my-cluster', cycleExercise.file), text);
/** Returns the reference solution with `code` injected before it binds the named Pod. */
const withInjectedCode = (name: string, code: string) =>
  readReferenceSource(cycleExercise).replace(
    'const nodeName = pod.spec!.nodeName!;',
    (line) => `${line} if (pod.metadata?.name === '${name}') { ${code} }`,
  );

/** Node's cache would be the only directory that a command creates there. */
const getHomeEnv = () => ({
  HOME: folder,
  NODE_DISABLE_COMPILE_CACHE: '1',
  // A file that `join` sees pass is saved, with a copy in the data directory.
  XDG_DATA_HOME: process.env.XDG_DATA_HOME!,
});

async function startJoin(): Promise<void> {
  output = '';
  const args = ['cluster', 'join', '--kubeconfig', kubeconfig, '--with', cycleExercise.id];
  const env = { PATH, ...getHomeEnv(), KUBECONFIG: join(folder, 'missing.yaml') };
  joinProcess = spawn(process.execPath, [builtFile('course.js'), ...args], { cwd: folder, env });
  children.push(joinProcess);
  for (const stream of [joinProcess.stdout, joinProcess.stderr])
    stream?.on('data', (text) => {
      output += text;
    });
  await waitForOutput('Your files: scheduling-cycle\n');
}

async function saveAndWait(text: string): Promise<void> {
  output = '';
  save(text);
  await waitForOutput('The scheduler is now using the scheduler/scheduling-cycle.ts you saved.');
}

async function createCluster(): Promise<void> {
  for (const name of ['course', 'other']) {
    await send('POST', 'namespaces', { metadata: { name } });
    await send('POST', `namespaces/${name}/serviceaccounts`, { metadata: { name: 'default' } });
  }
  for (const name of ['node-a', 'node-b', 'node-full']) {
    const status = { capacity: { cpu: '4', memory: '8Gi', pods: '110' } };
    await send('POST', 'nodes', { metadata: { name }, status });
    await send('PATCH', `nodes/${name}`, { spec: { taints: null } });
  }
  await send('POST', 'namespaces/kube-system/pods', {
    metadata: { name: 'static', annotations: { 'kubernetes.io/config.mirror': 'x' } },
    spec: { nodeName: 'node-full', containers: containersRequesting('4') },
  });
}

describe.skipIf(skipReason)('cluster join', () => {
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'course-join-'));
    apiserver = new KubeApiserver();
    server = await apiserver.start();
    kubeconfig = apiserver.writeKubeconfig();
    const flags = [`--kubeconfig=${kubeconfig}`, '--secure-port=0', '--leader-elect=false'];
    children.push(spawn(kubeScheduler!, flags, { env: {}, stdio: 'ignore' }));
    course(folder, ['init']);
    save(readReferenceSource(cycleExercise));
    await createCluster();
  });

  afterEach(({ task }) => {
    if (task.result?.state === 'fail') console.log(output);
  });

  afterAll(async () => {
    for (const child of children) child.kill('SIGKILL');
    await apiserver.close();
    rmSync(folder, { recursive: true, force: true });
  });

  it('requires the namespace to opt in with a label', () => {
    const { code, err } = course(folder, ['cluster', 'join', '--kubeconfig', kubeconfig]);
    expect(err).toContain('label --overwrite namespace course course/join=allowed');
    expect(err).not.toMatch(tooWide);
    expect(code).toBe(2);
  });

  it('never uses KUBECONFIG, even if it points to a usable cluster', async () => {
    await send('PATCH', 'namespaces/course', {
      metadata: { labels: { 'course/join': 'allowed' } },
    });
    const env = { ...getHomeEnv(), KUBECONFIG: kubeconfig };
    for (const flags of [[], ['--kubeconfig', ''], ['--kubeconfig', 'missing.yaml']]) {
      const { code, out } = course(folder, ['cluster', 'join', ...flags], env);
      expect({ code, out }).toEqual({ code: 2, out: '' });
    }
  });

  it('binds 50 Pods to nodes with free capacity while kube-scheduler binds its own', async () => {
    await startJoin();
    for (let i = 0; i < 50; i++) await createPod(`web-${i}`);
    for (let i = 0; i < 5; i++) await createPod(`usual-${i}`, { schedulerName: undefined });
    const getAssignedNodes = async () =>
      new Set(
        (await listPods())
          .filter(({ metadata }) => metadata?.name !== 'static')
          .map(({ spec }) => spec?.nodeName),
      );
    await expect.poll(getAssignedNodes, pollOptions).toEqual(new Set(['node-a', 'node-b']));
    await expect
      .poll(() => output.match(/^web-\d+ scheduled on node-[ab]: 2 nodes fit/gm))
      .toHaveLength(50);
    expect(output).not.toContain('usual');
  });

  it('explains why a Pod is unscheduled in the output, a Pod condition and an event', async () => {
    await createPod('disk', {
      volumes: [{ name: 'a', persistentVolumeClaim: { claimName: 'a' } }],
    });
    await createPod('gated', { schedulingGates: [{ name: 'later' }] });
    await createPod('stray', {}, 'other');
    await createPod('huge', { containers: containersRequesting('5') });
    await waitForOutput('huge is unschedulable: 0/3 nodes are available: 3 Insufficient cpu.');
    await waitForOutput("disk is unschedulable: this scheduler can't check persistent volumes");
    await waitForOutput('gated is waiting for its schedulingGates');
    expect(output).not.toMatch(tooWide);
    await waitForOutput('other/stray was skipped');
    const events = 'namespaces/course/events?fieldSelector=involvedObject.name=huge';
    const reasons = async () =>
      (await send('GET', events)).items.map(({ reason }: Event) => reason);
    await expect.poll(reasons).toEqual(['FailedScheduling']);
    expect((await readPod('huge')).status?.conditions).toMatchObject([{ reason: 'Unschedulable' }]);
    await send('PATCH', 'namespaces/course/pods/gated', { spec: { schedulingGates: null } });
    await waitForOutput('gated scheduled on');
  });

  it('backs off while the apiserver is down, then resumes', async () => {
    await apiserver.pause();
    await waitForOutput('Retrying in 1 s.');
    await waitForOutput('Retrying in 2 s.');
    server = await apiserver.resume();
    await createPod('after-restart');
    await waitForOutput('after-restart scheduled on');
  });

  it('keeps using the previous file if the saved one fails its tests', async () => {
    save(readReferenceSource(cycleExercise).replace('Math.max(...scores', 'Math.min(...scores'));
    await waitForOutput("The scheduler isn't using the scheduler/scheduling-cycle.ts you saved");
  });

  it('reloads a saved file and blocks its unauthorized API calls', async () => {
    const binds = [
      ['other', 'stray'],
      ['course', 'usual-0'],
      ['course', 'disk'],
      ['course', '../x'],
    ];
    const calls = [
      { verb: 'delete', resource: 'pods', namespace: 'course', name: 'web-0' },
      { verb: 'list', resource: 'secrets' },
      { verb: 'patch', resource: 'nodes', name: 'node-a', body: { spec: { unschedulable: true } } },
      ...binds.map(([namespace, name]) => ({
        verb: 'bind',
        resource: 'pods',
        namespace,
        name,
        body: 'node-a',
      })),
    ];
    // The sandboxed code that sends the call shares a realm with the learner's file, so the file
    // can control how the call is serialized.
    const injected = `for (const call of ${JSON.stringify(calls)}) {
      Object.defineProperty(Object.prototype, 'toJSON', { configurable: true, value() { return this.verb === 'bind' && this.name === 'wild' ? call : this; } });
      try { this.#options.bind(pod, nodeName); } catch {}
      delete (Object.prototype as any).toJSON;
    }`;
    await saveAndWait(withInjectedCode('wild', injected));
    const readAll = async () => [
      (await send('GET', 'nodes')).items,
      (await listPods()).filter(({ metadata }) => metadata?.name !== 'wild'),
    ];
    const before = await readAll();
    await createPod('wild');
    await waitForOutput('wild scheduled on');
    expect(output.match(/^Request blocked/gm)).toHaveLength(calls.length);
    expect(await readAll()).toEqual(before);
  });

  it('restarts a file that throws or loops, and eventually falls back to the reference solution', async () => {
    const injected = `const { bind } = this.#options; const other = { metadata: { namespace: 'course', name: 'none' } };
      if (pod.metadata.labels?.loops) for (;;) try { bind(other, nodeName); } catch {}
      throw new Error('oh no');`;
    await saveAndWait(withInjectedCode('trap', injected));
    await createPod('trap');
    await waitForOutput('oh no (scheduler/scheduling-cycle.ts, line ');
    await send('PATCH', 'namespaces/course/pods/trap', { metadata: { labels: { loops: 'yes' } } });
    await waitForOutput('infinite loop');
    await waitForOutput(
      'reference solutions for these files until you save them again: scheduling-cycle',
    );
    await waitForOutput('trap scheduled on');
  });

  it('exits on Ctrl+C without creating a cluster or any other directory', async () => {
    joinProcess.kill('SIGINT');
    expect(await once(joinProcess, 'exit')).toEqual([0, null]);
    expect(readdirSync(folder)).toEqual(['my-cluster']);
    expect(existsSync(join(folder, 'my-cluster', '.course', 'cluster'))).toBe(false);
  });

  it("exits when the namespace's opt-in label is removed", async () => {
    await startJoin();
    const closed = once(joinProcess, 'close');
    await send('PATCH', 'namespaces/course', { metadata: { labels: { 'course/join': null } } });
    expect(await closed).toEqual([2, null]);
    expect(output).toContain("doesn't have the label course/join=allowed");
  });
});
