import { type Child, type Children, joinChildren, splitValue } from './children.ts';
import type { MergeSchema } from './merge-schema.ts';

/**
 * Merges an applied value into the live one. Applied list items keep their order, and the other
 * items stay as close as possible to their old positions.
 * Upstream: structured-merge-diff typed/merge.go.
 */
export function mergeValues(live: unknown, applied: unknown, schema: MergeSchema): unknown {
  const old = splitValue(live, schema);
  const appliedChildren = splitValue(applied, schema);
  if (!old?.size || !appliedChildren) return applied;
  const isList = Array.isArray(applied);
  return joinChildren(
    isList ? mergeLists(old, appliedChildren) : mergeFields(old, appliedChildren),
    isList,
  );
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
  return { ...applied, value: mergeValues(old.value, applied.value, applied.schema) };
}
