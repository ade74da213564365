import { type Child, type Children, joinChildren, splitValue } from './children.ts';
import { isSameJson } from './compare-values.ts';
import type { MergeSchema } from './merge-schema.ts';

/**
 * Merges an applied value into the live one. Applied list items keep their order, and the other
 * items stay as close as possible to their old positions.
 * Upstream: structured-merge-diff typed/merge.go.
 */
export function mergeValues(live: unknown, applied: unknown, schema: MergeSchema): unknown {
  const old = splitValue(live, schema);
  if (!old?.size) return applied;
  // Like an empty map or list, null adds nothing to the live one.
  if (applied === null) return live;
  const children = splitValue(applied, schema);
  if (!children) return applied;
  const merge = schema.type === 'list' ? mergeLists : mergeFields;
  return joinChildren(merge(old, children), schema);
}

function mergeFields(old: Children, applied: Children): Iterable<[string, Child]> {
  const merged = new Map(old);
  for (const [name, child] of applied) merged.set(name, mergeChild(old.get(name), child));
  return merged;
}

function mergeLists(old: Children, applied: Children): Iterable<[string, Child]> {
  const merged = new Map<string, Child>();
  const remaining = [...old];
  /** Copies live-only items up to the next item that both lists share. */
  const takeUntil = (shared?: string) => {
    while (remaining.length > 0 && remaining[0]![0] !== shared) {
      const [name, child] = remaining.shift()!;
      if (!applied.has(name)) merged.set(name, child);
    }
  };
  const shared = [...applied.keys()].filter((name) => old.has(name));
  let next = 0;
  for (const [name, child] of applied) {
    takeUntil(shared[next]);
    if (name === shared[next]) next += 1;
    merged.set(name, mergeChild(old.get(name), child));
  }
  takeUntil();
  return merged;
}

function mergeChild(old: Child | undefined, applied: Child): Child {
  if (!old || old.isRepeated) return applied;
  if (isSameJson(old.value, applied.value)) return old;
  return { ...applied, value: mergeValues(old.value, applied.value, applied.schema) };
}
