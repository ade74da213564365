// The FlowSchemas and priority levels that every cluster starts with. A request goes to the level
// of the matching schema with the lowest precedence number, and each level has a share of the
// apiserver's concurrency. Users can override the suggested objects, but not the mandatory ones.
// Upstream: apiserver pkg/apis/flowcontrol/bootstrap/default.go.
import type {
  FlowSchema,
  PolicyRulesWithSubjects,
  PriorityLevelConfiguration,
  ResourcePolicyRule,
  Subject,
} from 'kubernetes-types/flowcontrol/v1';

/** While this annotation is `true`, the apiserver reverts changes to the object's spec. */
export const autoUpdateAnnotation = 'apf.kubernetes.io/autoupdate-spec';

type RequestRules = Omit<PolicyRulesWithSubjects, 'subjects'>;

const all = ['*'];
const allUsers = groups('system:unauthenticated', 'system:authenticated');
const nodes = groups('system:nodes');
const controllerManager = user('system:kube-controller-manager');
const scheduler = user('system:kube-scheduler');
const kubeSystemAccounts = kubeSystemAccount('*');
const renewVerbs = ['get', 'create', 'update'];
const leaseRule = (verbs: string[]) => namespacedRule(verbs, 'coordination.k8s.io', 'leases');
const allRequests: RequestRules = {
  resourceRules: [{ ...namespacedRule(all, '*', '*'), clusterScope: true }],
  nonResourceRules: [{ verbs: all, nonResourceURLs: all }],
};

/** These can't be changed, except for the numeric settings of `exempt`. */
export const mandatoryLevels: readonly PriorityLevelConfiguration[] = [
  limited('catch-all', 5, 0),
  {
    metadata: createMetadata('exempt'),
    spec: { type: 'Exempt', exempt: { nominalConcurrencyShares: 0, lendablePercent: 0 } },
  },
];

/**
 * The two numbers are the level's concurrency shares and the percentage that it may lend to other
 * levels.
 */
export const suggestedLevels: readonly PriorityLevelConfiguration[] = [
  limited('system', 30, 33, { queues: 64, handSize: 6 }),
  limited('node-high', 40, 25, { queues: 64, handSize: 6 }),
  limited('leader-election', 10, 0, { queues: 16, handSize: 4 }),
  limited('workload-high', 40, 50, { queues: 128, handSize: 6 }),
  limited('workload-low', 100, 90, { queues: 128, handSize: 6 }),
  limited('global-default', 20, 50, { queues: 128, handSize: 6 }),
];

/**
 * These can't be changed, so an administrator always gets through and every request has a priority
 * level.
 */
export const mandatorySchemas: readonly FlowSchema[] = [
  createFlowSchema('exempt', [1, 'exempt'], groups('system:masters')),
  createFlowSchema('catch-all', [10_000, 'catch-all', 'ByUser'], allUsers),
];

export const suggestedSchemas: readonly FlowSchema[] = [
  createFlowSchema('probes', [2, 'exempt'], allUsers, {
    nonResourceRules: [{ verbs: ['get'], nonResourceURLs: ['/healthz', '/readyz', '/livez'] }],
  }),
  createFlowSchema(
    'system-leader-election',
    [100, 'leader-election', 'ByUser'],
    [controllerManager, scheduler, kubeSystemAccounts],
    { resourceRules: [leaseRule(renewVerbs)] },
  ),
  createFlowSchema('system-node-high', [400, 'node-high', 'ByUser'], nodes, {
    resourceRules: [
      { ...namespacedRule(all, '', 'nodes', 'nodes/status'), clusterScope: true },
      leaseRule(all),
    ],
  }),
  createFlowSchema('system-nodes', [500, 'system', 'ByUser'], nodes),
  createFlowSchema(
    'kube-controller-manager',
    [800, 'workload-high', 'ByNamespace'],
    [controllerManager],
  ),
  createFlowSchema('kube-scheduler', [800, 'workload-high', 'ByNamespace'], [scheduler]),
  createFlowSchema(
    'kube-system-service-accounts',
    [900, 'workload-high', 'ByNamespace'],
    [kubeSystemAccounts],
  ),
  createFlowSchema(
    'service-accounts',
    [9000, 'workload-low', 'ByUser'],
    groups('system:serviceaccounts'),
  ),
  createFlowSchema('global-default', [9900, 'global-default', 'ByUser'], allUsers),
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
  return { metadata: createMetadata(name), spec: { type: 'Limited', limited } };
}

function createFlowSchema(
  name: string,
  [matchingPrecedence, level, method]: [precedence: number, level: string, method?: string],
  subjects: Subject[],
  requests = allRequests,
): FlowSchema {
  const spec = {
    priorityLevelConfiguration: { name: level },
    matchingPrecedence,
    ...(method && { distinguisherMethod: { type: method } }),
    rules: [{ subjects, ...requests }],
  };
  return { metadata: createMetadata(name), spec };
}

function createMetadata(name: string): FlowSchema['metadata'] {
  return { name, annotations: { [autoUpdateAnnotation]: 'true' } };
}

function namespacedRule(
  verbs: string[],
  group: string,
  ...resources: string[]
): ResourcePolicyRule {
  return { verbs, apiGroups: [group], resources, namespaces: all };
}

function groups(...names: string[]): Subject[] {
  return names.map((name) => ({ kind: 'Group', group: { name } }));
}

function user(name: string): Subject {
  return { kind: 'User', user: { name } };
}

function kubeSystemAccount(name: string): Subject {
  return { kind: 'ServiceAccount', serviceAccount: { namespace: 'kube-system', name } };
}
