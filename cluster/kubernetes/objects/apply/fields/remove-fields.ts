import {
  extendPath,
  type FieldSet,
  intersect,
  listAncestors,
  subtract,
  unite,
} from './field-set.ts';
import { listFields, listNamedFields } from './list-fields.ts';
import { joinParts, type Part, splitValue } from './parts.ts';
import type { Place } from './place.ts';

/** A value without these fields, and without what is empty then. */
export function removeFields(value: unknown, place: Place, set: FieldSet, path = ''): unknown {
  const parts = splitValue(value, place);
  if (!parts?.size) return value;
  const kept = [...parts].flatMap(([element, part]): [string, Part][] => {
    const inner = extendPath(path, element);
    if (set.has(inner)) return [];
    const rest = removeFields(part.value, part.place, set, inner);
    return rest === undefined ? [] : [[element, { ...part, value: rest }]];
  });
  return kept.length === 0 && path !== '' ? undefined : joinParts(kept, Array.isArray(value));
}

/**
 * Takes out what a manager applied last time and nobody owns now. Upstream: structured-merge-diff merge/update.go, prune.
 */
export function pruneFields(
  value: unknown,
  place: Place,
  last: FieldSet,
  owned: FieldSet,
): unknown {
  const named = listNamedFields(value, place);
  const widen = (set: FieldSet) => unite(set, intersect(listAncestors(set), named));
  const list = (rest: unknown) => widen(listFields(rest, place));
  const [all, candidates] = [list(value), widen(last)];
  const staying = unite(list(removeFields(value, place, candidates)), widen(owned));
  // What somebody owns keeps all around it, so only the result of a removal says what is really gone.
  const rest = removeFields(value, place, subtract(all, staying));
  return removeFields(value, place, intersect(subtract(all, list(rest)), candidates));
}
