import { splitValue } from './children.ts';
import { extendPath, formatPath } from './field-set.ts';
import type { MergeSchema } from './merge-schema.ts';

/**
 * Describes the first list item with a duplicate or missing key. Returns undefined if there is
 * none.
 * Upstream: structured-merge-diff typed/validate.go.
 */
export function findKeyError(value: unknown, schema: MergeSchema, path = ''): string | undefined {
  const missing = Array.isArray(value) && findMissingKey(value, schema);
  if (missing) return `${formatPath(path)}: ${missing}`;
  for (const [element, child] of splitValue(value, schema) ?? []) {
    if (child.isRepeated)
      return `${formatPath(path)}: duplicate entries for key ${formatPath(element)}`;
    const error = findKeyError(child.value, child.schema, extendPath(path, element));
    if (error) return error;
  }
  return undefined;
}

function findMissingKey(list: readonly object[], { keys }: MergeSchema): string | undefined {
  for (const [i, entry] of list.entries()) {
    const key = keys.find((name) => name !== 'protocol' && !(name in entry));
    if (key)
      return `element ${i}: associative list with keys has an element that omits key field "${key}" (and doesn't have default value)`;
  }
  return undefined;
}
