import {
  apiResources,
  type FieldError,
  type Pod,
  type ResourceName,
  type Unstructured,
} from 'course/kit';
import { findErrors } from '../../cluster/kubernetes/testing/simulate-write.ts';
import { inferKind, isPlainObject } from '../../grader/verdict/short-form/api-object.ts';

/** Something in an input that no cluster can have. */
export interface Fault {
  /** The same for all faults of one sort: `Pod spec.containers[].name: Duplicate`. */
  readonly rule: string;
  readonly example: string;
}

interface Found {
  readonly object: Unstructured;
  readonly kind: string;
  /** Where it is in the value, without the places in lists. */
  readonly path: string;
}

/** What the apiserver would refuse of the API objects in a value, as far as their fields are there. */
export function findFaults(value: unknown): Fault[] {
  const found = findObjects(value, '', new Set());
  return [...findTwins(found), ...found.flatMap(findInvalid), ...found.flatMap(findStatusTwins)];
}

function findObjects(value: unknown, path: string, above: ReadonlySet<unknown>): Found[] {
  if (typeof value !== 'object' || value === null || above.has(value)) return [];
  const inner = (item: unknown, at: string) => findObjects(item, at, new Set([...above, value]));
  if (Array.isArray(value) || value instanceof Map || value instanceof Set)
    return [...value.values()].flatMap((item) => inner(item, `${path}[]`));
  if (!isPlainObject(value)) return [];
  const parts = [value.metadata, value.spec, value.status].filter(isPlainObject);
  if (parts.length === 0)
    return Object.entries(value).flatMap(([key, item]) => inner(item, `${path}.${key}`));
  const keys = [value, ...parts].flatMap(Object.keys);
  const holder = /(\w*)(\[\])*$/.exec(path)![1]!;
  const kind = String(value.kind ?? inferKind(keys, holder) ?? 'object');
  return [{ object: value as Unstructured, kind, path }];
}

/** Only objects in the same role are compared: the Pod that is placed can be an argument, and on a node as well. */
function findTwins(found: readonly Found[]): Fault[] {
  const seen = new Set<string>();
  return found.flatMap(
    ({ object: { apiVersion = '', kind: said = '', metadata = {} }, kind, path }) => {
      const { namespace, name, uid } = metadata;
      const marks = { name: name && `${namespace || 'default'}/${name}`, uid };
      const group = apiVersion.replace(/\/?v\d\w*$/, '');
      return Object.entries(marks).flatMap(([what, mark]) => {
        const key = [path, what, mark, ...(what === 'name' ? [group, said] : [])].join(' ');
        if (!mark || seen.size < seen.add(key).size) return [];
        return { rule: `${kind} metadata.${what}: Duplicate`, example: mark };
      });
    },
  );
}

/** The validation of a new Pod does not look at its status. */
function findStatusTwins({ object }: Found): Fault[] {
  const names = (object as Pod).status?.containerStatuses?.map(({ name }) => name) ?? [];
  return names
    .filter((name, i) => names.indexOf(name) < i)
    .map((example) => ({ rule: 'Pod status.containerStatuses[].name: Duplicate', example }));
}

const resources = new Map(
  Object.entries(apiResources).map(([resource, { kind }]) => [kind, resource as ResourceName]),
);
/** No Map, because `countLeft` would take its entries for those of the reference. */
const judged: Record<string, Fault[]> = {};

function findInvalid({ object, kind }: Found): Fault[] {
  const key = kind + JSON.stringify(object);
  judged[key] ??= validate(object, kind);
  return judged[key];
}

function validate(object: Unstructured, kind: string): Fault[] {
  const resource = resources.get(kind);
  const { namespace, ...about } = object.metadata ?? {};
  const metadata =
    resource && !apiResources[resource].namespaced
      ? about
      : { ...about, namespace: namespace || 'default' };
  try {
    // Of an unknown kind only the metadata can be judged. No kind takes more names than a role does.
    return findErrors(resource ?? 'roles', { ...(resource && object), metadata })
      .filter((error) => !isMissing(error) && !isOfThisCluster(error))
      .map(({ type, field, badValue, detail }) => ({
        rule: `${kind} ${field.replace(/\[.*?\]/g, '[]')}: ${type.replace('FieldValue', '')}`,
        example: `${JSON.stringify(badValue) ?? ''} ${detail}`.trim(),
      }));
  } catch (error) {
    return [{ rule: `${kind} cannot be decoded`, example: (error as Error).message }];
  }
}

/** A suite leaves out, or leaves empty, the fields that its exercise does not read. */
function isMissing({ type, badValue }: FieldError): boolean {
  return type === 'FieldValueRequired' || /^(""|null|\[\]|\{\})$/.test(JSON.stringify(badValue));
}

/** Another cluster has other ranges of addresses. */
function isOfThisCluster({ detail }: FieldError): boolean {
  return /^failed to allocate IP|is not configured on this cluster/.test(detail);
}
