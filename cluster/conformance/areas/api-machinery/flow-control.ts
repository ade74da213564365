import { type ApiOperationsOptions, verifyApiOperations } from '../../api-operations.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';

const nobody = { kind: 'User', user: { name: 'nobody-is-called-so' } };
const everywhere = { verbs: ['*'], nonResourceURLs: ['*'] };

/** Upstream: test/e2e/apimachinery/flowcontrol.go. */
export const flowControlChecks: readonly ConformanceCheck[] = [
  {
    name: 'API priority and fairness should support FlowSchema API operations',
    look: (cluster) =>
      tryAll(cluster, {
        url: cluster.url('flowschemas'),
        build: () => ({
          spec: {
            matchingPrecedence: 10000,
            priorityLevelConfiguration: { name: 'global-default' },
            distinguisherMethod: { type: 'ByUser' },
            rules: [{ subjects: [nobody], nonResourceRules: [everywhere] }],
          },
        }),
      }),
  },
  {
    name: 'API priority and fairness should support PriorityLevelConfiguration API operations',
    look: (cluster) =>
      tryAll(cluster, {
        url: cluster.url('prioritylevelconfigurations'),
        build: () => ({
          spec: {
            type: 'Limited',
            limited: { nominalConcurrencyShares: 2, limitResponse: { type: 'Reject' } },
          },
        }),
      }),
  },
];

/** Their statuses bring no annotations with them, so they are tried here. */
async function tryAll(cluster: ConformanceClient, operated: ApiOperationsOptions): Promise<void> {
  await verifyApiOperations(cluster, operated);
  const { url, build } = operated;
  const { namespace: name } = cluster;
  await cluster.request('POST', url, { ...build(name), metadata: { name } });
  const status = `${url}/${name}/status`;
  const conditions = [{ type: 'Patched', status: 'False', reason: 'Check', message: 'by hand' }];
  const patched = await cluster.request('PATCH', status, { status: { conditions } });
  cluster.expect(patched.status.conditions, conditions);
  const more = [...conditions, { ...conditions[0], type: 'Updated' }];
  // The apiserver adds a condition of its own meanwhile.
  const updated = await cluster.update(status, (latest) => {
    latest.status = { conditions: more };
  });
  cluster.expect(updated.status.conditions, more);
  await cluster.request('DELETE', `${url}/${name}`);
}
