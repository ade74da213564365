import type { ApiResource } from '../api-resources.ts';
import { anyObject, fields, numeric, optional, signature, text } from '../arguments/shape.ts';
import type { Unstructured } from '../kubernetes.ts';
import { formatTime } from '../time.ts';

/** What only the server says about a new object. */
export interface NewObjectFacts {
  /** Empty or absent: the object has no name. */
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
 * A new object of a resource, as its hooks see it: what a client sent, with the fields that the server sets, and without
 * a status and a deletion.
 * Settled by apiserver pkg/registry/rest/create.go, BeforeCreate.
 */
export function newObject(
  resource: ApiResource,
  object: Unstructured,
  facts: NewObjectFacts,
): Unstructured {
  checkNewObject(resource, object, facts);
  const { apiVersion, kind, namespaced } = resource;
  const { metadata = {}, ...sent } = object;
  const { name, uid, now } = facts;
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
