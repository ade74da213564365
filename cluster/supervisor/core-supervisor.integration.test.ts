import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { partNames } from '#cluster';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { DebugPort } from '../../grader/debugging/debug-port.ts';
import { DevtoolsClient } from '../../grader/debugging/testing/devtools-client.ts';
import { Submission } from '../../grader/engine/submission/submission.ts';
import { splitCases } from '../../test/support/nightly.ts';
import { describeHost } from '../daemon/describe-host.ts';
import { largeState } from '../kubernetes/testing/large-state.ts';
import { createCertificates } from '../servers/certificates/certificates.ts';
import { buildCoreBundle } from './core-bundle.ts';
import { readCoreCode } from './core-code.ts';
import { CoreSupervisor } from './core-supervisor.ts';
import { LearnerFileCache } from './learner-file-cache.ts';
import { RuntimeStateFile } from './store/runtime-state-file.ts';
import { StateFiles } from './store/state-files.ts';

const { admin, authority } = createCertificates(Date.now());
const exercises = readCatalog(courseRoot).filter(({ id }) => partNames.includes(id as never));
let folder: string;
let core: CoreSupervisor;

async function start(
  files = new StateFiles(folder),
  learnerIds: readonly string[] = [],
  debugPort?: DebugPort,
): Promise<CoreSupervisor> {
  const code = await readCoreCode();
  const learnerFiles = new LearnerFileCache(folder, debugPort !== undefined);
  return CoreSupervisor.start(
    {
      files,
      runtimeStateFile: new RuntimeStateFile(join(folder, 'containers.json')),
      clusterOptions: {
        nodes: 1,
        machine: describeHost(),
        access: { tokens: {}, authorities: [authority] },
      },
      buildBundle: (learnerIds) =>
        buildCoreBundle(code, { exercises, learnerIds, files: learnerFiles }),
      learnerIds,
      debugPort,
    },
    { onCommands: () => {}, onWrites: () => {}, onFailures: () => {} },
  );
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'course-core-'));
});
afterEach(async () => {
  await core.close();
  rmSync(folder, { recursive: true, force: true });
});

async function send(
  method: string,
  url: string,
  body?: object,
): Promise<{ status: number; body: string }> {
  const headers = { accept: ['application/json'], 'content-type': ['application/json'] };
  const text = body ? JSON.stringify(body) : '';
  const web = { method, url, headers, body: text, clientCertificate: admin.certificate };
  const response = await core.send({ web });
  if ('web' in response) return response.web;
  throw new Error(JSON.stringify(response));
}

it('keeps acknowledged writes across a crash and a restart', async () => {
  core = await start();
  const created = await send('POST', '/api/v1/namespaces/default/configmaps', {
    metadata: { name: 'a' },
    data: { x: '1' },
  });
  expect(created.status).toBe(201);
  process.kill(core.pid!, 'SIGKILL');
  expect(await send('GET', '/api/v1/namespaces/default/configmaps/a')).toMatchObject({
    status: 200,
  });
  await core.close();
  core = await start();
  const { body } = await send('GET', '/api/v1/namespaces/default/configmaps/a');
  expect(JSON.parse(body)).toEqual(JSON.parse(created.body));
});

it('keeps a stopped component stopped in the next core', async () => {
  core = await start();
  await core.interfere({ do: 'stop-component', component: 'scheduler' });
  await core.swapParts([]);
  const { body } = await send('GET', '/api/v1/componentstatuses/scheduler');
  expect(body).toContain('is not running');
});

it('resumes a streaming list in the next core without repeating events', async () => {
  core = await start();
  const streamed = 'watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan';
  const url = `/api/v1/namespaces?${streamed}&allowWatchBookmarks=true`;
  const headers = { accept: ['application/json'] };
  const web = { method: 'GET', url, headers, body: '', clientCertificate: admin.certificate };
  const { pieces } = await core.sendStreaming({ web });
  const first = await pieces.next();
  expect(first.value).toMatch(/"ADDED".*"name":"default".*\n.*initial-events-end.*\n$/s);
  process.kill(core.pid!, 'SIGKILL');
  await send('POST', '/api/v1/namespaces', { metadata: { name: 'new' } });
  const next = await pieces.next();
  // The chunk may also contain a controller's changes, or the end of a watch.
  const added = next.value!.split('\n').filter((line: string) => line.includes('"ADDED"'));
  expect(added[0]).toContain('"name":"new"');
});

it('starts with 50,000 saved objects and lists them all', async () => {
  const files = new StateFiles(folder);
  files.replace(largeState(50_000).snapshot);
  core = await start(files);
  const created = await send('POST', '/api/v1/namespaces/default/configmaps', {
    metadata: { name: 'one-more' },
  });
  expect(created.status).toBe(201);
  const list = await send('GET', '/api/v1/namespaces/default/configmaps');
  expect(JSON.parse(list.body).items).toHaveLength(50_001);
});

it("doesn't let busy clients starve the components, even after a crash", async () => {
  core = await start();
  process.kill(core.pid!, 'SIGKILL');
  let isDone = false;
  const clients = Array.from({ length: 8 }, async () => {
    while (!isDone) await send('GET', '/api/v1/namespaces');
  });
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'web' }] } };
  await send('POST', '/apis/apps/v1/namespaces/default/deployments', {
    metadata: { name: 'web' },
    spec: { selector: { matchLabels: labels }, template },
  });
  const countPods = async () =>
    JSON.parse((await send('GET', '/api/v1/namespaces/default/pods')).body).items.length;
  await expect.poll(countPods).toBe(1);
  isDone = true;
  await Promise.all(clients);
});

it('rejects writes while the disk is full, without losing data', async () => {
  let isFull = false;
  class SmallDisk extends StateFiles {
    override append(lines: readonly string[]): void {
      if (isFull && lines.length > 0) throw new Error('ENOSPC: no space left on device');
      super.append(lines);
    }
  }
  core = await start(new SmallDisk(folder));
  const write = (name: string) =>
    send('POST', '/api/v1/namespaces/default/configmaps', { metadata: { name } });
  await write('a');
  isFull = true;
  await expect(write('b')).rejects.toThrow("can't write to disk: ENOSPC");
  isFull = false;
  const { body } = await send('GET', '/api/v1/namespaces/default/configmaps');
  const names = JSON.parse(body).items.map(
    (each: { metadata: { name: string } }) => each.metadata.name,
  );
  expect(names).toContain('a');
  expect(names).not.toContain('b');
  expect((await write('b')).status).toBe(201);
});

it('retries when a core fails to restart', async () => {
  let reads = 0;
  class FlakyDisk extends StateFiles {
    override read(): ReturnType<StateFiles['read']> {
      if (++reads === 2) throw new Error('EMFILE: too many open files');
      return super.read();
    }
  }
  core = await start(new FlakyDisk(folder));
  process.kill(core.pid!, 'SIGKILL');
  // A core whose sandbox was killed may keep responding briefly.
  await expect.poll(() => reads).toBeGreaterThan(1);
  expect((await send('GET', '/api/v1/namespaces/default')).status).toBe(200);
  expect(reads).toBe(3);
});

it('keeps running a part that prints to the console', async () => {
  const id = 'addons/cluster-dns';
  const reference = join(courseRoot, 'grader/answer-keys', id, 'reference.ts');
  const head = 'answer(name: string, type: string): DnsAnswer {';
  const code = readFileSync(reference, 'utf8').replace(head, `${head} console.log(name, type);`);
  mkdirSync(join(folder, 'addons'));
  writeFileSync(join(folder, `${id}.ts`), code);
  core = await start(new StateFiles(folder), [id]);
  const { pid } = core;
  const about = { name: 'default.svc.cluster.local', type: 'A' };
  const send = () => core.send({ question: { to: 'cluster DNS', about } });
  // It returns SERVFAIL until its caches have synced.
  await expect.poll(send).toMatchObject({ told: { status: 'NOERROR' } });
  expect({ pid: core.pid, ids: core.learnerIds }).toEqual({ pid, ids: [id] });
});

it('stays paused at a breakpoint in a part while a client waits', async () => {
  const scheduler = exercises.find(({ id }) => id === 'scheduler/scheduling-cycle')!;
  const path = join(folder, scheduler.file);
  mkdirSync(join(path, '..'), { recursive: true });
  writeFileSync(path, readFileSync(join(scheduler.answerKey, 'reference.ts')));
  const debugPort = await DebugPort.open(0, 'my cluster');
  try {
    core = await start(new StateFiles(folder), [scheduler.id], debugPort);
    const { pid } = core;
    const client = await DevtoolsClient.connect(debugPort.port);
    let created: ReturnType<typeof send> | undefined;
    client.onPause = async () => {
      expect(core.locate(debugPort.pausedAt!)).toMatchObject({ file: scheduler.file });
      created = send('POST', '/api/v1/namespaces', { metadata: { name: 'new' } });
      const first = await Promise.race([
        created,
        new Promise((resolve) => setTimeout(resolve, 500)),
      ]);
      expect(first).toBeUndefined();
      client.disconnect();
    };
    const urlRegex = 'scheduling-cycle\\.ts$';
    const { code } = await new Submission(folder, scheduler.file, {
      forDebuggers: true,
    }).readEntry();
    const lineNumber = code.split('\n').findIndex((line) => line.includes('queue.pop('));
    await client.send('Debugger.setBreakpointByUrl', { urlRegex, lineNumber });
    await expect.poll(() => client.pauses).toMatchObject([{ name: 'scheduleOne' }]);
    expect((await created!).status).toBe(201);
    expect(core.pid).toBe(pid);
  } finally {
    debugPort.close();
  }
});

/**
 * Sends one concurrent request per user. `order` collects the users in the order of their
 * responses.
 */
function sendAs(users: readonly string[], order: string[] = []): Promise<number>[] {
  return users.map(async (user) => {
    const headers = { 'impersonate-user': [user] };
    const web = { method: 'GET', url: '/api', headers, body: '' };
    const response = await core.send({ web: { ...web, clientCertificate: admin.certificate } });
    order.push(user);
    return 'web' in response ? response.web.status : 0;
  });
}

const loud: string[] = Array(200).fill('loud');

for (const [afterCrash, tier] of splitCases([false, true]))
  it(
    `serves a quiet client ahead of a flood (after an infinite loop in flow control: ${afterCrash})`,
    tier,
    async () => {
      core = await start();
      if (afterCrash) {
        save(flowPart, loopingPart);
        await core.swapParts([flowPart]);
        await Promise.all(sendAs(loud));
        expect([...core.excluded]).toEqual([flowPart]);
      }
      const order: string[] = [];
      expect(new Set(await Promise.all(sendAs([...loud, 'quiet'], order)))).toEqual(new Set([200]));
      expect(order.indexOf('quiet')).toBeLessThan(30);
    },
  );

const flowPart = 'apiserver/flow-control';
const firstCome = readFileSync(
  join(courseRoot, 'cluster/kubernetes/testing/first-come.ts'),
  'utf8',
);
/** Loops forever once the queue gets long. */
const loopingPart = firstCome.replace(
  'this.#queue.push(id);',
  'while (this.#queue.length > 20);\n$&',
);

function save(id: string, code: string): void {
  mkdirSync(join(folder, id, '..'), { recursive: true });
  writeFileSync(join(folder, `${id}.ts`), code);
}

it("doesn't blame the kubelet when flow control loops forever on a lease renewal", async () => {
  save(flowPart, firstCome.replace('this.#queue.push(id);', 'while (id);\n$&'));
  core = await start(new StateFiles(folder), [flowPart]);
  await expect.poll(() => [...core.excluded], { timeout: 120_000 }).toEqual([flowPart]);
  const lease = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1';
  await expect.poll(() => send('GET', lease)).toMatchObject({ status: 200 });
});

it("doesn't blame flow control when parsing a request's path loops forever", async () => {
  const id = 'apiserver/request-info';
  const reference = readFileSync(
    join(courseRoot, 'grader/answer-keys', id, 'reference.ts'),
    'utf8',
  );
  const loop = "while (url === '/endless');";
  save(id, reference.replace(/function parseRequestInfo.*/, `$& ${loop}`));
  save(flowPart, firstCome);
  core = await start(new StateFiles(folder), [id, flowPart]);
  const results = await Promise.allSettled([send('GET', '/endless'), send('GET', '/api')]);
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'fulfilled']);
  expect([...core.excluded]).toEqual([]);
});

it.each([
  ['a crash', async () => void process.kill(core.pid!, 'SIGKILL')],
  ['a saved file', () => core.swapParts([])],
])('keeps requests that are waiting for a seat across %s', async (_, change) => {
  core = await start();
  const order: string[] = [];
  const statuses = sendAs(loud, order);
  await Promise.race(statuses);
  expect(order.length).toBeLessThan(loud.length);
  await change();
  expect(await Promise.all(statuses)).toEqual(loud.map(() => 200));
});
