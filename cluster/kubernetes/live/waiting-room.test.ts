import type { FlowDecision, FlowLimits, FlowRequest, Node } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { writeRequest } from '../../client/backend.ts';
import { loadReferences } from '../../client/load-references.ts';
import { simulateCluster } from '../../client/simulate-cluster.ts';
import { seats } from '../apiserver/flow-control/flow-config.ts';
import { FakeMachine } from '../node/ordering/fake-machine.ts';
import { FlowControl as FirstCome } from '../testing/first-come.ts';

const references = await loadReferences();
const part = 'apiserver/flow-control';
const group = '/apis/flowcontrol.apiserver.k8s.io/v1';
const usualLevel = `${group}/prioritylevelconfigurations/global-default`;

async function start(FlowControl: unknown = references[part].FlowControl) {
  const cluster = simulateCluster({ ...references, [part]: { FlowControl } as never }, FakeMachine);
  await cluster.backend.pass(2);
  return cluster;
}

function ask(as: string | undefined, times = 1, url = '/api') {
  const web = writeRequest('GET', url, { token: 'you', ...(as && { as }) });
  return Array.from({ length: times }, () => ({ web }));
}

/** How many were answered before the request that was sent last. */
function findPlace(answers: readonly { id: number }[]): number {
  const ids = answers.map(({ id }) => id);
  return ids.indexOf(Math.max(...ids));
}

it('the part decides when a quiet client is answered', async () => {
  const placeWith = async (FlowControl?: unknown) => {
    const { backend } = await start(FlowControl);
    return findPlace(await backend.askAll([...ask('loud', 100), ...ask('quiet')], 'web'));
  };
  expect(await placeWith()).toBeLessThan(2 * seats);
  expect(await placeWith(FirstCome)).toBe(100);
});

it('an exchange runs as many requests as there are seats, and those of the admin', async () => {
  const { backend } = await start();
  const { responses, seated } = await backend.exchange(
    [...ask('loud', 100), ...ask(undefined, 1, '/metrics')],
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

it('beyond the queues of its flow, a client gets the real 429', async () => {
  const cluster = await start();
  const answers = await cluster.backend.askAll(
    ask('loud', seats + 6 * 50 + 2, '/api/v1/pods'),
    'web',
  );
  const refused = answers.filter(({ web }) => web.status === 429);
  expect(refused).toHaveLength(2);
  const uids = {
    'X-Kubernetes-PF-FlowSchema-UID': (await cluster.get(`${group}/flowschemas/global-default`))
      .metadata.uid,
    'X-Kubernetes-PF-PriorityLevel-UID': (await cluster.get(usualLevel)).metadata.uid,
  };
  expect(answers[0]!.web).toMatchObject({ status: 403, headers: uids });
  expect(refused[0]!.web).toMatchObject({
    status: 429,
    body: 'Too many requests, please try again later.\n',
    headers: { ...uids, 'retry-after': expect.stringMatching(/^\d+$/) },
  });
  const { text } = await cluster.ask('GET', '/metrics');
  expect(text).toMatch(/^apiserver_request_total\{.*code="429".*\} 2$/m);
  expect(text).toContain(
    'rejected_requests_total{flow_schema="global-default",priority_level="global-default",reason="queue-full"} 2\n',
  );
});

it('a watch holds its seat only while it starts', async () => {
  const cluster = await start();
  await cluster.do('POST', '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
    metadata: { name: 'loud' },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'User', name: 'loud' }],
  });
  await cluster.backend.pass(1);
  const watches = ask('loud', 3 * seats, '/api/v1/pods?watch=true');
  const answers = await cluster.backend.askAll(watches, 'web');
  expect(answers.filter(({ streams }) => streams)).toHaveLength(3 * seats);
});

it('when a level changes, each request that waits gets a seat or a refusal', async () => {
  const cluster = await start();
  await cluster.backend.exchange(ask('loud', 50), []);
  const limitResponse = { type: 'Reject', queuing: null };
  await cluster.do('PATCH', usualLevel, { spec: { limited: { limitResponse } } });
  await cluster.backend.exchange([], 'all');
  const last = await cluster.backend.exchange(ask(undefined), []);
  const refused = last.responses.filter((each) => 'web' in each && each.web.status === 429);
  expect((await cluster.ask('GET', '/metrics')).text).toContain(
    `dispatched_requests_total{flow_schema="global-default",priority_level="global-default"} ${3 * seats}\n`,
  );
  expect(refused).toHaveLength(50 - 3 * seats);
});

it('a node whose lease gets no seat is lost', async () => {
  const cluster = await start();
  // Requests that have a seat and are not sent again keep it.
  await cluster.backend.exchange(ask('loud', 2 * seats), []);
  await cluster.backend.pass(70);
  const nodes: Node[] = (await cluster.get('/api/v1/nodes')).items;
  const ready = nodes.map(({ status }) => status?.conditions?.find(({ type }) => type === 'Ready'));
  expect(ready.map((each) => each?.status)).toEqual(['Unknown', 'Unknown']);
});

describe('a part that makes no sense is told, and costs no request', () => {
  const refusal = { do: 'refuse', code: 503, headers: {} } as const;
  it.each<[string, (id: number) => unknown]>([
    ["which isn't an array", () => undefined],
    ["which isn't waiting", (id) => [{ id: id + 1000, do: 'start' }]],
    ['nor a 429 with Retry-After', (id) => [{ id, ...refusal }]],
    [`let ${seats + 1} requests run`, (id) => [{ id, do: 'start' }]],
    ['left a seat free', () => []],
    ['of undefined', (id) => [].at(id)![0]],
  ])('%s', async (message, decide) => {
    const { backend } = await start(
      class extends FirstCome {
        override arrive(request: FlowRequest): FlowDecision[] {
          return request.level === 'global-default'
            ? (decide(request.id) as FlowDecision[])
            : super.arrive(request);
        }
      },
    );
    const answers = await backend.askAll(ask('loud', 20), 'web');
    expect(answers.map(({ web }) => web.status)).toEqual(Array(20).fill(200));
    expect(backend.faults[0]).toMatchObject({
      component: 'apiserver',
      error: expect.stringContaining(message),
    });
  });
});

it('the part gets the stored levels, and at least one share for each', async () => {
  let given: FlowLimits | undefined;
  const cluster = await start(
    class extends FirstCome {
      constructor(limits: FlowLimits) {
        super(limits);
        given = limits;
      }
    },
  );
  await cluster.do('PATCH', usualLevel, { spec: { limited: { nominalConcurrencyShares: 0 } } });
  await cluster.backend.pass(11);
  const levelOf = (name: string) => given?.levels.find((each) => each.name === name);
  expect(['global-default', 'catch-all', 'exempt'].map(levelOf)).toEqual([
    { name: 'global-default', shares: 1, maxWaiting: 128 * 50, maxWaitingPerFlow: 6 * 50 },
    { name: 'catch-all', shares: 5, maxWaiting: 0, maxWaitingPerFlow: 0 },
    undefined,
  ]);
});
