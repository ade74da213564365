import type { PriorityLevelConfiguration } from 'kubernetes-types/flowcontrol/v1';
import { expect, it } from 'vitest';
import { writeRequest } from '../../../client/backend.ts';
import { loadReferences } from '../../../client/load-references.ts';
import { simulateCluster } from '../../../client/simulate-cluster.ts';
import { FakeMachine } from '../../node/ordering/fake-machine.ts';
import { mandatorySchemas, suggestedLevels } from './bootstrap.ts';
import { FlowConfig } from './flow-config.ts';

const apiVersion = 'flowcontrol.apiserver.k8s.io/v1';

/** Copies, in each of which one field is absent. */
function leaveOutEach(value: unknown): object[] {
  if (typeof value !== 'object' || !value) return [];
  if (Array.isArray(value))
    return value.flatMap((item, i) => leaveOutEach(item).map((less) => value.with(i, less)));
  return Object.entries(value).flatMap(([key, field]) =>
    [undefined, ...leaveOutEach(field)].map((less) => ({ ...value, [key]: less })),
  );
}

it('a cluster starts and answers with objects that were stored without defaults and validation', async () => {
  const subjects = [
    { kind: 'ServiceAccount', serviceAccount: { namespace: 'a', name: 'b' } },
    { kind: 'User', user: { name: 'b' } },
    { kind: 'Group', group: { name: '*' } },
  ];
  const { spec } = mandatorySchemas[1]!;
  const status = { conditions: [{ type: 'Dangling', status: 'True' }] };
  const rules = [{ ...spec?.rules?.[0], subjects }];
  // Each comes before the complete ones, and only its own user can match it.
  const schemas = leaveOutEach({ spec: { ...spec, matchingPrecedence: 5, rules }, status }).map(
    (each, i) => JSON.parse(JSON.stringify(each).replace('{"name":"*"}', `{"name":"g${i}"}`)),
  );
  const levels = leaveOutEach({ spec: suggestedLevels[0]?.spec, status });
  const kinds = [
    ['flowschemas', 'FlowSchema', schemas],
    ['prioritylevelconfigurations', 'PriorityLevelConfiguration', levels],
  ] as const;
  const lines = kinds.flatMap(([resource, kind, objects]) =>
    objects.map((object, i) => {
      const metadata = { name: `old-${i}`, uid: `${kind}-${i}` };
      const value = JSON.stringify({ apiVersion, kind, metadata, ...object });
      const numbers = { createRevision: 2, modRevision: 2, version: 1, lease: 0 };
      return JSON.stringify({ key: `/registry/${resource}/old-${i}`, value, ...numbers });
    }),
  );
  const head = JSON.stringify({ term: 1, index: 1, revision: 2, leases: 0, kvs: lines.length });
  const saved = { snapshot: [head, ...lines], log: [] };
  const { backend } = simulateCluster(await loadReferences(), FakeMachine, saved);
  await backend.pass(2);
  const get = async (url: string, more: object) => {
    const web = writeRequest('GET', url, { token: 'you' });
    return (await backend.ask({ web: { ...web, headers: { ...web.headers, ...more } } }, 'web'))
      .web;
  };
  for (const i of schemas.keys()) {
    const as = { 'impersonate-user': ['ada'], 'impersonate-group': [`g${i}`] };
    expect((await get('/api', as)).status).toBe(200);
    expect((await get('/api/v1/namespaces/default/pods', as)).status).toBe(403);
  }
  const accept = ['application/json;as=Table;v=v1;g=meta.k8s.io'];
  for (const [resource, , objects] of kinds) {
    const { body } = await get(`/apis/${apiVersion}/${resource}`, { accept });
    expect(body.match(/"cells":\["old-/g)).toHaveLength(objects.length);
  }
  expect(backend.faults).toEqual([]);
});

it.each([
  [{}, [30, 0, 0]],
  [{ limitResponse: { type: 'Queue', queuing: {} } }, [30, 64 * 50, 8 * 50]],
  [{ limitResponse: { type: 'Queue', queuing: { queues: 2 } } }, [30, 100, 100]],
  [{ limitResponse: { type: 'Reject', queuing: { queues: 2, queueLengthLimit: 2 } } }, [30, 0, 0]],
  [{ limitResponse: { type: 'Queue', queuing: { queues: -2, queueLengthLimit: -2 } } }, [30, 0, 0]],
  [{ nominalConcurrencyShares: -5 }, [1, 0, 0]],
])('the stored level %j has the shares and places %j', (limited, numbers) => {
  const level: PriorityLevelConfiguration = {
    metadata: { name: 'old' },
    spec: { type: 'Limited', limited },
  };
  const config = new FlowConfig([], [level]);
  const [shares, maxWaiting, maxWaitingPerFlow] = numbers;
  expect(config.limits.levels.at(-1)).toEqual({
    name: 'old',
    shares,
    maxWaiting,
    maxWaitingPerFlow,
  });
  expect(config.listNominalSeats().at(-1)).toEqual(['old', shares === 1 ? 0 : 7]);
});
