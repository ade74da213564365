import { fields, signature } from '../arguments/shape.ts';
import type { KubernetesObject, OwnerReference } from '../kubernetes.ts';

const objectShape = fields("{ metadata: { namespace: 'default', name: 'web' } }", {});
const checkKeyOf = signature('keyOf', { object: objectShape });
const checkControllerOf = signature('controllerOf', { object: objectShape });

/**
 * Returns an object's key for caches and queues: `default/web`, or `node-1` if it has no namespace.
 * Upstream: client-go tools/cache/store.go, MetaNamespaceKeyFunc.
 */
export function keyOf(object: KubernetesObject): string {
  checkKeyOf(object);
  const { namespace, name = '' } = object.metadata ?? {};
  return namespace ? `${namespace}/${name}` : name;
}

/** Splits a key from `keyOf` into its namespace ('' if none) and name. Throws Error if the key has more than one `/`. */
export function splitKey(key: string): { namespace: string; name: string } {
  const parts = key.split('/');
  if (parts.length > 2) throw new Error(`unexpected key format: ${JSON.stringify(key)}`);
  const [first = '', second] = parts;
  return second === undefined ? { namespace: '', name: first } : { namespace: first, name: second };
}

/**
 * Returns the owner reference with `controller: true`, or undefined if the object has no controller. Compare owners by
 * `uid`, because names can be reused.
 * Upstream: apimachinery pkg/apis/meta/v1/controller_ref.go.
 */
export function controllerOf(object: KubernetesObject): OwnerReference | undefined {
  checkControllerOf(object);
  return object.metadata?.ownerReferences?.find((owner) => owner.controller === true);
}
