// The objects of flow control that each cluster has. Upstream: apiserver pkg/apis/flowcontrol/bootstrap/default.go.
import type {
  FlowSchema,
  PolicyRulesWithSubjects,
  PriorityLevelConfiguration,
  ResourcePolicyRule,
  Subject,
} from 'kubernetes-types/flowcontrol/v1';

/** While this annotation is `true`, the apiserver undoes changes to the object's spec. */
export const autoUpdate = 'apf.kubernetes.io/autoupdate-spec';

type Requests = Omit<PolicyRulesWithSubjects, 'subjects'>;

const all = ['*'];
const everybody = groups('system:unauthenticated', 'system:authenticated');
const nodes = groups('system:nodes');
const manager = user('system:kube-controller-manager');
const scheduler = user('system:kube-scheduler');
const system = account('*');
const renew = ['get', 'create', 'update'];
const leases = (verbs: string[]) => inNamespaces(verbs, 'coordination.k8s.io', 'leases');
const everything: Requests = {
  resourceRules: [{ ...inNamespaces(all, '*', '*'), clusterScope: true }],
  nonResourceRules: [{ verbs: all, nonResourceURLs: all }],
};

/** Nobody can change them, except for the numbers of `exempt`. */
export const mandatoryLevels: readonly PriorityLevelConfiguration[] = [
  limited('catch-all', 5, 0),
  {
    metadata: metadataOf('exempt'),
    spec: { type: 'Exempt', exempt: { nominalConcurrencyShares: 0, lendablePercent: 0 } },
  },
];

export const suggestedLevels: readonly PriorityLevelConfiguration[] = [
  limited('system', 30, 33, { queues: 64, handSize: 6 }),
  limited('node-high', 40, 25, { queues: 64, handSize: 6 }),
  limited('leader-election', 10, 0, { queues: 16, handSize: 4 }),
  limited('workload-high', 40, 50, { queues: 128, handSize: 6 }),
  limited('workload-low', 100, 90, { queues: 128, handSize: 6 }),
  limited('global-default', 20, 50, { queues: 128, handSize: 6 }),
];

/** Nobody can change them, so an administrator always gets through, and each request has a level. */
export const mandatorySchemas: readonly FlowSchema[] = [
  schema('exempt', [1, 'exempt'], groups('system:masters')),
  schema('catch-all', [10_000, 'catch-all', 'ByUser'], everybody),
];

export const suggestedSchemas: readonly FlowSchema[] = [
  schema('probes', [2, 'exempt'], everybody, {
    nonResourceRules: [{ verbs: ['get'], nonResourceURLs: ['/healthz', '/readyz', '/livez'] }],
  }),
  schema(
    'system-leader-election',
    [100, 'leader-election', 'ByUser'],
    [manager, scheduler, system],
    { resourceRules: [leases(renew)] },
  ),
  schema(
    'endpoint-controller',
    [150, 'workload-high', 'ByUser'],
    [manager, account('endpoint-controller'), account('endpointslicemirroring-controller')],
    { resourceRules: [inNamespaces(renew, '', 'endpoints')] },
  ),
  schema('workload-leader-election', [200, 'leader-election', 'ByUser'], [system], {
    resourceRules: [inNamespaces(renew, '', 'endpoints', 'configmaps'), leases(renew)],
  }),
  schema('system-node-high', [400, 'node-high', 'ByUser'], nodes, {
    resourceRules: [
      { ...inNamespaces(all, '', 'nodes', 'nodes/status'), clusterScope: true },
      leases(all),
    ],
  }),
  schema('system-nodes', [500, 'system', 'ByUser'], nodes),
  schema('kube-controller-manager', [800, 'workload-high', 'ByNamespace'], [manager]),
  schema('kube-scheduler', [800, 'workload-high', 'ByNamespace'], [scheduler]),
  schema('kube-system-service-accounts', [900, 'workload-high', 'ByNamespace'], [system]),
  schema('service-accounts', [9000, 'workload-low', 'ByUser'], groups('system:serviceaccounts')),
  schema('global-default', [9900, 'global-default', 'ByUser'], everybody),
];

function limited(
  name: string,
  nominalConcurrencyShares: number,
  lendablePercent: number,
  queuing?: { queues: number; handSize: number },
): PriorityLevelConfiguration {
  const limitResponse = queuing
    ? { type: 'Queue', queuing: { ...queuing, queueLengthLimit: 50 } }
    : { type: 'Reject' };
  const limited = { nominalConcurrencyShares, limitResponse, lendablePercent };
  return { metadata: metadataOf(name), spec: { type: 'Limited', limited } };
}

function schema(
  name: string,
  [matchingPrecedence, level, method]: [precedence: number, level: string, method?: string],
  subjects: Subject[],
  requests = everything,
): FlowSchema {
  const spec = {
    priorityLevelConfiguration: { name: level },
    matchingPrecedence,
    ...(method && { distinguisherMethod: { type: method } }),
    rules: [{ subjects, ...requests }],
  };
  return { metadata: metadataOf(name), spec };
}

function metadataOf(name: string): FlowSchema['metadata'] {
  return { name, annotations: { [autoUpdate]: 'true' } };
}

function inNamespaces(verbs: string[], group: string, ...resources: string[]): ResourcePolicyRule {
  return { verbs, apiGroups: [group], resources, namespaces: all };
}

function groups(...names: string[]): Subject[] {
  return names.map((name) => ({ kind: 'Group', group: { name } }));
}

function user(name: string): Subject {
  return { kind: 'User', user: { name } };
}

function account(name: string): Subject {
  return { kind: 'ServiceAccount', serviceAccount: { namespace: 'kube-system', name } };
}
