import { expect, it } from 'vitest';
import { writeRequest } from '../../client/backend.ts';
import { loadReferences } from '../../client/load-references.ts';
import { simulateCluster } from '../../client/simulate-cluster.ts';
import type { ExternalResponse } from '../apiserver/admission/external-calls.ts';
import type { Interference } from '../live/exchange.ts';
import { FakeMachine } from '../node/runtime/fake-machine.ts';

const maps = '/api/v1/namespaces/default/configmaps';

async function start() {
  const cluster = simulateCluster(await loadReferences(), FakeMachine);
  const { backend } = cluster;
  await backend.pass(2);
  const scrape = async () => (await cluster.ask('GET', '/metrics')).text.split('\n');
  /** The sum of the series of a metric that have these labels. */
  const read = async (name: string, labels: object = {}) =>
    (await scrape())
      .filter((line) => line.startsWith(`${name}{`))
      .filter((line) => Object.entries(labels).every(([k, v]) => line.includes(`${k}="${v}"`)))
      .reduce((sum, line) => sum + Number(line.split(' ').at(-1)), 0);
  const interfere = (deed: Interference) => backend.ask({ deed }, 'done');
  return { cluster, backend, scrape, read, interfere };
}

it('a request is counted in the apiserver and in etcd, with the time that it waited', async () => {
  const { cluster, backend, read } = await start();
  const created = { operation: 'create', type: 'configmaps' };
  const before = await read('etcd_requests_total', created);
  const stored = await read('apiserver_storage_objects', { resource: 'configmaps' });
  for (const url of [maps, maps, `${maps}?dryRun=All`])
    await cluster.ask('POST', url, { body: { metadata: { name: url === maps ? 'a' : 'b' } } });
  const posted = { verb: 'POST', resource: 'configmaps', scope: 'resource', dry_run: '' };
  for (const labels of [{ code: '201' }, { code: '409' }, { dry_run: 'All' }])
    expect(await read('apiserver_request_total', { ...posted, ...labels })).toBe(1);
  expect(await read('etcd_requests_total', created)).toBe(before + 2);
  expect(await read('etcd_request_duration_seconds_sum', created)).toBeGreaterThan(0);
  expect(await read('apiserver_storage_objects', { resource: 'configmaps' })).toBe(stored + 1);

  const web = writeRequest('GET', `${maps}/a`, { token: 'you' });
  await backend.ask({ web: { ...web, receivedAt: backend.now - 100_000 } }, 'web');
  const got = { verb: 'GET', resource: 'configmaps' };
  expect(await read('apiserver_request_duration_seconds_sum', got)).toBeGreaterThan(99);
});

it('a watch is open until it ends, and is counted then', async () => {
  const { cluster, backend, read } = await start();
  await cluster.ask('GET', `${maps}?watch=1&timeoutSeconds=3`);
  const look = async () => [
    await read('apiserver_longrunning_requests'),
    await read('apiserver_request_total', { verb: 'WATCH' }),
  ];
  expect(await look()).toEqual([1, 0]);
  await backend.pass(5);
  expect(await look()).toEqual([0, 1]);
});

it('keys wait in the queue of a stopped controller, whose requests are counted when it works', async () => {
  const { cluster, backend, read, interfere } = await start();
  const [component, queue] = ['replicaset controller', { name: 'replicaset' }];
  await interfere({ do: 'stop-component', component });
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'web' }] } };
  await cluster.do('POST', '/apis/apps/v1/namespaces/default/replicasets', {
    metadata: { name: 'web' },
    spec: { replicas: 2, selector: { matchLabels: labels }, template },
  });
  await backend.pass(2);
  expect(await read('workqueue_depth', queue)).toBe(1);
  expect(await read('workqueue_adds_total', queue)).toBe(1);
  await interfere({ do: 'start-component', component });
  await backend.pass(5);
  expect(await read('workqueue_depth', queue)).toBe(0);
  expect(await read('workqueue_work_duration_seconds_sum', queue)).toBeGreaterThan(0);
  for (const subresource of ['', 'binding'])
    expect(
      await read('apiserver_request_total', { verb: 'POST', resource: 'pods', subresource }),
    ).toBe(2);
});

it('a queue has its series before its first key, as upstream', async () => {
  const lines = await (await start()).scrape();
  for (const metric of ['queue', 'work'])
    expect(lines).toContain(`workqueue_${metric}_duration_seconds_count{name="deployment"} 0`);
});

// Until its first turn its new queue is empty, which a reader would take for finished work.
it('a controller that was started has its turn without the pause of an idle cluster', async () => {
  const { backend } = await start();
  const deed = { do: 'start-component', component: 'deployment controller' } as const;
  expect((await backend.exchange([], [])).busy).toBe(false);
  expect((await backend.exchange([{ deed }], [])).busy).toBe(true);
});

it('a request that waits for a webhook is counted once, and so is the webhook', async () => {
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
    await cluster.do('POST', `/apis/admissionregistration.k8s.io/v1/${type}webhookconfigurations`, {
      metadata: { name: 'slow' },
      webhooks: [webhook],
    });
  await backend.pass(1);
  const web = writeRequest('POST', maps, { token: 'you', body: { metadata: { name: 'a' } } });
  const externalResponses: ExternalResponse[] = [];
  for (const seconds of [3, 4]) {
    const { awaits } = await backend.ask({ web, externalResponses }, 'awaits');
    externalResponses.push({ ...awaits[0]!, failed: 'too late', seconds });
  }
  await backend.ask({ web, externalResponses }, 'web');
  const sum = 'apiserver_admission_webhook_admission_duration_seconds_sum';
  expect(await read(sum, { type: 'admit', rejected: 'false' })).toBe(3);
  expect(await read(sum, { type: 'validating', operation: 'CREATE' })).toBe(4);
  expect(await read('apiserver_request_total', { verb: 'POST', resource: 'configmaps' })).toBe(1);
});

it('neither made-up requests nor idle time add a series', async () => {
  const { cluster, backend, scrape } = await start();
  await backend.pass(330);
  const listSeries = async () => (await scrape()).map((line) => line.replace(/ \S+$/, ''));
  const before = await listSeries();
  for (const url of ['/tea', '/api/v1/teas', '/apis/tea/v1/pods', '/api/v9/pods', `${maps}/a/tea`])
    for (const token of ['you', 'nobody']) await cluster.ask('GET', url, { token });
  await backend.pass(330);
  expect(await listSeries()).toEqual(before);
});

it('the page needs a right, which the group system:monitoring has', async () => {
  const { backend } = await start();
  const web = writeRequest('GET', '/metrics', { token: 'you', as: 'ann' });
  const askAs = async (group: string) => {
    const headers = { ...web.headers, 'impersonate-group': [group] };
    return (await backend.ask({ web: { ...web, headers } }, 'web')).web.status;
  };
  expect([await askAs('guests'), await askAs('system:monitoring')]).toEqual([403, 200]);
});

it('without a quorum the page tells of the errors', async () => {
  const { cluster, read, interfere } = await start();
  for (const member of [1, 2]) await interfere({ do: 'stop-member', member });
  await cluster.ask('GET', '/api/v1/pods');
  expect(await read('etcd_request_errors_total')).toBeGreaterThan(0);
  expect(await read('apiserver_storage_objects', { resource: 'pods' })).toBe(-1);
});
