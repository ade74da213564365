import { type ApiOperationsOptions, verifyApiOperations } from '../../api-operations.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';

const unusedSubject = { kind: 'User', user: { name: 'nobody-is-called-so' } };
const allNonResourceUrls = { verbs: ['*'], nonResourceURLs: ['*'] };

/** Upstream: test/e2e/apimachinery/flowcontrol.go. */
export const flowControlChecks: readonly ConformanceCheck[] = [
  {
    name: 'API priority and fairness should support FlowSchema API operations',
    run: (cluster) =>
      verifyOperationsAndStatus(cluster, {
        url: cluster.url('flowschemas'),
        build: () => ({
          spec: {
            matchingPrecedence: 10000,
            priorityLevelConfiguration: { name: 'global-default' },
            distinguisherMethod: { type: 'ByUser' },
            rules: [{ subjects: [unusedSubject], nonResourceRules: [allNonResourceUrls] }],
          },
        }),
      }),
  },
  {
    name: 'API priority and fairness should support PriorityLevelConfiguration API operations',
    run: (cluster) =>
      verifyOperationsAndStatus(cluster, {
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

/**
 * Verifies the API operations, and then the status separately, because these resources ignore
 * annotations sent with a status.
 */
async function verifyOperationsAndStatus(
  cluster: ConformanceClient,
  options: ApiOperationsOptions,
): Promise<void> {
  await verifyApiOperations(cluster, options);
  const { url, build } = options;
  const { namespace: name } = cluster;
  await cluster.request('POST', url, { ...build(name), metadata: { name } });
  const statusUrl = `${url}/${name}/status`;
  const conditions = [{ type: 'Patched', status: 'False', reason: 'Check', message: 'by hand' }];
  const patched = await cluster.request('PATCH', statusUrl, { status: { conditions } });
  cluster.expect(patched.status.conditions, conditions);
  const updatedConditions = [...conditions, { ...conditions[0], type: 'Updated' }];
  // The apiserver adds its own condition in the meantime, so the update may need a retry.
  const updated = await cluster.update(statusUrl, (latest) => {
    latest.status = { conditions: updatedConditions };
  });
  cluster.expect(updated.status.conditions, updatedConditions);
  await cluster.request('DELETE', `${url}/${name}`);
}
