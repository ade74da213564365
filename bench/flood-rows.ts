import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Lease, Node } from 'course/kit';
import { execa } from 'execa';
import { courseRoot } from '../grader/index.ts';
import { findClients, newest } from '../test/support/clients/find-clients.ts';
import { createAccount, Flood } from '../test/support/flood.ts';
import { LivingWorkspace } from '../test/support/living-workspace.ts';
import { countPerSecond, median } from './measure.ts';
import type { Row } from './row.ts';
import { nowWaitFor } from './waiting.ts';

const part = 'apiserver/flow-control';
const firstCome = join(courseRoot, 'cluster', 'kubernetes', 'testing', 'first-come.ts');
const configMaps = '/api/v1/namespaces/default/configmaps';
const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
const [objects, connections, seconds] = [3000, 1500, 75];

const figures = {
  admin: ["the admin's request in a flood, median", 'ms'],
  quiet: ["a quiet client's kubectl in a flood, median", 'ms'],
  longest: ["a quiet client's longest wait", 'ms'],
  lease: ["a node's oldest lease", 's'],
  ready: ['nodes that stayed Ready', 'nodes'],
  lists: ['lists that the flood got', '/s'],
} as const;

type Figures = Record<keyof typeof figures, number>;

/** A flood against the live cluster: with the reference of flow control, and with a first-come queue in its place. */
export async function floodRows(): Promise<Row[]> {
  const [ours, theirs] = [await measure([]), await measure([part])];
  return Object.entries(figures).map(([key, [name, unit]]) => ({
    name,
    unit,
    ours: ours[key as keyof Figures],
    theirs: theirs[key as keyof Figures],
    peer: 'a first-come queue',
  }));
}

async function measure(own: readonly string[]): Promise<Figures> {
  const workspace = new LivingWorkspace();
  let flood: Flood | undefined;
  try {
    nowWaitFor('a cluster with many ConfigMaps');
    cpSync(firstCome, join(workspace.root, `${part}.ts`));
    await workspace.up(own);
    const { api } = workspace;
    const object = { metadata: { generateName: 'c-' }, data: { text: 'x' } };
    await countPerSecond(objects, 32, () => api.do('POST', configMaps, object));
    const [loud, quiet] = [await createAccount(api, 'loud'), await createAccount(api, 'quiet')];
    const getQuietly = await prepareKubectl(workspace, quiet);
    nowWaitFor('the end of a flood');
    flood = new Flood(workspace, { path: configMaps, token: loud, connections });
    // The connections need a moment.
    await sleep(5000);
    const [before, end] = [flood.served, Date.now() + seconds * 1000];
    const one = `${configMaps}/kube-root-ca.crt`;
    const lost = new Set<string | undefined>();
    let [lease, nodes] = [0, 0];
    const [admin, waits] = await Promise.all([
      timeUntil(end, () => api.do('GET', one)),
      timeUntil(end, getQuietly),
      timeUntil(end, async () => {
        for (const { spec } of (await api.get(leases)).items as Lease[])
          lease = Math.max(lease, (Date.now() - Date.parse(spec!.renewTime!)) / 1000);
        const { items } = await api.get<{ items: Node[] }>('/api/v1/nodes');
        nodes = items.length;
        for (const node of items) if (!isReady(node)) lost.add(node.metadata?.name);
      }),
    ]);
    return {
      admin: median(admin),
      quiet: median(waits),
      longest: Math.max(...waits),
      lease,
      ready: nodes - lost.size,
      lists: (flood.served - before) / seconds,
    };
  } finally {
    flood?.stop();
    await workspace.remove();
  }
}

/** Gives a call of the real kubectl that gets one ConfigMap. It has run once, so it knows the kinds. */
async function prepareKubectl(
  { root, cluster, certificates }: LivingWorkspace,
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

/** Milliseconds of each call, with a second between them. One that is unanswered at the end counts only if it is the longest. */
async function timeUntil(end: number, call: () => Promise<unknown>): Promise<number[]> {
  const times: number[] = [];
  const over = sleep(end - Date.now(), 'over');
  while (Date.now() < end) {
    const start = Date.now();
    const isOver = (await Promise.race([call(), over])) === 'over';
    const ms = Date.now() - start;
    if (!isOver || ms > Math.max(...times)) times.push(ms);
    await sleep(1000);
  }
  return times;
}

function isReady({ status }: Node): boolean {
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True';
}
