import type { ApiResource } from '../api-resources.ts';
import { anyObject, fields, numeric, optional, signature, text } from '../arguments/shape.ts';
import type { Unstructured } from '../kubernetes.ts';
import { formatTime } from '../time.ts';

/** The values that only the server sets on a new object. */
export interface NewObjectFacts {
  /** Empty or undefined if the object has no name. */
  readonly name: string | undefined;
  readonly uid: string;
  /** Milliseconds since 1970. */
  readonly now: number;
}

const checkNewObject = signature('newObject', {
  resource: fields('strategy.resource', { kind: text }),
  object: anyObject,
  facts: fields("{ name: 'web', uid: newUid(), now: clock.now() }", {
    name: optional(text),
    uid: text,
    now: numeric,
  }),
});

/**
 * Returns a new object as hooks see it: what the client sent plus the server's fields, with no status or deletion fields.
 * Upstream: apiserver pkg/registry/rest/create.go, BeforeCreate.
 */
export function newObject(
  resource: ApiResource,
  object: Unstructured,
  serverValues: NewObjectFacts,
): Unstructured {
  checkNewObject(resource, object, serverValues);
  const { apiVersion, kind, namespaced } = resource;
  const { metadata = {}, ...sent } = object;
  const { name, uid, now } = serverValues;
  return {
    ...sent,
    apiVersion,
    kind,
    metadata: {
      ...metadata,
      name,
      namespace: namespaced ? metadata.namespace || 'default' : undefined,
      uid,
      creationTimestamp: formatTime(now),
      generation: 1,
      deletionTimestamp: undefined,
      deletionGracePeriodSeconds: undefined,
    },
    status: undefined,
  };
}
