import { applyChanges, type Tree } from '../changes.ts';
import { listOf, object, oneOf, someOf } from './arbitrary.ts';
import { conditions, type Kind, stringMap, word } from './kind.ts';

const group = 'writes.example.com';

const string = { type: 'string' };
const integer = { type: 'integer' };
const mapOfStrings = { type: 'object', additionalProperties: string };
const anyObject = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
const struct = (properties: Tree) => ({ type: 'object', properties });
const list = (type: string, items: Tree) => ({
  type: 'array',
  items,
  'x-kubernetes-list-type': type,
});
const listMap = (keys: string[], properties: Tree) => ({
  ...list('map', { ...struct(properties), required: keys.slice(0, 1) }),
  'x-kubernetes-list-map-keys': keys,
});

const specSchema = struct({
  replicas: integer,
  mode: { ...string, default: 'a' },
  note: { ...string, nullable: true },
  enabled: { type: 'boolean' },
  plainList: { type: 'array', items: string },
  atomicList: list('atomic', struct({ name: string })),
  set: list('set', string),
  members: listMap(['name'], { name: string, role: string, weight: { ...integer, default: 1 } }),
  ports: listMap(['port', 'protocol'], {
    port: integer,
    protocol: { ...string, default: 'TCP' },
    name: string,
  }),
  map: mapOfStrings,
  atomicMap: { ...mapOfStrings, 'x-kubernetes-map-type': 'atomic' },
  atomicStruct: { ...struct({ x: string, y: string }), 'x-kubernetes-map-type': 'atomic' },
  groups: { type: 'object', additionalProperties: struct({ x: string, y: string }) },
  limits: { ...struct({ max: { ...integer, default: 10 }, min: integer }), default: {} },
  preserved: anyObject,
  size: { 'x-kubernetes-int-or-string': true },
});

const specFields = {
  replicas: oneOf(0, 1, 2),
  mode: oneOf('a', 'b', ''),
  note: oneOf('a', null),
  enabled: oneOf(true, false),
  plainList: listOf('a', 'b'),
  atomicList: listOf({ name: 'a' }, { name: 'b' }),
  set: listOf('a', 'b', 'c'),
  members: listOf(
    ...['a', 'b'].map((name) => object({ name }, { role: word, weight: oneOf(0, 1, 2) })),
  ),
  ports: listOf(
    object({ port: 80 }, { protocol: 'TCP', name: word }),
    object({ port: 80, protocol: 'UDP' }, { name: word }),
  ),
  map: stringMap,
  atomicMap: stringMap,
  atomicStruct: stringMap,
  groups: someOf({ one: stringMap, two: stringMap }),
  limits: someOf({ max: oneOf(10, 20), min: oneOf(0, 1) }),
  preserved: someOf({ text: word, map: stringMap, list: listOf('a', { b: 1 }) }),
  size: oneOf(1, '50%'),
};

const statusSchema = struct({
  replicas: integer,
  phase: string,
  conditions: listMap(['type'], {
    type: string,
    status: string,
    reason: string,
    message: string,
    lastTransitionTime: string,
  }),
});

/** Groups of related fields. Most writes stay within one, so that they collide. */
const specs = [
  ['replicas', 'mode', 'note', 'enabled', 'size', 'limits'],
  ['plainList', 'atomicList', 'set', 'members', 'ports'],
  ['map', 'atomicMap', 'atomicStruct', 'groups', 'preserved'],
].map((names) =>
  someOf(Object.fromEntries(Object.entries(specFields).filter(([name]) => names.includes(name)))),
);

const subresourceSettings = {
  status: {},
  scale: { specReplicasPath: '.spec.replicas', statusReplicasPath: '.status.replicas' },
};

const schema = struct({ spec: specSchema, status: statusSchema });

/** An earlier version, with one field fewer and another default. */
const olderSchema = applyChanges(schema, {
  'properties.spec.properties.enabled': null,
  'properties.spec.properties.mode.default': 'b',
});

/** Takes each version's schema. The first version is the one in storage. */
function defineKind(name: string, schemas: Tree, subresources: Kind['subresources']): Kind {
  const versions = Object.keys(schemas);
  const plural = `${name.toLowerCase()}s`;
  return {
    name,
    apiVersions: versions.map((version) => `${group}/${version}`),
    subresources,
    required: {},
    fields: object({ spec: oneOf(...specs, ...specs, someOf({ ...specFields, unknown: 1 }, 0.3)) }),
    status: someOf({ replicas: oneOf(0, 1), phase: word, conditions }, 0.6),
    definition: {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `${plural}.${group}` },
      spec: {
        group,
        scope: 'Namespaced',
        names: { kind: name, plural },
        versions: versions.map((version, index) => ({
          name: version,
          served: true,
          storage: index === 0,
          schema: { openAPIV3Schema: schemas[version] },
          subresources: Object.fromEntries(
            subresources.map((each) => [each, subresourceSettings[each]]),
          ),
        })),
      },
    },
  };
}

export const customKinds: readonly Kind[] = [
  defineKind('Widget', { v1: schema }, ['status', 'scale']),
  defineKind('Gadget', { v1: schema }, []),
  defineKind('Gizmo', { v1: schema, v2: schema }, ['status', 'scale']),
  defineKind('Sprocket', { v2: schema, v1: olderSchema }, ['status']),
  defineKind('Blob', { v1: anyObject }, ['status']),
];
