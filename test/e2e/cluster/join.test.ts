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

const { PATH = '', KUBE_APISERVER } = process.env;
const kubeScheduler = [
  KUBE_APISERVER,
  ...PATH.split(delimiter).map((dir) => join(dir, 'kube-apiserver')),
]
  .flatMap((path) => (path && existsSync(path) ? [dirname(realpathSync(path))] : []))
  .map((dir) => join(dir, 'kube-scheduler'))
  .find(existsSync);
const missing =
  findMissingProgram() ?? (!kubeScheduler && 'No kube-scheduler is beside kube-apiserver.');
if (missing) console.warn(`The tests of cluster join are skipped. ${missing}`);

const cycle = readCatalog(courseRoot).find(({ id }) => id === 'scheduler/scheduling-cycle')!;
const children: ChildProcess[] = [];
/** A row of more than 80 columns that is more than one path. */
const tooWide = /^(?=.{81}).*\S [^\\]/m;
const slowly = { timeout: 120_000 };
let real: KubeApiserver;
let server: Server;
let folder: string;
let kubeconfig: string;
let joined: ChildProcess;
let said = '';

async function send(method: string, path: string, body?: object) {
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  const headers = { 'content-type': type };
  const text = body ? JSON.stringify(body) : '';
  const answer = await server.send({ method, url: `/api/v1/${path}`, headers, body: text });
  expect(answer.code, answer.body).toBeLessThan(300);
  return JSON.parse(answer.body);
}

const asking = (cpu: string) => [{ name: 'app', image: 'app', resources: { requests: { cpu } } }];
const createPod = (name: string, spec: object = {}, namespace = 'course') =>
  send('POST', `namespaces/${namespace}/pods`, {
    metadata: { name },
    spec: { schedulerName: 'course-scheduler', containers: asking('10m'), ...spec },
  });
const readPod = (name: string): Promise<Pod> => send('GET', `namespaces/course/pods/${name}`);
const listPods = async (): Promise<Pod[]> => (await send('GET', 'pods')).items;
const hear = (text: string) =>
  expect.poll(() => said.replaceAll('\n  ', ' '), slowly).toContain(text);
const save = (text: string) => writeFileSync(join(folder, 'my-cluster', cycle.file), text);
/** The reference, which does something else first when it binds the Pod with this name. */
const withDetour = (name: string, code: string) =>
  readReferenceSource(cycle).replace(
    'const nodeName = pod.spec!.nodeName!;',
    (line) => `${line} if (pod.metadata?.name === '${name}') { ${code} }`,
  );

async function startJoin(): Promise<void> {
  said = '';
  const args = ['cluster', 'join', '--kubeconfig', kubeconfig, '--with', cycle.id];
  const env = { PATH, HOME: folder, KUBECONFIG: join(folder, 'missing.yaml') };
  joined = spawn(process.execPath, [builtFile('course.js'), ...args], { cwd: folder, env });
  children.push(joined);
  for (const stream of [joined.stdout, joined.stderr])
    stream?.on('data', (text) => {
      said += text;
    });
  await hear('Your files: scheduling-cycle\n');
}

async function saveAndWait(text: string): Promise<void> {
  said = '';
  save(text);
  await hear('The scheduler is now using the scheduler/scheduling-cycle.ts you saved.');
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
    spec: { nodeName: 'node-full', containers: asking('4') },
  });
}

describe.skipIf(missing)('cluster join', () => {
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'course-join-'));
    real = new KubeApiserver();
    server = await real.start();
    kubeconfig = real.writeKubeconfig();
    const flags = [
      `--kubeconfig=${kubeconfig}`,
      '--secure-port=0',
      '--leader-elect=false',
      '--emulated-version=1.32',
    ];
    children.push(spawn(kubeScheduler!, flags, { env: {}, stdio: 'ignore' }));
    course(folder, ['init']);
    save(readReferenceSource(cycle));
    await createCluster();
  });

  afterEach(({ task }) => {
    if (task.result?.state === 'fail') console.log(said);
  });

  afterAll(async () => {
    for (const child of children) child.kill('SIGKILL');
    await real.close();
    rmSync(folder, { recursive: true, force: true });
  });

  it('asks for the consent of the namespace', () => {
    const { code, err } = course(folder, ['cluster', 'join', '--kubeconfig', kubeconfig]);
    expect(err).toContain('label --overwrite namespace course course/join=allowed');
    expect(err).not.toMatch(tooWide);
    expect(code).toBe(2);
  });

  it('never uses KUBECONFIG, even if that one would work', async () => {
    await send('PATCH', 'namespaces/course', {
      metadata: { labels: { 'course/join': 'allowed' } },
    });
    const env = { KUBECONFIG: kubeconfig, HOME: folder };
    for (const flags of [[], ['--kubeconfig', ''], ['--kubeconfig', 'missing.yaml']]) {
      const { code, out } = course(folder, ['cluster', 'join', ...flags], env);
      expect({ code, out }).toEqual({ code: 2, out: '' });
    }
  });

  it('binds 50 Pods where there is room, while kube-scheduler binds its own', async () => {
    await startJoin();
    for (let i = 0; i < 50; i++) await createPod(`web-${i}`);
    for (let i = 0; i < 5; i++) await createPod(`usual-${i}`, { schedulerName: undefined });
    const places = async () =>
      new Set(
        (await listPods())
          .filter(({ metadata }) => metadata?.name !== 'static')
          .map(({ spec }) => spec?.nodeName),
      );
    await expect.poll(places, slowly).toEqual(new Set(['node-a', 'node-b']));
    await expect
      .poll(() => said.match(/^web-\d+ scheduled on node-[ab]: 2 nodes fit/gm))
      .toHaveLength(50);
    expect(said).not.toContain('usual');
  });

  it('says why a Pod stays without a node, also in its condition and an event', async () => {
    await createPod('disk', {
      volumes: [{ name: 'a', persistentVolumeClaim: { claimName: 'a' } }],
    });
    await createPod('gated', { schedulingGates: [{ name: 'later' }] });
    await createPod('stray', {}, 'other');
    await createPod('huge', { containers: asking('5') });
    await hear('huge is unschedulable: 0/3 nodes are available: 3 Insufficient cpu.');
    await hear("disk is unschedulable: this scheduler can't check persistent volumes");
    await hear('gated is waiting for its schedulingGates');
    expect(said).not.toMatch(tooWide);
    await hear('other/stray was skipped');
    const events = 'namespaces/course/events?fieldSelector=involvedObject.name=huge';
    const reasons = async () =>
      (await send('GET', events)).items.map(({ reason }: Event) => reason);
    await expect.poll(reasons).toEqual(['FailedScheduling']);
    expect((await readPod('huge')).status?.conditions).toMatchObject([{ reason: 'Unschedulable' }]);
    await send('PATCH', 'namespaces/course/pods/gated', { spec: { schedulingGates: null } });
    await hear('gated scheduled on');
  });

  it('waits longer each time for an apiserver that is away, and then goes on', async () => {
    await real.pause();
    await hear('Retrying in 1 s.');
    await hear('Retrying in 2 s.');
    server = await real.resume();
    await createPod('after-restart');
    await hear('after-restart scheduled on');
  });

  it('keeps the earlier file if a saved one does not pass', async () => {
    save(readReferenceSource(cycle).replace('Math.max(...scores', 'Math.min(...scores'));
    await hear("The scheduler isn't using the scheduler/scheduling-cycle.ts you saved");
  });

  it('takes up a saved file, whose other calls change nothing', async () => {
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
    // The stage shares its realm with the file, so the file can decide what a call becomes as JSON.
    const detour = `for (const call of ${JSON.stringify(calls)}) {
      Object.defineProperty(Object.prototype, 'toJSON', { configurable: true, value() { return this.verb === 'bind' && this.name === 'wild' ? call : this; } });
      try { this.#options.bind(pod, nodeName); } catch {}
      delete (Object.prototype as any).toJSON;
    }`;
    await saveAndWait(withDetour('wild', detour));
    const readAll = async () => [
      (await send('GET', 'nodes')).items,
      (await listPods()).filter(({ metadata }) => metadata?.name !== 'wild'),
    ];
    const before = await readAll();
    await createPod('wild');
    await hear('wild scheduled on');
    expect(said.match(/^Request blocked/gm)).toHaveLength(calls.length);
    expect(await readAll()).toEqual(before);
  });

  it('starts a file again that throws or loops, and at last replaces it', async () => {
    const detour = `const { bind } = this.#options; const other = { metadata: { namespace: 'course', name: 'none' } };
      if (pod.metadata.labels?.loops) for (;;) try { bind(other, nodeName); } catch {}
      throw new Error('oh no');`;
    await saveAndWait(withDetour('trap', detour));
    await createPod('trap');
    await hear('oh no (scheduler/scheduling-cycle.ts, line ');
    await send('PATCH', 'namespaces/course/pods/trap', { metadata: { labels: { loops: 'yes' } } });
    await hear('infinite loop');
    await hear('reference solutions for these files until you save them again: scheduling-cycle');
    await hear('trap scheduled on');
  });

  it('ends at Ctrl+C, and has made no cluster and no other folder', async () => {
    joined.kill('SIGINT');
    expect(await once(joined, 'exit')).toEqual([0, null]);
    expect(readdirSync(folder)).toEqual(['my-cluster']);
    expect(existsSync(join(folder, 'my-cluster', '.course', 'cluster'))).toBe(false);
  });

  it('leaves when the namespace takes its consent back', async () => {
    await startJoin();
    const closed = once(joined, 'close');
    await send('PATCH', 'namespaces/course', { metadata: { labels: { 'course/join': null } } });
    expect(await closed).toEqual([2, null]);
    expect(said).toContain("doesn't have the label course/join=allowed");
  });
});
