import {
  apiResources,
  type FieldError,
  type Pod,
  type ResourceName,
  type Unstructured,
} from 'course/kit';
import { findErrors } from '../../cluster/kubernetes/testing/simulate-write.ts';
import { inferKind, isPlainObject } from '../../grader/verdict/short-form/api-object.ts';

/** Something in a test input that can't occur in a real cluster. */
export interface Violation {
  /** Identifies the type of violation, such as `Pod spec.containers[].name: Duplicate`. */
  readonly rule: string;
  readonly example: string;
}

interface FoundObject {
  readonly object: Unstructured;
  readonly kind: string;
  /** The object's path within the value, without array indexes. */
  readonly path: string;
}

/**
 * Finds the API objects in a value and reports what the apiserver would reject about them. It's
 * used to check that test suites only give learners input that could occur in a real cluster.
 * Missing fields are ignored.
 */
export function findViolations(value: unknown): Violation[] {
  const objects = findObjects(value, '', new Set());
  return [
    ...findDuplicates(objects),
    ...objects.flatMap(findInvalid),
    ...objects.flatMap(findDuplicateStatuses),
  ];
}

function findObjects(value: unknown, path: string, ancestors: ReadonlySet<unknown>): FoundObject[] {
  if (typeof value !== 'object' || value === null || ancestors.has(value)) return [];
  const inner = (item: unknown, at: string) =>
    findObjects(item, at, new Set([...ancestors, value]));
  if (Array.isArray(value) || value instanceof Map || value instanceof Set)
    return [...value.values()].flatMap((item) => inner(item, `${path}[]`));
  if (!isPlainObject(value)) return [];
  const parts = [value.metadata, value.spec, value.status].filter(isPlainObject);
  if (parts.length === 0)
    return Object.entries(value).flatMap(([key, item]) => inner(item, `${path}.${key}`));
  const keys = [value, ...parts].flatMap(Object.keys);
  const parentKey = /(\w*)(\[\])*$/.exec(path)![1]!;
  const kind = String(value.kind ?? inferKind(keys, parentKey) ?? 'object');
  return [{ object: value as Unstructured, kind, path }];
}

/**
 * Only compares objects at the same path, because the Pod being scheduled may be both an argument
 * and listed on a node.
 */
function findDuplicates(objects: readonly FoundObject[]): Violation[] {
  const seen = new Set<string>();
  return objects.flatMap(
    ({ object: { apiVersion = '', kind: declaredKind = '', metadata = {} }, kind, path }) => {
      const { namespace, name, uid } = metadata;
      const identifiers = { name: name && `${namespace || 'default'}/${name}`, uid };
      const group = apiVersion.replace(/\/?v\d\w*$/, '');
      return Object.entries(identifiers).flatMap(([field, identifier]) => {
        const key = [
          path,
          field,
          identifier,
          ...(field === 'name' ? [group, declaredKind] : []),
        ].join(' ');
        if (!identifier || seen.size < seen.add(key).size) return [];
        return { rule: `${kind} metadata.${field}: Duplicate`, example: identifier };
      });
    },
  );
}

/** Checked separately, because validation of a new Pod ignores its status. */
function findDuplicateStatuses({ object }: FoundObject): Violation[] {
  const names = (object as Pod).status?.containerStatuses?.map(({ name }) => name) ?? [];
  return names
    .filter((name, i) => names.indexOf(name) < i)
    .map((example) => ({ rule: 'Pod status.containerStatuses[].name: Duplicate', example }));
}

const resources = new Map(
  Object.entries(apiResources).map(([resource, { kind }]) => [kind, resource as ResourceName]),
);
/**
 * Not a Map, because the suites' leak check (`countLeft`) patches Map and would blame the solution
 * under test for these entries.
 */
const validationCache: Record<string, Violation[]> = {};

function findInvalid({ object, kind }: FoundObject): Violation[] {
  const key = kind + JSON.stringify(object);
  validationCache[key] ??= validate(object, kind);
  return validationCache[key];
}

function validate(object: Unstructured, kind: string): Violation[] {
  const resource = resources.get(kind);
  const { namespace, ...otherMetadata } = object.metadata ?? {};
  const metadata =
    resource && !apiResources[resource].namespaced
      ? otherMetadata
      : { ...otherMetadata, namespace: namespace || 'default' };
  try {
    // For an unknown kind, only validate the metadata. Treat it as a Role, which has the most
    // permissive name rules.
    return findErrors(resource ?? 'roles', { ...(resource && object), metadata })
      .filter((error) => !isMissing(error) && !isClusterSpecific(error))
      .map(({ type, field, badValue, detail }) => ({
        rule: `${kind} ${field.replace(/\[.*?\]/g, '[]')}: ${type.replace('FieldValue', '')}`,
        example: `${JSON.stringify(badValue) ?? ''} ${detail}`.trim(),
      }));
  } catch (error) {
    return [{ rule: `${kind} cannot be decoded`, example: (error as Error).message }];
  }
}

/** Suites omit fields that their exercise doesn't read, or leave them empty. */
function isMissing({ type, badValue }: FieldError): boolean {
  return type === 'FieldValueRequired' || /^(""|null|\[\]|\{\})$/.test(JSON.stringify(badValue));
}

/** Ignores errors that depend on this cluster's IP ranges. */
function isClusterSpecific({ detail }: FieldError): boolean {
  return /^failed to allocate IP|is not configured on this cluster/.test(detail);
}
