import type { ClusterRole, ClusterRoleBinding, PolicyRule, Subject } from 'course/kit';
import type { ComponentFacts } from '../component.ts';
import { allow, groupSubject, read } from '../components/roles.ts';

const write = ['create', 'delete', 'deletecollection', 'patch', 'update'];

/** What people work with in a namespace, by group. Secrets, and who may do what, are not among it. */
const workloads: Readonly<Record<string, readonly string[]>> = {
  '': [
    'configmaps',
    'endpoints',
    'persistentvolumeclaims',
    'pods',
    'replicationcontrollers',
    'replicationcontrollers/scale',
    'serviceaccounts',
    'services',
  ],
  apps: [
    'daemonsets',
    'deployments',
    'deployments/scale',
    'replicasets',
    'replicasets/scale',
    'statefulsets',
    'statefulsets/scale',
  ],
  autoscaling: ['horizontalpodautoscalers'],
  batch: ['cronjobs', 'jobs'],
  'discovery.k8s.io': ['endpointslices'],
  'networking.k8s.io': ['ingresses', 'networkpolicies'],
  policy: ['poddisruptionbudgets'],
};

/** What they can only look at. */
const looks: readonly PolicyRule[] = [
  allow(read, '', 'events', 'limitranges', 'namespaces', 'pods/log', 'pods/status'),
  allow(read, '', 'resourcequotas'),
  allow(read, 'apps', 'controllerrevisions'),
  allow(read, 'metrics.k8s.io', 'nodes', 'pods'),
];

const changes: readonly PolicyRule[] = [
  ...overWorkloads([...read, ...write]),
  ...looks,
  allow([...read, ...write], '', 'secrets', 'pods/attach', 'pods/exec', 'pods/portforward'),
  allow([...read, ...write], '', 'pods/ephemeralcontainers', 'pods/proxy', 'services/proxy'),
  allow(['create'], '', 'pods/eviction', 'serviceaccounts/token'),
  allow(['impersonate'], '', 'serviceaccounts'),
];

/** Roles for people, with the names of the real ones and the part of their rules that this cluster has objects for. */
const peoplesRoles: Readonly<Record<string, readonly PolicyRule[]>> = {
  'cluster-admin': [allow(['*'], '*', '*'), { verbs: ['*'], nonResourceURLs: ['*'] }],
  admin: [
    ...changes,
    allow([...read, ...write], 'rbac.authorization.k8s.io', 'rolebindings', 'roles'),
    allow(['create'], 'authorization.k8s.io', 'localsubjectaccessreviews'),
  ],
  edit: changes,
  view: [...overWorkloads(read), ...looks],
  'system:basic-user': [
    allow(
      ['create'],
      'authorization.k8s.io',
      'selfsubjectaccessreviews',
      'selfsubjectrulesreviews',
    ),
    allow(['create'], 'authentication.k8s.io', 'selfsubjectreviews'),
  ],
  'system:discovery': [look('/api', '/api/*', '/apis', '/apis/*', '/openapi', '/openapi/*')],
  'system:service-account-issuer-discovery': [
    look('/.well-known/openid-configuration', '/openid/v1/jwks'),
  ],
  'system:monitoring': [
    look('/healthz', '/healthz/*', '/livez', '/livez/*', '/metrics', '/readyz', '/readyz/*'),
  ],
  'system:public-info-viewer': [look('/healthz', '/livez', '/readyz', '/version', '/version/')],
};

/** Who has them from the beginning. */
const peoplesBindings: readonly (readonly [role: string, ...groups: string[]])[] = [
  ['cluster-admin', 'system:masters'],
  ['system:basic-user', 'system:authenticated'],
  ['system:discovery', 'system:authenticated'],
  ['system:service-account-issuer-discovery', 'system:serviceaccounts'],
  ['system:monitoring', 'system:monitoring'],
  ['system:public-info-viewer', 'system:authenticated', 'system:unauthenticated'],
];

function look(...nonResourceURLs: string[]): PolicyRule {
  return { verbs: ['get'], nonResourceURLs };
}

function overWorkloads(verbs: readonly string[]): PolicyRule[] {
  return Object.entries(workloads).map(([group, resources]) => allow(verbs, group, ...resources));
}

/** Everything that is done can be told in Events. */
const tellEvents = allow(['create', 'patch', 'update'], '', 'events');

/**
 * The roles with which a cluster begins. Two things are simpler here: nodes are let in by a role and not by an authorizer of
 * their own, and kube-proxy shares the identity of its node.
 * Upstream: kubernetes v1.32, plugin/pkg/auth/authorizer/rbac/bootstrappolicy.
 */
export function bootstrapRoles(components: readonly ComponentFacts[]): ClusterRole[] {
  const rules = new Map(Object.entries(peoplesRoles));
  for (const { name, rules: own } of components.map(({ role }) => role))
    rules.set(name, [...(rules.get(name) ?? [tellEvents]), ...own]);
  return [...rules].map(([name, all]) => ({ metadata: { name }, rules: [...all] }));
}

/** Gives each component and everybody their roles. */
export function bootstrapBindings(components: readonly ComponentFacts[]): ClusterRoleBinding[] {
  const subjects = new Map<string, Subject>();
  for (const { name, to } of components.map(({ role }) => role)) subjects.set(name, to);
  return [
    ...[...subjects].map(([name, subject]) => bindRole(name, subject)),
    ...peoplesBindings.map(([name, ...groups]) => bindRole(name, ...groups.map(groupSubject))),
  ];
}

/** Gives a ClusterRole to somebody, everywhere. */
export function bindRole(name: string, ...subjects: Subject[]): ClusterRoleBinding {
  return {
    metadata: { name },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name },
    subjects,
  };
}
