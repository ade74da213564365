import type { ClusterRole, ClusterRoleBinding, PolicyRule, Subject } from 'course/kit';
import type { ComponentDefinition } from '../component.ts';
import { allow, groupSubject, readVerbs } from '../components/roles.ts';

const writeVerbs = ['create', 'delete', 'deletecollection', 'patch', 'update'];

/**
 * The namespaced resources that users work with, by API group. Excludes Secrets and RBAC objects.
 */
const workloadResources: Readonly<Record<string, readonly string[]>> = {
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
  'resource.k8s.io': ['resourceclaims', 'resourceclaimtemplates'],
};

/** Resources that stay read-only, even for `edit` and `admin`. */
const readOnlyRules: readonly PolicyRule[] = [
  allow(readVerbs, '', 'events', 'limitranges', 'namespaces', 'pods/log', 'pods/status'),
  allow(readVerbs, '', 'resourcequotas'),
  allow(readVerbs, 'apps', 'controllerrevisions'),
  allow(readVerbs, 'metrics.k8s.io', 'nodes', 'pods'),
  allow(readVerbs, 'resource.k8s.io', 'resourceclaims/status'),
];

const editRules: readonly PolicyRule[] = [
  ...allowOnWorkloads([...readVerbs, ...writeVerbs]),
  ...readOnlyRules,
  allow(
    [...readVerbs, ...writeVerbs],
    '',
    'secrets',
    'pods/attach',
    'pods/exec',
    'pods/portforward',
  ),
  allow(
    [...readVerbs, ...writeVerbs],
    '',
    'pods/ephemeralcontainers',
    'pods/proxy',
    'services/proxy',
  ),
  allow(['create'], '', 'pods/eviction', 'serviceaccounts/token'),
  allow(['impersonate'], '', 'serviceaccounts'),
];

/**
 * The user-facing roles. They have upstream's names, but only the rules for resources that this
 * cluster supports.
 */
const userRoles: Readonly<Record<string, readonly PolicyRule[]>> = {
  'cluster-admin': [allow(['*'], '*', '*'), { verbs: ['*'], nonResourceURLs: ['*'] }],
  admin: [
    ...editRules,
    allow([...readVerbs, ...writeVerbs], 'rbac.authorization.k8s.io', 'rolebindings', 'roles'),
    allow(['create'], 'authorization.k8s.io', 'localsubjectaccessreviews'),
  ],
  edit: editRules,
  view: [...allowOnWorkloads(readVerbs), ...readOnlyRules],
  'system:basic-user': [
    allow(
      ['create'],
      'authorization.k8s.io',
      'selfsubjectaccessreviews',
      'selfsubjectrulesreviews',
    ),
    allow(['create'], 'authentication.k8s.io', 'selfsubjectreviews'),
  ],
  'system:discovery': [
    allowGetUrls('/api', '/api/*', '/apis', '/apis/*', '/openapi', '/openapi/*'),
  ],
  'system:service-account-issuer-discovery': [
    allowGetUrls('/.well-known/openid-configuration', '/openid/v1/jwks'),
  ],
  'system:monitoring': [
    allowGetUrls(
      '/healthz',
      '/healthz/*',
      '/livez',
      '/livez/*',
      '/metrics',
      '/readyz',
      '/readyz/*',
    ),
  ],
  'system:public-info-viewer': [
    allowGetUrls('/healthz', '/livez', '/readyz', '/version', '/version/'),
  ],
};

/** The groups that are bound to those roles in a new cluster. */
const userBindings: readonly (readonly [role: string, ...groups: string[]])[] = [
  ['cluster-admin', 'system:masters'],
  ['system:basic-user', 'system:authenticated'],
  ['system:discovery', 'system:authenticated'],
  ['system:service-account-issuer-discovery', 'system:serviceaccounts'],
  ['system:monitoring', 'system:monitoring'],
  ['system:public-info-viewer', 'system:authenticated', 'system:unauthenticated'],
];

function allowGetUrls(...nonResourceURLs: string[]): PolicyRule {
  return { verbs: ['get'], nonResourceURLs };
}

function allowOnWorkloads(verbs: readonly string[]): PolicyRule[] {
  return Object.entries(workloadResources).map(([group, resources]) =>
    allow(verbs, group, ...resources),
  );
}

/** Every component may record Events. */
const eventsRule = allow(['create', 'patch', 'update'], '', 'events');

/**
 * Returns the ClusterRoles of a new cluster. Two things are simpler than upstream: nodes are
 * authorized by a role instead of the Node authorizer, and kube-proxy shares its node's identity.
 * Upstream: kubernetes v1.34, plugin/pkg/auth/authorizer/rbac/bootstrappolicy.
 */
export function bootstrapRoles(components: readonly ComponentDefinition[]): ClusterRole[] {
  const rules = new Map(Object.entries(userRoles));
  for (const { name, rules: componentRules } of components.map(({ role }) => role))
    rules.set(name, [...(rules.get(name) ?? [eventsRule]), ...componentRules]);
  return [...rules].map(([name, roleRules]) => ({ metadata: { name }, rules: [...roleRules] }));
}

/** Returns the ClusterRoleBindings of a new cluster, for its components and the built-in groups. */
export function bootstrapBindings(
  components: readonly ComponentDefinition[],
): ClusterRoleBinding[] {
  const subjects = new Map<string, Subject>();
  for (const { name, to } of components.map(({ role }) => role)) subjects.set(name, to);
  return [
    ...[...subjects].map(([name, subject]) => bindRole(name, subject)),
    ...userBindings.map(([name, ...groups]) => bindRole(name, ...groups.map(groupSubject))),
  ];
}

/** Creates a ClusterRoleBinding that has the same name as its ClusterRole. */
export function bindRole(name: string, ...subjects: Subject[]): ClusterRoleBinding {
  return {
    metadata: { name },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name },
    subjects,
  };
}
