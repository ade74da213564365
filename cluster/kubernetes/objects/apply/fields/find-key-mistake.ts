import { extendPath, tellPath } from './field-set.ts';
import { splitValue } from './parts.ts';
import type { Place } from './place.ts';

/**
 * Says where a list has two entries with the same key, or one without a key; undefined when all is well.
 * Upstream: structured-merge-diff typed/validate.go.
 */
export function findKeyMistake(value: unknown, place: Place, path = ''): string | undefined {
  const missing = Array.isArray(value) && findMissingKey(value, place);
  if (missing) return `${tellPath(path)}: ${missing}`;
  for (const [element, part] of splitValue(value, place) ?? []) {
    if (part.isRepeated) return `${tellPath(path)}: duplicate entries for key ${tellPath(element)}`;
    const mistake = findKeyMistake(part.value, part.place, extendPath(path, element));
    if (mistake) return mistake;
  }
  return undefined;
}

function findMissingKey(list: readonly object[], { keys }: Place): string | undefined {
  for (const [i, entry] of list.entries()) {
    const key = keys.find((name) => name !== 'protocol' && !(name in entry));
    if (key)
      return `element ${i}: associative list with keys has an element that omits key field "${key}" (and doesn't have default value)`;
  }
  return undefined;
}
