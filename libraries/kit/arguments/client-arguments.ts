import { apiResources } from '../api-resources.ts';
import type { Client } from '../client.ts';
import {
  type ArgumentCheck,
  anyObject,
  fields,
  listOf,
  numeric,
  oneOf,
  optional,
  shape,
  signature,
  text,
  variants,
} from './shape.ts';

/** Common mistakes, such as `Pod`, `pod` and `Pods` for `pods`. Any other name might be a custom resource. */
const misnamed = new Set(
  Object.entries(apiResources)
    .flatMap(([name, { kind }]) => [
      kind,
      kind.toLowerCase(),
      `${kind}s`,
      `${name[0]}${kind.slice(1)}s`,
    ])
    .filter((name) => !Object.hasOwn(apiResources, name)),
);
const resource = shape(
  "a lowercase, plural resource name, such as 'pods'",
  (value) => typeof value === 'string' && !misnamed.has(value),
);

// A missing name matches nothing, and callers may rely on that.
const namedObject = { resource, namespace: optional(text), name: optional(text) };
const object = fields("{ metadata: { name: 'web' }, spec: { ... } }", {
  metadata: optional(anyObject),
});
const selection = fields("{ labelSelector: 'app=web' }", {
  labelSelector: optional(text),
  fieldSelector: optional(text),
  limit: optional(numeric),
});

const mergeExample = "{ type: 'merge', patch: { spec: { replicas: 3 } } }";
const merge = fields(mergeExample, { patch: anyObject });
const patch = variants(mergeExample, 'type', {
  json: fields("{ type: 'json', patch: [{ op: 'remove', path: '/spec/taints/0' }] }", {
    patch: listOf(anyObject),
  }),
  merge,
  strategic: merge,
});

/** Argument checks for a Client. Each throws TypeError if an argument is malformed. */
export const clientArguments: Readonly<Record<keyof Client, ArgumentCheck>> = {
  get: signature('client.get', namedObject),
  list: signature('client.list', { resource, 'namespace?': text, 'options?': selection }),
  watch: signature('client.watch', { resource, namespace: optional(text), 'options?': selection }),
  create: signature('client.create', { resource, object }),
  update: signature('client.update', { resource, object }),
  updateStatus: signature('client.updateStatus', { resource, object }),
  patch: signature('client.patch', {
    ...namedObject,
    patch,
    'subresource?': oneOf('status', 'scale'),
  }),
  delete: signature('client.delete', {
    ...namedObject,
    name: text,
    'options?': fields("{ preconditions: { uid: '...' } }", {
      preconditions: optional(anyObject),
      gracePeriodSeconds: optional(numeric),
    }),
  }),
  bind: signature('client.bind', { namespace: optional(text), pod: text, node: text }),
};
