import type { PriorityLevelConfiguration } from 'kubernetes-types/flowcontrol/v1';
import { expect, it } from 'vitest';
import { toWebRequest } from '../../../client/backend.ts';
import { loadReferences } from '../../../client/load-references.ts';
import { simulateCluster } from '../../../client/simulate-cluster.ts';
import { FakeMachine } from '../../node/runtime/fake-machine.ts';
import { mandatorySchemas, suggestedLevels } from './bootstrap.ts';
import { FlowConfig } from './flow-config.ts';

const apiVersion = 'flowcontrol.apiserver.k8s.io/v1';

/** Returns copies of `value`, each with a different field omitted, at any depth. */
function omitEachField(value: unknown): object[] {
  if (typeof value !== 'object' || !value) return [];
  if (Array.isArray(value))
    return value.flatMap((item, i) => omitEachField(item).map((variant) => value.with(i, variant)));
  return Object.entries(value).flatMap(([key, field]) =>
    [undefined, ...omitEachField(field)].map((variant) => ({ ...value, [key]: variant })),
  );
}

it('starts and serves requests with flow control objects that were stored without defaulting or validation', async () => {
  const subjects = [
    { kind: 'ServiceAccount', serviceAccount: { namespace: 'a', name: 'b' } },
    { kind: 'User', user: { name: 'b' } },
    { kind: 'Group', group: { name: '*' } },
  ];
  const { spec } = mandatorySchemas[1]!;
  const status = { conditions: [{ type: 'Dangling', status: 'True' }] };
  const rules = [{ ...spec?.rules?.[0], subjects }];
  // Each of these takes precedence over the complete schemas and matches only its own user.
  const schemas = omitEachField({ spec: { ...spec, matchingPrecedence: 5, rules }, status }).map(
    (each, i) => JSON.parse(JSON.stringify(each).replace('{"name":"*"}', `{"name":"g${i}"}`)),
  );
  const levels = omitEachField({ spec: suggestedLevels[0]?.spec, status });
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
  const header = JSON.stringify({ term: 1, index: 1, revision: 2, leases: 0, kvs: lines.length });
  const saved = { snapshot: [header, ...lines], log: [] };
  const { backend } = simulateCluster(await loadReferences(), FakeMachine, saved);
  await backend.advance(2);
  const get = async (url: string, extraHeaders: object) => {
    const web = toWebRequest('GET', url, { token: 'you' });
    return (
      await backend.callCore(
        { web: { ...web, headers: { ...web.headers, ...extraHeaders } } },
        'web',
      )
    ).web;
  };
  for (const i of schemas.keys()) {
    const impersonation = { 'impersonate-user': ['ada'], 'impersonate-group': [`g${i}`] };
    expect((await get('/api', impersonation)).status).toBe(200);
    expect((await get('/api/v1/namespaces/default/pods', impersonation)).status).toBe(403);
  }
  const accept = ['application/json;as=Table;v=v1;g=meta.k8s.io'];
  for (const [resource, , objects] of kinds) {
    const { body } = await get(`/apis/${apiVersion}/${resource}`, { accept });
    expect(body.match(/"cells":\["old-/g)).toHaveLength(objects.length);
  }
  expect(backend.failures).toEqual([]);
});

it.each([
  [{}, [30, 0, 0]],
  [{ limitResponse: { type: 'Queue', queuing: {} } }, [30, 64 * 50, 8 * 50]],
  [{ limitResponse: { type: 'Queue', queuing: { queues: 2 } } }, [30, 100, 100]],
  [{ limitResponse: { type: 'Reject', queuing: { queues: 2, queueLengthLimit: 2 } } }, [30, 0, 0]],
  [{ limitResponse: { type: 'Queue', queuing: { queues: -2, queueLengthLimit: -2 } } }, [30, 0, 0]],
  [{ nominalConcurrencyShares: -5 }, [1, 0, 0]],
])('converts the stored level %j to the shares and queue limits %j', (limited, numbers) => {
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
