import { extendPath, type FieldSet } from './field-set.ts';
import { splitValue } from './parts.ts';
import type { Place } from './place.ts';

/**
 * The fields that whoever applies this value owns: those without parts, and every entry of a map or list.
 * Upstream: structured-merge-diff typed/tofieldset.go.
 */
export function listFields(value: unknown, place: Place, path = ''): FieldSet {
  const found = new Set<string>();
  walk(value, place, path, (inner, isOwned) => isOwned && found.add(inner));
  return found;
}

/** The fields that have a name in the schema, with and without parts. They come and go with what is in them. */
export function listNamedFields(value: unknown, place: Place): FieldSet {
  const found = new Set<string>();
  walk(value, place, '', (path, _, isNamed) => isNamed && found.add(path));
  return found;
}

type Visit = (path: string, isOwned: boolean, isNamed: boolean) => void;

function walk(value: unknown, place: Place, path: string, visit: Visit): void {
  const isNamed = place.form === 'fields' || place.form === 'unknown';
  for (const [element, part] of splitValue(value, place) ?? []) {
    const inner = extendPath(path, element);
    const parts = splitValue(part.value, part.place);
    const isEmptyObject = parts?.size === 0 && !Array.isArray(part.value);
    visit(inner, !isNamed || !parts || isEmptyObject, isNamed);
    walk(part.value, part.place, inner, visit);
  }
}
