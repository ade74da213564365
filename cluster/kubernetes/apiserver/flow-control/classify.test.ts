import type { RequestAttributes } from 'course/kit';
import type { FlowSchema } from 'kubernetes-types/flowcontrol/v1';
import { expect, it } from 'vitest';
import { suggestedSchemas } from './bootstrap.ts';
import { classify, orderSchemas } from './classify.ts';

/**
 * Builds request attributes. `action` is either `verb /path` or `verb resource.group/subresource
 * namespace`.
 */
function createRequest(name: string, group: string, action: string): RequestAttributes {
  const [verb = '', path = '', namespace = ''] = action.split(' ');
  const [, resource = '', apiGroup = '', subresource = ''] =
    /^(\w+)(?:\.([^/]+))?(?:\/(.+))?$/.exec(path) ?? [];
  const user = { name, uid: '', groups: [group, 'system:authenticated'], extra: {} };
  const rest = { name: '', apiPrefix: '', apiVersion: '', isResourceRequest: resource !== '' };
  return { user, verb, path, resource, apiGroup, subresource, namespace, ...rest };
}

const systemAccount = 'system:serviceaccount:kube-system:job';
const lookalikeAccount = 'system:serviceaccount:kube-system-2:job';

it.each([
  ['you', 'system:masters', 'list pods', 'exempt', 'exempt/'],
  ['ada', '', 'get /readyz/etcd', 'exempt', 'probes/'],
  ['ada', '', 'get /readyzz', 'global-default', 'global-default/ada'],
  ['ada', '', 'post /readyz', 'global-default', 'global-default/ada'],
  ['n', 'system:nodes', 'patch nodes/status', 'node-high', 'system-node-high/n'],
  ['n', 'system:nodes', 'get nodes/proxy', 'system', 'system-nodes/n'],
  ['n', 'system:nodes', 'update leases.coordination.k8s.io a', 'node-high', 'system-node-high/n'],
  ['n', 'system:nodes', 'list leases.coordination.k8s.io', 'system', 'system-nodes/n'],
  ['n', 'system:nodes', 'update leases.example.com a', 'system', 'system-nodes/n'],
  [systemAccount, '', 'create pods shop', 'workload-high', 'kube-system-service-accounts/shop'],
  [
    lookalikeAccount,
    'system:serviceaccounts',
    'create pods shop',
    'workload-low',
    `service-accounts/${lookalikeAccount}`,
  ],
])(
  'assigns user %s in group "%s" requesting "%s" to level %s',
  (name, group, action, level, flow) => {
    const ordered = orderSchemas(suggestedSchemas, () => true);
    expect(classify(ordered, createRequest(name, group, action))).toMatchObject({ level, flow });
  },
);

function schemaForAllUsers(name: string, matchingPrecedence: number, level = 'low'): FlowSchema {
  const subjects = [{ kind: 'User', user: { name: '*' } }];
  const rules = [{ subjects, nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['/api/*'] }] }];
  const spec = { matchingPrecedence, priorityLevelConfiguration: { name: level }, rules };
  return { metadata: { name }, spec };
}

it.each([
  ['the lower precedence', [schemaForAllUsers('a', 20), schemaForAllUsers('b', 10)], 'b'],
  [
    'precedence 999 over an unset precedence',
    [schemaForAllUsers('a', 0), schemaForAllUsers('b', 999)],
    'b',
  ],
  [
    'the first name alphabetically on a tie',
    [schemaForAllUsers('b', 10), schemaForAllUsers('a', 10)],
    'a',
  ],
  [
    'the schema whose level exists',
    [schemaForAllUsers('a', 10, 'gone'), schemaForAllUsers('b', 20)],
    'b',
  ],
  ['catch-all even if it was deleted', [], 'catch-all'],
])('picks %s', (_, schemas, schema) => {
  const ordered = orderSchemas(schemas, (level) => level === 'low');
  expect(classify(ordered, createRequest('ada', '', 'get /api/v1')).schema).toBe(schema);
});

it('matches the exempt schema first, whatever precedence other schemas have', () => {
  const ordered = orderSchemas([schemaForAllUsers('a', -1), schemaForAllUsers('b', 1)], () => true);
  expect(classify(ordered, createRequest('you', 'system:masters', 'get /api/v1')).schema).toBe(
    'exempt',
  );
});
