import type { PolicyRule, RequestAttributes, RequestInfo, User } from 'course/kit';
import * as fc from 'fast-check';
import {
  attributesFor,
  clusterRole,
  clusterRoleBinding,
  pathRequest,
  type RbacObjects,
  request,
  role,
  roleBinding,
  user,
} from './objects.ts';

const oneOrTwoOf = <T>(...values: T[]) => fc.subarray(values, { minLength: 1, maxLength: 2 });

const resourceRule: fc.Arbitrary<PolicyRule> = fc.record({
  verbs: oneOrTwoOf('get', 'list', 'watch', 'create', '*'),
  apiGroups: oneOrTwoOf('', 'batch', '*'),
  resources: oneOrTwoOf('pods', 'pods/log', 'jobs', 'jobs/scale', '*/scale', '*/log', '*'),
  resourceNames: fc.constantFrom([], [], ['web'], ['web', 'db'], ['*']),
});

const pathRule: fc.Arbitrary<PolicyRule> = fc.record({
  verbs: oneOrTwoOf('get', 'post', '*'),
  nonResourceURLs: oneOrTwoOf('/a', '/a/*', '/a/b', '/a*', '*'),
});

/** Generates one to three resource or non-resource rules. */
export const rules: fc.Arbitrary<PolicyRule[]> = fc.array(
  fc.oneof({ weight: 3, arbitrary: resourceRule }, { weight: 1, arbitrary: pathRule }),
  { minLength: 1, maxLength: 3 },
);

const namespace = fc.constantFrom('dev', 'dev2', 'default');
const name = fc.constantFrom('view', 'view2');
const subjects = fc.subarray(
  [
    'User ann',
    'User bob',
    'User *',
    'Group devs',
    'Group devs2',
    'Group ann',
    'ServiceAccount dev/ci',
    'ServiceAccount ci',
    'ServiceAccount dev2/ci',
    'Robot ann',
    'User system:serviceaccount:dev:ci',
  ],
  { minLength: 0, maxLength: 3 },
);
const ref = fc.constantFrom(
  ...['Role view', 'Role view2', 'ClusterRole view', 'ClusterRole view2'],
);

/** Generates an array with unique keys, because no two objects of a kind can share a name. */
const distinct = <T>(element: fc.Arbitrary<T>, key: (value: T) => string, maxLength = 3) =>
  fc.uniqueArray(element, { selector: key, maxLength });

/** Generates a small cluster of roles and bindings, both namespaced and cluster-wide. */
export const clusters: fc.Arbitrary<RbacObjects> = fc
  .record({
    roles: distinct(fc.tuple(namespace, name, rules), ([ns, roleName]) => `${ns}/${roleName}`),
    clusterRoles: distinct(fc.tuple(name, rules), ([roleName]) => roleName, 2),
    local: fc.array(fc.tuple(namespace, ref, subjects), { maxLength: 4 }),
    global: fc.array(fc.tuple(ref, subjects), { maxLength: 2 }),
  })
  .map(({ roles, clusterRoles, local, global }) => ({
    roles: roles.map(([ns, roleName, roleRules]) => role(ns, roleName, ...roleRules)),
    clusterRoles: clusterRoles.map(([roleName, roleRules]) => clusterRole(roleName, ...roleRules)),
    roleBindings: local.map(([ns, roleRef, who], i) => roleBinding(ns, `r${i}`, roleRef, ...who)),
    clusterRoleBindings: global.map(([roleRef, who], i) =>
      clusterRoleBinding(`c${i}`, roleRef, ...who),
    ),
  }));

export const users: fc.Arbitrary<User> = fc.constantFrom(
  user('ann', 'devs'),
  user('ann'),
  user('bob', 'ann', 'devs2'),
  user('system:serviceaccount:dev:ci', 'system:serviceaccounts', 'system:serviceaccounts:dev'),
);

const requestInfo: fc.Arbitrary<RequestInfo> = fc.oneof(
  {
    weight: 3,
    arbitrary: fc
      .tuple(
        fc.constantFrom('get', 'list', 'watch', 'create'),
        fc.constantFrom('pods', 'pods/log', 'jobs', 'jobs/scale'),
        fc.record({
          apiGroup: fc.constantFrom('', 'batch', 'apps'),
          name: fc.constantFrom('', 'web', 'db'),
          namespace: fc.constantFrom('dev', 'dev', 'dev2', 'default', ''),
        }),
      )
      .map(([verb, target, parts]) => request(verb, target, parts)),
  },
  {
    weight: 1,
    arbitrary: fc
      .tuple(fc.constantFrom('get', 'post'), fc.constantFrom('/a', '/a/b', '/ab', '/b'))
      .map(([verb, path]) => pathRequest(verb, path)),
  },
);

/** Generates three to five requests with their users. */
export const requests: fc.Arbitrary<RequestAttributes[]> = fc.array(
  fc.tuple(users, requestInfo).map(([who, target]) => attributesFor(who, target)),
  { minLength: 3, maxLength: 5 },
);

/** Generates a user and a namespace to list rules for. */
export const usersAndNamespaces: fc.Arbitrary<[User, string]> = fc.tuple(
  users,
  fc.constantFrom('dev', 'dev2', ''),
);
