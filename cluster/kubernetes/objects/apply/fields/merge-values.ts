import { joinParts, type Part, type Parts, splitValue } from './parts.ts';
import type { Place } from './place.ts';

/**
 * Puts what is applied into what is there. In lists, the entries that are applied stand in their order, and the others as
 * near as possible to where they stood. Upstream: structured-merge-diff typed/merge.go.
 */
export function mergeValues(live: unknown, applied: unknown, place: Place): unknown {
  const [old, parts] = [splitValue(live, place), splitValue(applied, place)];
  if (!old?.size || !parts) return applied;
  const isList = Array.isArray(applied);
  return joinParts(isList ? mergeLists(old, parts) : mergeFields(old, parts), isList);
}

function mergeFields(old: Parts, applied: Parts): Iterable<[string, Part]> {
  const merged = new Map(old);
  for (const [name, part] of applied) merged.set(name, mergePart(old.get(name), part));
  return merged;
}

function mergeLists(old: Parts, applied: Parts): Iterable<[string, Part]> {
  const merged = new Map<string, Part>();
  const waiting = [...old];
  /** Takes over the entries that only the cluster has, up to one that is applied as well. */
  const takeUntil = (shared?: string) => {
    while (waiting.length > 0 && waiting[0]![0] !== shared) {
      const [name, part] = waiting.shift()!;
      if (!applied.has(name)) merged.set(name, part);
    }
  };
  const shared = [...applied.keys()].filter((name) => old.has(name));
  let next = 0;
  for (const [name, part] of applied) {
    takeUntil(shared[next]);
    if (name === shared[next]) next += 1;
    merged.set(name, mergePart(old.get(name), part));
  }
  takeUntil();
  return merged;
}

function mergePart(old: Part | undefined, applied: Part): Part {
  if (!old || old.isRepeated) return applied;
  return { ...applied, value: mergeValues(old.value, applied.value, applied.place) };
}
