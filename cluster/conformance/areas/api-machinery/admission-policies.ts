import { verifyApiOperations } from '../../api-operations.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { makeWorkload } from '../../workloads.ts';

const prefix = 'ValidatingAdmissionPolicy [Privileged:ClusterAdmin]';
const suspect = 'apiserver/admission';

/** The part of a policy's spec that matches Deployments. */
const matchDeployments = {
  matchConstraints: {
    resourceRules: [
      {
        apiGroups: ['apps'],
        apiVersions: ['v1'],
        operations: ['CREATE', 'UPDATE'],
        resources: ['deployments'],
      },
    ],
  },
};

/** Upstream: test/e2e/apimachinery/validatingadmissionpolicy.go. */
export const admissionPolicyChecks: readonly ConformanceCheck[] = [
  {
    name: `${prefix} should validate against a Deployment`,
    suspect,
    async run(cluster) {
      await bindPolicy(cluster, {
        validations: [
          {
            expression: 'object.spec.replicas > 1',
            messageExpression: "'wants replicas > 1, got ' + string(object.spec.replicas)",
          },
          { expression: `namespaceObject.metadata.name == '${cluster.namespace}'` },
        ],
      });
      await cluster.eventually(() => getDenialMessage(cluster, 1), 'wants replicas > 1, got 1');
      cluster.expect(await getDenialMessage(cluster, 2), '');
      await cluster.create('replicasets', makeWorkload('checked', { replicas: 1 }));
    },
  },
  {
    name: `${prefix} should allow expressions to refer variables.`,
    suspect,
    async run(cluster) {
      await bindPolicy(cluster, {
        variables: [
          { name: 'replicas', expression: 'object.spec.replicas' },
          { name: 'oddReplicas', expression: 'variables.replicas % 2 == 1' },
        ],
        validations: [
          { expression: 'variables.replicas > 1' },
          { expression: 'variables.oddReplicas' },
        ],
      });
      await cluster.eventually(
        () => getDenialMessage(cluster, 1),
        'failed expression: variables.replicas > 1',
      );
      cluster.expect(
        await getDenialMessage(cluster, 2),
        'failed expression: variables.oddReplicas',
      );
      cluster.expect(await getDenialMessage(cluster, 3), '');
      await cluster.create('replicasets', makeWorkload('checked', { replicas: 1 }));
    },
  },
  {
    name: `${prefix} should support ValidatingAdmissionPolicy API operations`,
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: cluster.url('validatingadmissionpolicies'),
        build: () => ({
          spec: {
            ...matchDeployments,
            validations: [{ expression: 'object.spec.replicas <= 100' }],
          },
        }),
        status: {
          conditions: [
            {
              type: 'Patched',
              status: 'False',
              reason: 'Tried',
              message: 'tried',
              lastTransitionTime: '2024-01-01T00:00:00Z',
            },
          ],
        },
        statusIgnoresMetadata: true,
      }),
  },
  {
    name: `${prefix} should support ValidatingAdmissionPolicyBinding API operations`,
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: cluster.url('validatingadmissionpolicybindings'),
        build: () => ({
          spec: { policyName: 'replicalimit-policy.example.com', validationActions: ['Deny'] },
        }),
      }),
  },
];

/** Creates a policy and binds it to the Deployments in the check's namespace. */
async function bindPolicy(cluster: ConformanceClient, spec: object): Promise<void> {
  const { namespace: name } = cluster;
  const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': name } };
  const metadata = { name };
  await cluster.create('validatingadmissionpolicies', {
    metadata,
    spec: { ...matchDeployments, ...spec },
  });
  await cluster.create('validatingadmissionpolicybindings', {
    metadata,
    spec: { policyName: name, validationActions: ['Deny'], matchResources: { namespaceSelector } },
  });
}

/**
 * Dry-runs a Deployment with this many replicas. Returns the denial message, or '' if it's
 * admitted.
 */
async function getDenialMessage(cluster: ConformanceClient, replicas: number): Promise<string> {
  const url = `${cluster.url('deployments')}?dryRun=All`;
  const deployment = makeWorkload('checked', { replicas });
  const { status, body } = await cluster.send('POST', url, { body: deployment });
  if (status === 201) return '';
  return body.reason === 'Invalid' ? body.message.replace(/.* denied request: /, '') : body.message;
}
