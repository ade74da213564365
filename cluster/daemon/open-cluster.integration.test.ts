import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request as askHttps } from 'node:https';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { courseRoot } from '../../grader/course-root.ts';
import { nightly } from '../../test/support/nightly.ts';
import { ClusterFolder, type ClusterSettings } from './cluster-folder.ts';
import { getClusterView } from './control/get-cluster-view.ts';
import { type OpenCluster, openCluster } from './open-cluster.ts';

const part = 'controllers/replicaset';
const answerKeyFolder = join(courseRoot, 'grader', 'answer-keys', part);
let root: string;
let settings: ClusterSettings;
let cluster: OpenCluster;
const learnerFile = () => join(root, `${part}.ts`);

beforeAll(() => {
  root = mkdtempSync(join(tmpdir(), 'course-live-'));
  mkdirSync(dirname(learnerFile()), { recursive: true });
  copyFileSync(join(answerKeyFolder, 'reference.ts'), learnerFile());
  settings = new ClusterFolder(root).createSettings(1, 'token');
});
afterAll(() => rmSync(root, { recursive: true, force: true }));
afterEach(() => cluster.close());

async function open(own: readonly string[]): Promise<void> {
  const folder = new ClusterFolder(root);
  cluster = await openCluster({ folder, settings, root, own, runFolder: join(root, 'run') });
}

/** Sends a request over HTTPS, as kubectl would. */
function send(method: string, path: string, body?: object): Promise<string> {
  const { certificate: cert, key } = settings.certificates.admin;
  const options = { method, port: cluster.web.port, path, cert, key, host: '127.0.0.1' };
  return new Promise((resolve, reject) => {
    const headers = { 'content-type': 'application/json' };
    const ca = settings.certificates.authority;
    const request = askHttps({ ...options, headers, ca }, async (response) => {
      const chunks: Buffer[] = [];
      for await (const chunk of response) chunks.push(chunk);
      resolve(Buffer.concat(chunks).toString());
    });
    request.once('error', reject);
    request.end(body && JSON.stringify(body));
  });
}

function deploy(name: string, replicas: number): Promise<string> {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name, image: 'web' }] } };
  const spec = { replicas, selector: { matchLabels: labels }, template };
  return send('POST', '/apis/apps/v1/namespaces/default/deployments', { metadata: { name }, spec });
}

interface PodList {
  readonly items: readonly { readonly status: { readonly phase: string } }[];
}

async function countRunning(name: string): Promise<number> {
  const { items }: PodList = JSON.parse(
    await send('GET', `/api/v1/pods?labelSelector=app%3D${name}`),
  );
  return items.filter(({ status }) => status.phase === 'Running').length;
}

const pollOptions = { timeout: 100_000, interval: 100 };

it('runs a Deployment and keeps it across a restart', async () => {
  await open([]);
  await deploy('web', 2);
  await expect.poll(() => countRunning('web'), pollOptions).toBe(2);
  await cluster.close();
  await open([]);
  await expect.poll(() => countRunning('web'), pollOptions).toBe(2);
});

it('switches to a saved file that passes, and reports its errors with line numbers', async () => {
  await open([]);
  const text = readFileSync(join(answerKeyFolder, 'reference.ts'), 'utf8');
  const broken = text.replace(
    /\n {2}sync\((\w+): string[^{]*\{/,
    (head, key) => `${head}\n    if (${key}.includes('odd')) splitKey(${key}).howOdd();`,
  );
  const line = broken.split('\n').findIndex((each) => each.includes('howOdd')) + 1;
  writeFileSync(learnerFile(), broken);
  await expect.poll(() => cluster.core.learnerIds, pollOptions).toEqual([part]);
  const readSavedParts = () => JSON.parse(readFileSync(new ClusterFolder(root).ownParts, 'utf8'));
  await expect.poll(readSavedParts, pollOptions).toEqual([part]);
  await deploy('odd', 1);
  const lastError = () => cluster.faults.lastOf('replicaset controller')?.message;
  await expect
    .poll(lastError, pollOptions)
    .toBe(`TypeError: splitKey(...).howOdd is not a function in ${part}.ts, line ${line}`);
});

it('excludes a file that hangs the whole cluster, and keeps running', async () => {
  const text = readFileSync(join(answerKeyFolder, 'reference.ts'), 'utf8');
  writeFileSync(
    learnerFile(),
    text.replace(
      /\n {2}sync\((\w+): string[^{]*\{/,
      (head, key) => `${head}\n    if (${key}.includes('endless')) for (;;) {}`,
    ),
  );
  await open([part]);
  await deploy('endless', 1);
  await expect.poll(() => countRunning('endless'), pollOptions).toBe(1);
  expect([...cluster.core.excluded]).toEqual([part]);
});

it(
  'blames an endless watch on the watch hub, not on the part that was running at the time',
  nightly,
  async () => {
    const hub = 'etcd/watch';
    const text = readFileSync(join(courseRoot, 'grader/answer-keys', hub, 'reference.ts'), 'utf8');
    const endless =
      "const events = this.#readEvents(watcher);\n    if (watcher.key === 'endless' && events[0]) for (;;) {}";
    mkdirSync(join(root, 'etcd'), { recursive: true });
    writeFileSync(
      join(root, `${hub}.ts`),
      text.replace('const events = this.#readEvents(watcher);', endless),
    );
    copyFileSync(join(answerKeyFolder, 'reference.ts'), learnerFile());
    await open([part, hub]);
    await cluster.core.sendStreaming({ etcd: { call: 'watch', key: 'endless' } });
    await cluster.core.send({ etcd: { call: 'put', key: 'endless', value: 'x' } });
    await expect
      .poll(() => [...cluster.core.excluded], { ...pollOptions, timeout: 60_000 })
      .toEqual([hub]);
    expect(cluster.core.learnerIds).toEqual([part]);
    expect(cluster.faults.lastOf('etcd')?.message).toContain('it never finished');
  },
);

it("excludes a file with a syntax error at startup, and runs the learner's other files", async () => {
  const broken = 'scheduler/taints-tolerations';
  copyFileSync(join(answerKeyFolder, 'reference.ts'), learnerFile());
  mkdirSync(join(root, 'scheduler'));
  writeFileSync(join(root, `${broken}.ts`), 'export const = ;');
  await open([part, broken]);
  expect(cluster.core.learnerIds).toEqual([part]);
  const partsWithNotes = (await getClusterView(cluster)).parts.filter(({ note }) => note);
  expect(partsWithNotes).toMatchObject([
    { exercise: broken, note: expect.stringContaining(`start with it: ${broken}.ts:1:14`) },
  ]);
});
