import type { FlowDecision, FlowLimits, FlowRequest, Node } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { toWebRequest } from '../../client/backend.ts';
import { loadReferences } from '../../client/load-references.ts';
import { simulateCluster } from '../../client/simulate-cluster.ts';
import { seats } from '../apiserver/flow-control/flow-config.ts';
import { FakeMachine } from '../node/runtime/fake-machine.ts';
import { FlowControl as FirstCome } from '../testing/first-come.ts';

const references = await loadReferences();
const part = 'apiserver/flow-control';
const group = '/apis/flowcontrol.apiserver.k8s.io/v1';
const defaultLevel = `${group}/prioritylevelconfigurations/global-default`;

async function start(FlowControl: unknown = references[part].FlowControl) {
  const cluster = simulateCluster({ ...references, [part]: { FlowControl } as never }, FakeMachine);
  await cluster.backend.advance(2);
  return cluster;
}

function createRequests(as: string | undefined, times = 1, url = '/api') {
  const web = toWebRequest('GET', url, { token: 'you', ...(as && { as }) });
  return Array.from({ length: times }, () => ({ web }));
}

/** Returns how many responses came before the response to the last request sent. */
function getLastRequestPosition(responses: readonly { id: number }[]): number {
  const ids = responses.map(({ id }) => id);
  return ids.indexOf(Math.max(...ids));
}

it('serves a quiet client early or last, depending on the flow control implementation', async () => {
  const positionWith = async (FlowControl?: unknown) => {
    const { backend } = await start(FlowControl);
    return getLastRequestPosition(
      await backend.callCoreConcurrently(
        [...createRequests('loud', 100), ...createRequests('quiet')],
        'web',
      ),
    );
  };
  expect(await positionWith()).toBeLessThan(2 * seats);
  expect(await positionWith(FirstCome)).toBe(100);
});

it("runs one request per seat in an exchange, plus the admin's requests", async () => {
  const { backend } = await start();
  const { responses, seated } = await backend.exchange(
    [...createRequests('loud', 100), ...createRequests(undefined, 1, '/metrics')],
    [],
  );
  expect(responses).toHaveLength(seats + 1);
  expect(seated).toHaveLength(1);
  const labels = '{flow_schema="global-default",priority_level="global-default"}';
  const { body } = (responses.at(-1) as { web: { body: string } }).web;
  for (const line of [
    `current_inqueue_requests${labels} ${100 - seats}`,
    `current_executing_requests${labels} ${seats}`,
    `dispatched_requests_total${labels} ${seats}`,
    'nominal_limit_seats{priority_level="workload-low"} 4',
  ])
    expect(body).toContain(`\napiserver_flowcontrol_${line}\n`);
});

it('a slow apiserver keeps its seats until the responses are sent, and lists who waits', async () => {
  const { backend } = await start();
  const [sample] = await backend.callCoreConcurrently(createRequests('loud'), 'web');
  const seatBytesPerSecond = sample!.web.body.length / 5;
  await backend.callCore({ deed: { do: 'shrink', seatBytesPerSecond } }, 'done');
  const first = await backend.exchange(createRequests('loud', seats + 1), []);
  expect([first.responses.length, first.seated]).toEqual([seats, undefined]);
  const listWaiting = async () => {
    const url = '/debug/api_priority_and_fairness/dump_requests?includeRequestDetails=1';
    const { responses } = await backend.exchange(createRequests(undefined, 1, url), []);
    return (responses.at(-1) as { web: { body: string } }).web.body.trim().split('\n').slice(1);
  };
  await backend.advance(4);
  expect(await listWaiting()).toEqual([
    expect.stringMatching(/^global-default, global-default, 0, 0, loud, \S+, loud, get, \/api,/),
  ]);
  await backend.advance(2);
  expect(await listWaiting()).toEqual([]);
});

it("responds with upstream's 429 once a flow's queues are full", async () => {
  const cluster = await start();
  const responses = await cluster.backend.callCoreConcurrently(
    createRequests('loud', seats + 6 * 50 + 2, '/api/v1/pods'),
    'web',
  );
  const rejected = responses.filter(({ web }) => web.status === 429);
  expect(rejected).toHaveLength(2);
  const uids = {
    'X-Kubernetes-PF-FlowSchema-UID': (await cluster.get(`${group}/flowschemas/global-default`))
      .metadata.uid,
    'X-Kubernetes-PF-PriorityLevel-UID': (await cluster.get(defaultLevel)).metadata.uid,
  };
  expect(responses[0]!.web).toMatchObject({ status: 403, headers: uids });
  expect(rejected[0]!.web).toMatchObject({
    status: 429,
    body: 'Too many requests, please try again later.\n',
    headers: { ...uids, 'retry-after': expect.stringMatching(/^\d+$/) },
  });
  const { text } = await cluster.send('GET', '/metrics');
  expect(text).toMatch(/^apiserver_request_total\{.*code="429".*\} 2$/m);
  expect(text).toContain(
    'rejected_requests_total{flow_schema="global-default",priority_level="global-default",reason="queue-full"} 2\n',
  );
});

it('holds a seat for a watch only while it starts', async () => {
  const cluster = await start();
  await cluster.request('POST', '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
    metadata: { name: 'loud' },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'User', name: 'loud' }],
  });
  await cluster.backend.advance(1);
  const watches = createRequests('loud', 3 * seats, '/api/v1/pods?watch=true');
  const responses = await cluster.backend.callCoreConcurrently(watches, 'web');
  expect(responses.filter(({ streams }) => streams)).toHaveLength(3 * seats);
});

it('seats or rejects every queued request when its priority level changes', async () => {
  const cluster = await start();
  await cluster.backend.exchange(createRequests('loud', 50), []);
  const limitResponse = { type: 'Reject', queuing: null };
  await cluster.request('PATCH', defaultLevel, { spec: { limited: { limitResponse } } });
  await cluster.backend.exchange([], 'all');
  const last = await cluster.backend.exchange(createRequests(undefined), []);
  const rejected = last.responses.filter((each) => 'web' in each && each.web.status === 429);
  expect((await cluster.send('GET', '/metrics')).text).toContain(
    `dispatched_requests_total{flow_schema="global-default",priority_level="global-default"} ${3 * seats}\n`,
  );
  expect(rejected).toHaveLength(50 - 3 * seats);
});

it('marks a node Unknown when its lease renewal gets no seat', async () => {
  const cluster = await start();
  // Seated requests that are never resent hold on to their seats.
  await cluster.backend.exchange(createRequests('loud', 2 * seats), []);
  await cluster.backend.advance(70);
  const nodes: Node[] = (await cluster.get('/api/v1/nodes')).items;
  const ready = nodes.map(({ status }) => status?.conditions?.find(({ type }) => type === 'Ready'));
  expect(ready.map((each) => each?.status)).toEqual(['Unknown', 'Unknown']);
});

describe('a broken flow control implementation', () => {
  const rejection = { do: 'refuse', code: 503, headers: {} } as const;
  it.each<[string, (id: number) => unknown]>([
    ["which isn't an array", () => undefined],
    ["which isn't waiting", (id) => [{ id: id + 1000, do: 'start' }]],
    ['nor a 429 with Retry-After', (id) => [{ id, ...rejection }]],
    [`let ${seats + 1} requests run`, (id) => [{ id, do: 'start' }]],
    ['left a seat free', () => []],
    ['of undefined', (id) => [].at(id)![0]],
  ])('is reported ("%s"), and all requests still succeed', async (message, decide) => {
    const { backend } = await start(
      class extends FirstCome {
        override arrive(request: FlowRequest): FlowDecision[] {
          return request.level === 'global-default'
            ? (decide(request.id) as FlowDecision[])
            : super.arrive(request);
        }
      },
    );
    const responses = await backend.callCoreConcurrently(createRequests('loud', 20), 'web');
    expect(responses.map(({ web }) => web.status)).toEqual(Array(20).fill(200));
    expect(backend.failures[0]).toMatchObject({
      component: 'apiserver',
      error: expect.stringContaining(message),
    });
  });
});

it('passes the stored priority levels to flow control, each with at least one share', async () => {
  let receivedLimits: FlowLimits | undefined;
  const cluster = await start(
    class extends FirstCome {
      constructor(limits: FlowLimits) {
        super(limits);
        receivedLimits = limits;
      }
    },
  );
  await cluster.request('PATCH', defaultLevel, {
    spec: { limited: { nominalConcurrencyShares: 0 } },
  });
  await cluster.backend.advance(11);
  const levelOf = (name: string) => receivedLimits?.levels.find((each) => each.name === name);
  expect(['global-default', 'catch-all', 'exempt'].map(levelOf)).toEqual([
    { name: 'global-default', shares: 1, maxWaiting: 128 * 50, maxWaitingPerFlow: 6 * 50 },
    { name: 'catch-all', shares: 5, maxWaiting: 0, maxWaitingPerFlow: 0 },
    undefined,
  ]);
});
