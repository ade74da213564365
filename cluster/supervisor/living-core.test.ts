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
import { describeComputer } from '../daemon/describe-computer.ts';
import { largeState } from '../kubernetes/testing/large-state.ts';
import { createCertificates } from '../servers/certificates/certificates.ts';
import { buildCoreBundle } from './core-bundle.ts';
import { readCoreCode } from './core-code.ts';
import { LivingCore } from './living-core.ts';
import { BookFile } from './store/book-file.ts';
import { StateFiles } from './store/state-files.ts';
import { TakenFiles } from './taken-files.ts';

const { admin, authority } = createCertificates(Date.now());
const exercises = readCatalog(courseRoot).filter(({ id }) => partNames.includes(id as never));
let folder: string;
let core: LivingCore;

async function start(
  files = new StateFiles(folder),
  own: readonly string[] = [],
  door?: DebugPort,
): Promise<LivingCore> {
  const code = await readCoreCode();
  const taken = new TakenFiles(folder, door !== undefined);
  return LivingCore.start(
    {
      files,
      books: new BookFile(join(folder, 'containers.json')),
      beginning: {
        nodes: 1,
        machine: describeComputer(),
        access: { tokens: {}, authorities: [authority] },
      },
      castOf: (learnerIds) => buildCoreBundle(code, { exercises, learnerIds, files: taken }),
      own,
      door,
    },
    { orders: () => {}, writes: () => {}, faults: () => {} },
  );
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'course-core-'));
});
afterEach(async () => {
  await core.close();
  rmSync(folder, { recursive: true, force: true });
});

async function ask(
  method: string,
  url: string,
  body?: object,
): Promise<{ status: number; body: string }> {
  const headers = { accept: ['application/json'], 'content-type': ['application/json'] };
  const text = body ? JSON.stringify(body) : '';
  const web = { method, url, headers, body: text, clientCertificate: admin.certificate };
  const answer = await core.ask({ web });
  if ('web' in answer) return answer.web;
  throw new Error(JSON.stringify(answer));
}

it('what was answered outlives a crash of the core, and another start', async () => {
  core = await start();
  const made = await ask('POST', '/api/v1/namespaces/default/configmaps', {
    metadata: { name: 'a' },
    data: { x: '1' },
  });
  expect(made.status).toBe(201);
  process.kill(core.pid!, 'SIGKILL');
  expect(await ask('GET', '/api/v1/namespaces/default/configmaps/a')).toMatchObject({
    status: 200,
  });
  await core.close();
  core = await start();
  const { body } = await ask('GET', '/api/v1/namespaces/default/configmaps/a');
  expect(JSON.parse(body)).toEqual(JSON.parse(made.body));
});

it('a part that was stopped stays stopped in the next core', async () => {
  core = await start();
  await core.interfere({ do: 'stop-component', component: 'scheduler' });
  await core.exchangeParts([]);
  const { body } = await ask('GET', '/api/v1/componentstatuses/scheduler');
  expect(body).toContain('is not running');
});

it('a streamed list goes on in the next core with what is new, and with nothing twice', async () => {
  core = await start();
  const streamed = 'watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan';
  const url = `/api/v1/namespaces?${streamed}&allowWatchBookmarks=true`;
  const headers = { accept: ['application/json'] };
  const web = { method: 'GET', url, headers, body: '', clientCertificate: admin.certificate };
  const { pieces } = await core.askStream({ web });
  const first = await pieces.next();
  expect(first.value).toMatch(/"ADDED".*"name":"default".*\n.*initial-events-end.*\n$/s);
  process.kill(core.pid!, 'SIGKILL');
  await ask('POST', '/api/v1/namespaces', { metadata: { name: 'new' } });
  const next = await pieces.next();
  // What a controller does with it, or an ended watch, can come along.
  const added = next.value!.split('\n').filter((line: string) => line.includes('"ADDED"'));
  expect(added[0]).toContain('"name":"new"');
});

it('a cluster with 50,000 objects starts again, and gives them all', async () => {
  const files = new StateFiles(folder);
  files.replace(largeState(50_000).snapshot);
  core = await start(files);
  const made = await ask('POST', '/api/v1/namespaces/default/configmaps', {
    metadata: { name: 'one-more' },
  });
  expect(made.status).toBe(201);
  const list = await ask('GET', '/api/v1/namespaces/default/configmaps');
  expect(JSON.parse(list.body).items).toHaveLength(50_001);
});

it('clients that never rest do not keep the components from their work, even after a crash', async () => {
  core = await start();
  process.kill(core.pid!, 'SIGKILL');
  let isOver = false;
  const clients = Array.from({ length: 8 }, async () => {
    while (!isOver) await ask('GET', '/api/v1/namespaces');
  });
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'web' }] } };
  await ask('POST', '/apis/apps/v1/namespaces/default/deployments', {
    metadata: { name: 'web' },
    spec: { selector: { matchLabels: labels }, template },
  });
  const countPods = async () =>
    JSON.parse((await ask('GET', '/api/v1/namespaces/default/pods')).body).items.length;
  await expect.poll(countPods).toBe(1);
  isOver = true;
  await Promise.all(clients);
});

it('while the disk is full, writes are refused and nothing is forgotten', async () => {
  let isFull = false;
  class SmallDisk extends StateFiles {
    override append(lines: readonly string[]): void {
      if (isFull && lines.length > 0) throw new Error('ENOSPC: no space left on device');
      super.append(lines);
    }
  }
  core = await start(new SmallDisk(folder));
  const write = (name: string) =>
    ask('POST', '/api/v1/namespaces/default/configmaps', { metadata: { name } });
  await write('a');
  isFull = true;
  await expect(write('b')).rejects.toThrow("can't write to disk: ENOSPC");
  isFull = false;
  const { body } = await ask('GET', '/api/v1/namespaces/default/configmaps');
  const names = JSON.parse(body).items.map(
    (each: { metadata: { name: string } }) => each.metadata.name,
  );
  expect(names).toContain('a');
  expect(names).not.toContain('b');
  expect((await write('b')).status).toBe(201);
});

it('a core that does not start again at once is tried again', async () => {
  let reads = 0;
  class MoodyDisk extends StateFiles {
    override read(): ReturnType<StateFiles['read']> {
      if (++reads === 2) throw new Error('EMFILE: too many open files');
      return super.read();
    }
  }
  core = await start(new MoodyDisk(folder));
  process.kill(core.pid!, 'SIGKILL');
  // The core in a box that was killed can still answer for a moment.
  await expect.poll(() => reads).toBeGreaterThan(1);
  expect((await ask('GET', '/api/v1/namespaces/default')).status).toBe(200);
  expect(reads).toBe(3);
});

it('a part can print, and the cluster goes on with it', async () => {
  const id = 'addons/cluster-dns';
  const reference = join(courseRoot, 'grader/answer-keys', id, 'reference.ts');
  const head = 'answer(name: string, type: string): DnsAnswer {';
  const code = readFileSync(reference, 'utf8').replace(head, `${head} console.log(name, type);`);
  mkdirSync(join(folder, 'addons'));
  writeFileSync(join(folder, `${id}.ts`), code);
  core = await start(new StateFiles(folder), [id]);
  const { pid } = core;
  const about = { name: 'default.svc.cluster.local', type: 'A' };
  const ask = () => core.ask({ question: { to: 'cluster DNS', about } });
  // Until it has heard of all objects, it says SERVFAIL.
  await expect.poll(ask).toMatchObject({ told: { status: 'NOERROR' } });
  expect({ pid: core.pid, own: core.own }).toEqual({ pid, own: [id] });
});

it('a breakpoint in a part holds while a client waits', async () => {
  const scheduler = exercises.find(({ id }) => id === 'scheduler/scheduling-cycle')!;
  const path = join(folder, scheduler.file);
  mkdirSync(join(path, '..'), { recursive: true });
  writeFileSync(path, readFileSync(join(scheduler.answerKey, 'reference.ts')));
  const door = await DebugPort.open(0, 'my cluster');
  try {
    core = await start(new StateFiles(folder), [scheduler.id], door);
    const { pid } = core;
    const client = await DevtoolsClient.connect(door.port);
    let made: ReturnType<typeof ask> | undefined;
    client.onPause = async () => {
      expect(core.place(door.pausedAt!)).toMatchObject({ file: scheduler.file });
      made = ask('POST', '/api/v1/namespaces', { metadata: { name: 'new' } });
      const first = await Promise.race([made, new Promise((resolve) => setTimeout(resolve, 500))]);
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
    expect((await made!).status).toBe(201);
    expect(core.pid).toBe(pid);
  } finally {
    door.close();
  }
});

/** Sends a request for each user at once. `order` gets the users as they are answered. */
function askAs(users: readonly string[], order: string[] = []): Promise<number>[] {
  return users.map(async (user) => {
    const headers = { 'impersonate-user': [user] };
    const web = { method: 'GET', url: '/api', headers, body: '' };
    const answer = await core.ask({ web: { ...web, clientCertificate: admin.certificate } });
    order.push(user);
    return 'web' in answer ? answer.web.status : 0;
  });
}

const loud: string[] = Array(200).fill('loud');

it.each([false, true])(
  'a quiet client passes a flood; after an endless loop in flow control: %s',
  async (isLost) => {
    core = await start();
    if (isLost) {
      save(flowPart, loopingPart);
      await core.exchangeParts([flowPart]);
      await Promise.all(askAs(loud));
      expect([...core.leftOut]).toEqual([flowPart]);
    }
    const order: string[] = [];
    expect(new Set(await Promise.all(askAs([...loud, 'quiet'], order)))).toEqual(new Set([200]));
    expect(order.indexOf('quiet')).toBeLessThan(30);
  },
);

const flowPart = 'apiserver/flow-control';
const firstCome = readFileSync(
  join(courseRoot, 'cluster/kubernetes/testing/first-come.ts'),
  'utf8',
);
/** Its loop does not end when a queue is long. */
const loopingPart = firstCome.replace(
  'this.#queue.push(id);',
  'while (this.#queue.length > 20);\n$&',
);

function save(id: string, code: string): void {
  mkdirSync(join(folder, id, '..'), { recursive: true });
  writeFileSync(join(folder, `${id}.ts`), code);
}

it('an endless loop of flow control on the renewal of a lease is not blamed on the kubelet', async () => {
  save(flowPart, firstCome.replace('this.#queue.push(id);', 'while (id);\n$&'));
  core = await start(new StateFiles(folder), [flowPart]);
  await expect.poll(() => [...core.leftOut], { timeout: 120_000 }).toEqual([flowPart]);
  const lease = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1';
  await expect.poll(() => ask('GET', lease)).toMatchObject({ status: 200 });
});

it('an endless loop on the path of a request is not blamed on flow control', async () => {
  const id = 'apiserver/request-info';
  const reference = readFileSync(
    join(courseRoot, 'grader/answer-keys', id, 'reference.ts'),
    'utf8',
  );
  const loop = "while (url === '/endless');";
  save(id, reference.replace(/function parseRequestInfo.*/, `$& ${loop}`));
  save(flowPart, firstCome);
  core = await start(new StateFiles(folder), [id, flowPart]);
  const answers = await Promise.allSettled([ask('GET', '/endless'), ask('GET', '/api')]);
  expect(answers.map(({ status }) => status)).toEqual(['rejected', 'fulfilled']);
  expect([...core.leftOut]).toEqual([]);
});

it.each([
  ['a crash', async () => void process.kill(core.pid!, 'SIGKILL')],
  ['a saved file', () => core.exchangeParts([])],
])('requests that wait for a seat outlive %s', async (_, change) => {
  core = await start();
  const order: string[] = [];
  const statuses = askAs(loud, order);
  await Promise.race(statuses);
  expect(order.length).toBeLessThan(loud.length);
  await change();
  expect(await Promise.all(statuses)).toEqual(loud.map(() => 200));
});
