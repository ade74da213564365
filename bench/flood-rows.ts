import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Lease, Node } from 'course/kit';
import { execa } from 'execa';
import { courseRoot } from '../grader/index.ts';
import { findClients, newest } from '../test/support/clients/find-clients.ts';
import { createServiceAccount, Flood } from '../test/support/flood.ts';
import { LiveWorkspace } from '../test/support/live-workspace.ts';
import { measureThroughput, median } from './measure.ts';
import { reportWaitingFor } from './report-waiting-for.ts';
import type { Row } from './row.ts';

const flowControlPart = 'apiserver/flow-control';
const firstComeSource = join(courseRoot, 'cluster', 'kubernetes', 'testing', 'first-come.ts');
const configMapsPath = '/api/v1/namespaces/default/configmaps';
const leasesPath = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
const configMapCount = 3000;
const connections = 1500;
const floodSeconds = 75;

const metrics = {
  admin: ["the admin's request in a flood, median", 'ms'],
  quiet: ["a quiet client's kubectl in a flood, median", 'ms'],
  longest: ["a quiet client's longest wait", 'ms'],
  lease: ["a node's oldest lease", 's'],
  ready: ['nodes that stayed Ready', 'nodes'],
  lists: ['lists served to the flood', '/s'],
} as const;

type Metrics = Record<keyof typeof metrics, number>;

/**
 * Measures how well the course's Kubernetes cluster serves other clients while one floods its
 * apiserver with list requests. It runs twice: with the reference solution for flow control
 * (`ours`), and with a first-come, first-served queue installed as the learner's solution
 * (`theirs`). Returns one row of the results table per metric.
 */
export async function benchFlood(): Promise<Row[]> {
  const ours = await measureFlood([]);
  const theirs = await measureFlood([flowControlPart]);
  return Object.entries(metrics).map(([key, [name, unit]]) => ({
    name,
    unit,
    ours: ours[key as keyof Metrics],
    theirs: theirs[key as keyof Metrics],
    peer: 'a first-come queue',
  }));
}

async function measureFlood(learnerParts: readonly string[]): Promise<Metrics> {
  const workspace = new LiveWorkspace();
  let flood: Flood | undefined;
  try {
    reportWaitingFor('a cluster with many ConfigMaps');
    cpSync(firstComeSource, join(workspace.root, `${flowControlPart}.ts`));
    await workspace.up(learnerParts);
    const { api } = workspace;
    const object = { metadata: { generateName: 'c-' }, data: { text: 'x' } };
    await measureThroughput(configMapCount, 32, () => api.request('POST', configMapsPath, object));
    const floodToken = await createServiceAccount(api, 'loud');
    const quietToken = await createServiceAccount(api, 'quiet');
    const quietGet = await prepareKubectl(workspace, quietToken);
    reportWaitingFor('the flood to end');
    flood = new Flood(workspace, { path: configMapsPath, token: floodToken, connections });
    // Give the connections time to open.
    await sleep(5000);
    const servedBefore = flood.served;
    const end = Date.now() + floodSeconds * 1000;
    const configMapPath = `${configMapsPath}/kube-root-ca.crt`;
    const notReadyNodes = new Set<string | undefined>();
    let lease = 0;
    let nodes = 0;
    const [admin, quietLatencies] = await Promise.all([
      sampleLatencies(end, () => api.request('GET', configMapPath)),
      sampleLatencies(end, quietGet),
      sampleLatencies(end, async () => {
        for (const { spec } of (await api.get(leasesPath)).items as Lease[])
          lease = Math.max(lease, (Date.now() - Date.parse(spec!.renewTime!)) / 1000);
        const { items } = await api.get<{ items: Node[] }>('/api/v1/nodes');
        nodes = items.length;
        for (const node of items) {
          if (!isReady(node)) notReadyNodes.add(node.metadata?.name);
        }
      }),
    ]);
    return {
      admin: median(admin),
      quiet: median(quietLatencies),
      longest: Math.max(...quietLatencies),
      lease,
      ready: nodes - notReadyNodes.size,
      lists: (flood.served - servedBefore) / floodSeconds,
    };
  } finally {
    flood?.stop();
    await workspace.remove();
  }
}

/**
 * Returns a function that gets one ConfigMap with the real kubectl. Runs it once first to warm
 * kubectl's discovery cache.
 */
async function prepareKubectl(
  { root, cluster, certificates }: LiveWorkspace,
  token: string,
): Promise<() => Promise<unknown>> {
  const { kubectl } = (await findClients(newest))!;
  const authority = join(root, 'authority.crt');
  writeFileSync(authority, certificates.authority);
  const flags = [
    '--kubeconfig=/dev/null',
    `--cache-dir=${join(root, 'cache')}`,
    `--server=https://127.0.0.1:${cluster.apiserver}`,
    `--certificate-authority=${authority}`,
    `--token=${token}`,
  ];
  const get = () => execa(kubectl, [...flags, 'get', 'configmap', 'kube-root-ca.crt']);
  await get();
  return get;
}

/**
 * Repeats `call` until `end`, one second apart, and returns the latencies in milliseconds. A call
 * still pending at the end counts only if it's the slowest.
 */
async function sampleLatencies(end: number, call: () => Promise<unknown>): Promise<number[]> {
  const times: number[] = [];
  const deadline = sleep(end - Date.now(), 'over');
  while (Date.now() < end) {
    const start = Date.now();
    const timedOut = (await Promise.race([call(), deadline])) === 'over';
    const ms = Date.now() - start;
    if (!timedOut || ms > Math.max(...times)) times.push(ms);
    await sleep(1000);
  }
  return times;
}

function isReady({ status }: Node): boolean {
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True';
}
