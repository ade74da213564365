import type { JsonObject, ResourceName } from 'course/kit';
import { beforeAll, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../cluster/client/load-references.ts';
import { findResourceType } from '../schema/schema.ts';
import type { MergePatches } from './patch-object.ts';
import { getPatchSchema } from './patch-schema.ts';

let merges: MergePatches;
beforeAll(async () => {
  merges = (await loadReferences())['apiserver/patch'];
});

const merge = (resource: ResourceName, object: JsonObject, patch: JsonObject) =>
  merges.strategicMergePatch(object, patch, getPatchSchema(findResourceType(resource)));

/**
 * Returns a Pod's containers after a patch. In `before`, `'a'` is short for the container
 * `{ name: 'a' }`.
 */
function patchContainers(before: readonly (string | JsonObject)[], patch: JsonObject): unknown {
  const list = before.map((each) => (typeof each === 'string' ? { name: each } : each));
  const { spec } = merge('pods', { spec: { containers: list } }, { spec: patch });
  return (spec as JsonObject).containers;
}
const named = (...names: string[]) => names.map((name) => ({ name }));

describe('a strategic merge patch of a list', () => {
  it.each<[string, ResourceName, JsonObject, JsonObject, JsonObject]>([
    [
      'containers by name',
      'pods',
      { spec: { containers: [{ name: 'a', image: '1' }, { name: 'b' }] } },
      { spec: { containers: [{ name: 'a', image: '2' }] } },
      { spec: { containers: [{ name: 'a', image: '2' }, { name: 'b' }] } },
    ],
    [
      "a container's ports by containerPort",
      'pods',
      { spec: { containers: [{ name: 'a', ports: [{ containerPort: 80, name: 'x' }] }] } },
      { spec: { containers: [{ name: 'a', ports: [{ containerPort: 80, hostPort: 8080 }] }] } },
      {
        spec: {
          containers: [{ name: 'a', ports: [{ containerPort: 80, name: 'x', hostPort: 8080 }] }],
        },
      },
    ],
    [
      "a Service's ports by port",
      'services',
      { spec: { ports: [{ port: 80, nodePort: 30080 }, { port: 443 }] } },
      { spec: { ports: [{ port: 80, targetPort: 'http' }] } },
      { spec: { ports: [{ port: 80, nodePort: 30080, targetPort: 'http' }, { port: 443 }] } },
    ],
    [
      'environment variables by name in the Pod template of a Deployment',
      'deployments',
      { spec: { template: { spec: { containers: [{ name: 'a', env: [{ name: 'X' }] }] } } } },
      {
        spec: {
          template: { spec: { containers: [{ name: 'a', env: [{ name: 'Y', value: '1' }] }] } },
        },
      },
      {
        spec: {
          template: {
            spec: { containers: [{ name: 'a', env: [{ name: 'Y', value: '1' }, { name: 'X' }] }] },
          },
        },
      },
    ],
    [
      'volume mounts by mountPath',
      'pods',
      { spec: { containers: [{ name: 'a', volumeMounts: [{ mountPath: '/x', name: 'v' }] }] } },
      {
        spec: { containers: [{ name: 'a', volumeMounts: [{ mountPath: '/x', readOnly: true }] }] },
      },
      {
        spec: {
          containers: [
            { name: 'a', volumeMounts: [{ mountPath: '/x', name: 'v', readOnly: true }] },
          ],
        },
      },
    ],
    [
      'conditions by type',
      'nodes',
      { status: { conditions: [{ type: 'Ready', status: 'True' }, { type: 'DiskPressure' }] } },
      { status: { conditions: [{ type: 'Ready', status: 'False' }] } },
      { status: { conditions: [{ type: 'Ready', status: 'False' }, { type: 'DiskPressure' }] } },
    ],
    [
      'finalizers as a set',
      'pods',
      { metadata: { finalizers: ['a', 'b'] } },
      { metadata: { finalizers: ['b', 'c'] } },
      { metadata: { finalizers: ['a', 'b', 'c'] } },
    ],
  ])('merges %s', (_, resource, before, patch, after) => {
    expect(merge(resource, before, patch)).toEqual(after);
  });

  it.each<[string, ResourceName, JsonObject, JsonObject]>([
    ['tolerations', 'pods', { tolerations: [{ key: 'a' }] }, { tolerations: [{ key: 'b' }] }],
    ['arguments', 'pods', { args: ['a'] }, { args: ['b'] }],
    ['taints', 'nodes', { taints: [{ key: 'a' }] }, { taints: [] }],
    [
      'the rules of an Ingress',
      'ingresses',
      { rules: [{ host: 'a' }] },
      { rules: [{ host: 'b' }] },
    ],
  ])('replaces %s', (_, resource, spec, patch) => {
    expect(merge(resource, { spec }, { spec: patch })).toEqual({ spec: patch });
  });

  it("adds new elements before the ones that the patch doesn't mention, and drops their nulls", () => {
    expect(patchContainers(['a'], { containers: [{ name: 'b', image: null }] })).toEqual(
      named('b', 'a'),
    );
  });

  it('removes all elements with the given name for $patch: delete', () => {
    const patch = { containers: [{ name: 'a', $patch: 'delete' }] };
    expect(patchContainers(['a', 'b', 'a'], patch)).toEqual(named('b'));
    expect(patchContainers(['b'], patch)).toEqual(named('b'));
  });

  it('recreates an element that the same patch deletes and adds', () => {
    const patch = {
      containers: [
        { name: 'a', $patch: 'delete' },
        { name: 'a', image: '2' },
      ],
    };
    expect(patchContainers([{ name: 'a', tty: true }], patch)).toEqual([{ name: 'a', image: '2' }]);
  });

  it('replaces the list if an element has $patch: replace', () => {
    expect(
      patchContainers(['a', 'b'], { containers: [{ $patch: 'replace' }, { name: 'c' }] }),
    ).toEqual(named('c'));
    expect(patchContainers(['a', 'b'], { containers: [{ $patch: 'replace' }] })).toEqual([]);
  });

  it('merges an element that has $patch: merge', () => {
    const patch = { containers: [{ name: 'a', image: '1', $patch: 'merge' }] };
    expect(patchContainers(['a'], patch)).toEqual([{ name: 'a', image: '1' }]);
  });

  it('removes primitive values with $deleteFromPrimitiveList, without creating a missing list', () => {
    const patch = { metadata: { '$deleteFromPrimitiveList/finalizers': ['a', 'x'] } };
    const before = { metadata: { finalizers: ['a', 'b'] } };
    expect(merge('pods', before, patch)).toEqual({ metadata: { finalizers: ['b'] } });
    expect(merge('pods', { metadata: {} }, patch)).toEqual({ metadata: {} });
  });

  it('adds and deletes primitive values in one patch, in the requested order', () => {
    const patch = {
      '$setElementOrder/finalizers': ['a', 'c', 'e'],
      '$deleteFromPrimitiveList/finalizers': ['b'],
      finalizers: ['e'],
    };
    const before = { metadata: { finalizers: ['a', 'b', 'c', 'd'] } };
    expect(merge('pods', before, { metadata: patch })).toEqual({
      metadata: { finalizers: ['a', 'c', 'e', 'd'] },
    });
  });
});

describe('$setElementOrder', () => {
  it.each<[string, string[], string[], string[]]>([
    ['reorders a list', ['a', 'b', 'c'], ['c', 'a', 'b'], ['c', 'a', 'b']],
    ['ignores names that are not in the list', ['a', 'c'], ['c', 'b', 'a'], ['c', 'a']],
    [
      'leaves server-only elements at the end',
      ['a', 'c', 'd', 'b', 'server'],
      ['d', 'b', 'c', 'a'],
      ['d', 'b', 'c', 'a', 'server'],
    ],
    [
      'leaves server-only elements between their neighbors',
      ['a', 'b', 's3', 's1', 's2', 'c', 'd'],
      ['b', 'a', 'd', 'c'],
      ['b', 'a', 's3', 's1', 's2', 'd', 'c'],
    ],
    ['keeps duplicates together', ['a', 'b', 'c', 'b'], ['b', 'a', 'c', 'b'], ['b', 'b', 'a', 'c']],
  ])('%s', (_, before, order, after) => {
    const patch = { '$setElementOrder/containers': named(...order) };
    expect(patchContainers(before, patch)).toEqual(named(...after));
  });

  it('positions new elements', () => {
    const patch = {
      '$setElementOrder/containers': named('a', 'new', 'b'),
      containers: [{ name: 'new' }],
    };
    expect(patchContainers(['a', 'b', 'sidecar'], patch)).toEqual(
      named('a', 'new', 'b', 'sidecar'),
    );
  });

  it('orders the remaining elements after a deletion', () => {
    const patch = {
      '$setElementOrder/containers': named('c', 'b'),
      containers: [{ name: 'a', $patch: 'delete' }],
    };
    expect(patchContainers(['a', 'b', 'c'], patch)).toEqual(named('c', 'b'));
  });

  it('rejects a patch whose list has a different order or extra elements', () => {
    for (const order of [named('b', 'a'), named('a')]) {
      const patch = { '$setElementOrder/containers': order, containers: named('a', 'b') };
      expect(() => patchContainers(['a', 'b'], patch)).toThrow("doesn't match");
    }
  });
});

describe('a strategic merge patch of an object', () => {
  it.each<[string, JsonObject, JsonObject, JsonObject]>([
    ['merges keys by default', { a: '1', b: '2' }, { b: null, c: '3' }, { a: '1', c: '3' }],
    [
      'replaces the object with $patch: replace',
      { a: '1' },
      { $patch: 'replace', b: '2' },
      { b: '2' },
    ],
    ['empties the object with $patch: delete', { a: '1' }, { $patch: 'delete' }, {}],
    ['merges keys with $patch: merge', { a: '1' }, { $patch: 'merge', b: '2' }, { a: '1', b: '2' }],
    [
      'keeps only the keys in $retainKeys',
      { a: '1', b: '2' },
      { $retainKeys: ['a', 'c'], c: '3' },
      { a: '1', c: '3' },
    ],
  ])('%s', (_, labels, patch, after) => {
    const result = merge('pods', { metadata: { labels } }, { metadata: { labels: patch } });
    expect(result).toEqual({ metadata: { labels: after } });
  });

  it("changes a Deployment's strategy as kubectl apply does", () => {
    const before = {
      spec: { strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1 } } },
    };
    const patch = { spec: { strategy: { $retainKeys: ['type'], type: 'Recreate' } } };
    expect(merge('deployments', before, patch)).toEqual({
      spec: { strategy: { type: 'Recreate' } },
    });
  });

  it('replaces the source of a volume', () => {
    const before = { spec: { volumes: [{ name: 'v', emptyDir: {} }] } };
    const volume = { name: 'v', $retainKeys: ['name', 'hostPath'], hostPath: { path: '/x' } };
    expect(merge('pods', before, { spec: { volumes: [volume] } })).toEqual({
      spec: { volumes: [{ name: 'v', hostPath: { path: '/x' } }] },
    });
  });

  it('replaces the selector of a PodDisruptionBudget as a whole', () => {
    const before = { spec: { selector: { matchLabels: { a: '1' } } } };
    const patch = { spec: { selector: { matchLabels: { b: '2' } } } };
    expect(merge('poddisruptionbudgets', before, patch)).toEqual(patch);
  });

  it('adds new objects without nulls, deletions and other directives', () => {
    const patch = {
      spec: {
        strategy: { $retainKeys: ['type'], type: 'Recreate', rollingUpdate: null },
        selector: { $patch: 'delete' },
        template: { '$setElementOrder/x': [], metadata: { labels: { a: '1' } } },
      },
    };
    expect(merge('deployments', {}, patch)).toEqual({
      spec: { strategy: { type: 'Recreate' }, template: { metadata: { labels: { a: '1' } } } },
    });
  });
});

describe('patches sent by kubectl', () => {
  const web = {
    metadata: { name: 'web', annotations: { a: '1' } },
    spec: {
      replicas: 1,
      template: {
        spec: {
          containers: [
            { name: 'web', image: 'nginx:1', env: [{ name: 'A', value: '1' }] },
            { name: 'log', image: 'busybox' },
          ],
        },
      },
    },
  };
  /** Returns the Deployment's containers after a patch to its Pod template. */
  function patchTemplateContainers(spec: JsonObject): unknown {
    const { template } = merge('deployments', web, { spec: { template: { spec } } }).spec as {
      template: { spec: JsonObject };
    };
    return template.spec.containers;
  }

  it('applies the patch from `kubectl set image`', () => {
    const patch = {
      '$setElementOrder/containers': named('web', 'log'),
      containers: [{ image: 'nginx:2', name: 'web' }],
    };
    expect(patchTemplateContainers(patch)).toEqual([
      { name: 'web', image: 'nginx:2', env: [{ name: 'A', value: '1' }] },
      { name: 'log', image: 'busybox' },
    ]);
  });

  it('applies a `kubectl apply` patch that adds an environment variable and removes a container', () => {
    const patch = {
      '$setElementOrder/containers': named('web'),
      containers: [
        {
          '$setElementOrder/env': named('B', 'A'),
          env: [{ name: 'B', value: '2' }],
          name: 'web',
        },
        { $patch: 'delete', name: 'log' },
      ],
    };
    const env = [
      { name: 'B', value: '2' },
      { name: 'A', value: '1' },
    ];
    expect(patchTemplateContainers(patch)).toEqual([{ name: 'web', image: 'nginx:1', env }]);
  });

  it('applies a `kubectl taint` patch that removes the last taint', () => {
    const node = { spec: { podCIDR: '10.0.0.0/24', taints: [{ key: 'a' }] } };
    expect(merge('nodes', node, { spec: { taints: null } })).toEqual({
      spec: { podCIDR: '10.0.0.0/24' },
    });
  });
});

it.each<[string, JsonObject]>([
  ['an element without its merge key', { spec: { containers: [{ image: 'a' }] } }],
  ['an element that is not an object', { spec: { containers: ['a'] } }],
  ['an unknown $patch', { spec: { $patch: 'erase' } }],
  ['$retainKeys that omits a patched key', { spec: { $retainKeys: ['a'], b: 1 } }],
  ['$retainKeys that is not a list', { spec: { $retainKeys: 'a', a: 1 } }],
  ['$deleteFromPrimitiveList without a field', { spec: { $deleteFromPrimitiveList: ['a'] } }],
  ['$setElementOrder that is not a list', { spec: { '$setElementOrder/containers': 'a' } }],
])('rejects %s with 400', (_, patch) => {
  const pod = { spec: { containers: named('a') } };
  expect(() => merge('pods', pod, patch)).toThrow(expect.objectContaining({ code: 400 }));
});
