import { isObject } from 'course/kit';
import { type Child, type Children, splitValue } from './children.ts';
import { createNode, type FieldSet, noFields, union } from './field-set.ts';
import type { MergeSchema } from './merge-schema.ts';

/** The paths at which two objects differ. */
export interface Comparison {
  /** The paths that were added or modified. */
  readonly changed: FieldSet;
  readonly removed: FieldSet;
}

/**
 * Computes which fields a write changes and removes.
 * Upstream: structured-merge-diff typed/compare.go.
 */
export function compareValues(before: unknown, after: unknown, schema: MergeSchema): Comparison {
  return compareChildren(splitValue(before, schema), splitValue(after, schema));
}

/** Compares JSON exactly. The kit's `deepEqual` treats null, `[]` and a missing field as equal. */
export function isSameJson(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, i) => isSameJson(item, b[i]));
  if (!isObject(a) || !isObject(b)) return false;
  for (const name in a) {
    if (!isSameJson(a[name], Object.hasOwn(b, name) ? b[name] : undefined)) return false;
  }
  for (const name in b) {
    if (b[name] !== undefined && !Object.hasOwn(a, name)) return false;
  }
  return true;
}

function compareChildren(before: Children | undefined, after: Children | undefined): Comparison {
  const changed: Record<string, FieldSet> = {};
  const removed: Record<string, FieldSet> = {};
  for (const [element, child] of after ?? []) {
    const old = before?.get(element);
    if (old && isSameJson(old.value, child.value)) continue;
    const nodes = old ? compareChild(old, child) : { changed: listAll(child) };
    if (nodes.changed) changed[element] = nodes.changed;
    if (nodes.removed) removed[element] = nodes.removed;
  }
  for (const [element, old] of before ?? []) {
    if (!after?.has(element)) removed[element] = listAll(old);
  }
  return { changed, removed };
}

interface ComparedNodes {
  readonly changed: FieldSet | undefined;
  readonly removed?: FieldSet | undefined;
}

/** Compares two values that are known to differ. */
function compareChild(before: Child, after: Child): ComparedNodes {
  if (before.isRepeated !== after.isRepeated)
    return { changed: listAll(after), removed: listAll(before) };
  const old = splitValue(before.value, before.schema);
  const next = splitValue(after.value, after.schema);
  // Next to a map or a list that has children, null counts as an empty one.
  const isLeaf = (!old && before.value !== null) || (!next && after.value !== null);
  const isModified = isLeaf || !(old?.size || next?.size);
  const { changed, removed } = compareChildren(old, next);
  return { changed: createNode(isModified, changed), removed: createNode(false, removed) };
}

/** Returns the node that contains a child and everything in it. */
function listAll({ value, schema }: Child): FieldSet {
  const children = splitValue(value, schema);
  if (!children?.size) return noFields;
  const node: Record<string, FieldSet> = { '.': noFields };
  for (const [element, child] of children) node[element] = listAll(child);
  return node;
}

/** Returns every path at which the objects differ. */
export function listDifferences({ changed, removed }: Comparison): FieldSet {
  return union(changed, removed);
}
