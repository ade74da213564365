import { expect, it } from 'vitest';
import { toWebRequest } from '../../client/backend.ts';
import { loadReferences } from '../../client/load-references.ts';
import { simulateCluster } from '../../client/simulate-cluster.ts';
import type { ExternalResponse } from '../apiserver/admission/external-calls.ts';
import type { Interference } from '../live/exchange.ts';
import { FakeMachine } from '../node/runtime/fake-machine.ts';

const configMaps = '/api/v1/namespaces/default/configmaps';

async function start() {
  const cluster = simulateCluster(await loadReferences(), FakeMachine);
  const { backend } = cluster;
  await backend.advance(2);
  const scrape = async () => (await cluster.send('GET', '/metrics')).text.split('\n');
  /** Sums a metric's series that have these labels. */
  const read = async (name: string, labels: object = {}) =>
    (await scrape())
      .filter((line) => line.startsWith(`${name}{`))
      .filter((line) => Object.entries(labels).every(([k, v]) => line.includes(`${k}="${v}"`)))
      .reduce((sum, line) => sum + Number(line.split(' ').at(-1)), 0);
  const interfere = (action: Interference) => backend.callCore({ deed: action }, 'done');
  return { cluster, backend, scrape, read, interfere };
}

it('counts a request in the apiserver and etcd metrics, including its time in the queue', async () => {
  const { cluster, backend, read } = await start();
  const created = { operation: 'create', group: '', resource: 'configmaps' };
  const before = await read('etcd_requests_total', created);
  const stored = await read('apiserver_storage_objects', { resource: 'configmaps' });
  for (const url of [configMaps, configMaps, `${configMaps}?dryRun=All`])
    await cluster.send('POST', url, {
      body: { metadata: { name: url === configMaps ? 'a' : 'b' } },
    });
  const posted = { verb: 'POST', resource: 'configmaps', scope: 'resource', dry_run: '' };
  for (const labels of [{ code: '201' }, { code: '409' }, { dry_run: 'All' }])
    expect(await read('apiserver_request_total', { ...posted, ...labels })).toBe(1);
  expect(await read('etcd_requests_total', created)).toBe(before + 2);
  expect(await read('etcd_request_duration_seconds_sum', created)).toBeGreaterThan(0);
  expect(await read('apiserver_storage_objects', { resource: 'configmaps' })).toBe(stored + 1);
  expect(await read('apiserver_resource_objects', { resource: 'configmaps' })).toBe(stored + 1);

  const web = toWebRequest('GET', `${configMaps}/a`, { token: 'you' });
  await backend.callCore({ web: { ...web, receivedAt: backend.now - 100_000 } }, 'web');
  const getLabels = { verb: 'GET', resource: 'configmaps' };
  expect(await read('apiserver_request_duration_seconds_sum', getLabels)).toBeGreaterThan(99);
});

it('reports a watch as open until it ends, and counts it then', async () => {
  const { cluster, backend, read } = await start();
  await cluster.send('GET', `${configMaps}?watch=1&timeoutSeconds=3`);
  const readWatchCounts = async () => [
    await read('apiserver_longrunning_requests'),
    await read('apiserver_request_total', { verb: 'WATCH' }),
  ];
  expect(await readWatchCounts()).toEqual([1, 0]);
  await backend.advance(5);
  expect(await readWatchCounts()).toEqual([0, 1]);
});

it("reports a stopped controller's queue depth, and counts its requests once it runs", async () => {
  const { cluster, backend, read, interfere } = await start();
  const component = 'replicaset controller';
  const queue = { name: 'replicaset' };
  await interfere({ do: 'stop-component', component });
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'web' }] } };
  await cluster.request('POST', '/apis/apps/v1/namespaces/default/replicasets', {
    metadata: { name: 'web' },
    spec: { replicas: 2, selector: { matchLabels: labels }, template },
  });
  await backend.advance(2);
  expect(await read('workqueue_depth', queue)).toBe(1);
  expect(await read('workqueue_adds_total', queue)).toBe(1);
  await interfere({ do: 'start-component', component });
  await backend.advance(5);
  expect(await read('workqueue_depth', queue)).toBe(0);
  expect(await read('workqueue_work_duration_seconds_sum', queue)).toBeGreaterThan(0);
  for (const subresource of ['', 'binding'])
    expect(
      await read('apiserver_request_total', { verb: 'POST', resource: 'pods', subresource }),
    ).toBe(2);
});

it("exposes a queue's series before its first key, as upstream does", async () => {
  const lines = await (await start()).scrape();
  for (const metric of ['queue', 'work'])
    expect(lines).toContain(`workqueue_${metric}_duration_seconds_count{name="deployment"} 0`);
});

// Until its first turn, the controller's new queue is empty, which would look as if its work were
// done.
it('reports the cluster as busy after a controller starts, so that it runs right away', async () => {
  const { backend } = await start();
  const deed = { do: 'start-component', component: 'deployment controller' } as const;
  expect((await backend.exchange([], [])).busy).toBe(false);
  expect((await backend.exchange([{ deed }], [])).busy).toBe(true);
});

it('counts a request that waits for webhooks once, and each webhook call once', async () => {
  const { cluster, backend, read } = await start();
  const rule = { apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] };
  const webhook = {
    name: 'slow.example.com',
    clientConfig: { url: 'https://slow.example.com/' },
    rules: [{ ...rule, operations: ['CREATE'] }],
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    failurePolicy: 'Ignore',
  };
  for (const type of ['mutating', 'validating'])
    await cluster.request(
      'POST',
      `/apis/admissionregistration.k8s.io/v1/${type}webhookconfigurations`,
      {
        metadata: { name: 'slow' },
        webhooks: [webhook],
      },
    );
  await backend.advance(1);
  const web = toWebRequest('POST', configMaps, { token: 'you', body: { metadata: { name: 'a' } } });
  const externalResponses: ExternalResponse[] = [];
  for (const seconds of [3, 4]) {
    const { awaits } = await backend.callCore({ web, externalResponses }, 'awaits');
    externalResponses.push({ ...awaits[0]!, failed: 'too late', seconds });
  }
  await backend.callCore({ web, externalResponses }, 'web');
  const sum = 'apiserver_admission_webhook_admission_duration_seconds_sum';
  expect(await read(sum, { type: 'admit', rejected: 'false' })).toBe(3);
  expect(await read(sum, { type: 'validating', operation: 'CREATE' })).toBe(4);
  expect(await read('apiserver_request_total', { verb: 'POST', resource: 'configmaps' })).toBe(1);
});

it('adds no series for unknown paths or while idle', async () => {
  const { cluster, backend, scrape } = await start();
  await backend.advance(330);
  const listSeries = async () => (await scrape()).map((line) => line.replace(/ \S+$/, ''));
  const before = await listSeries();
  for (const url of [
    '/tea',
    '/api/v1/teas',
    '/apis/tea/v1/pods',
    '/api/v9/pods',
    `${configMaps}/a/tea`,
  ]) {
    for (const token of ['you', 'nobody']) await cluster.send('GET', url, { token });
  }
  await backend.advance(330);
  expect(await listSeries()).toEqual(before);
});

it('forbids /metrics by default, and allows it for the system:monitoring group', async () => {
  const { backend } = await start();
  const web = toWebRequest('GET', '/metrics', { token: 'you', as: 'ann' });
  const getStatusAs = async (group: string) => {
    const headers = { ...web.headers, 'impersonate-group': [group] };
    return (await backend.callCore({ web: { ...web, headers } }, 'web')).web.status;
  };
  expect([await getStatusAs('guests'), await getStatusAs('system:monitoring')]).toEqual([403, 200]);
});

it('reports etcd errors while there is no quorum', async () => {
  const { cluster, read, interfere } = await start();
  for (const member of [1, 2]) await interfere({ do: 'stop-member', member });
  await cluster.send('GET', '/api/v1/pods');
  expect(await read('etcd_request_errors_total')).toBeGreaterThan(0);
  expect(await read('apiserver_storage_objects', { resource: 'pods' })).toBe(-1);
});
