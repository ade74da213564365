import { deepEqual } from 'course/kit';
import { type Child, type Children, splitValue } from './children.ts';
import { extendPath } from './field-set.ts';
import { atomicSchema, type MergeSchema } from './merge-schema.ts';

/** The paths at which two objects differ. Each path is in exactly one set. */
export interface Comparison {
  readonly added: ReadonlySet<string>;
  readonly modified: ReadonlySet<string>;
  readonly removed: ReadonlySet<string>;
}

/**
 * Computes which fields a write adds, modifies and removes.
 * Upstream: structured-merge-diff typed/compare.go.
 */
export function compareValues(before: unknown, after: unknown, schema: MergeSchema): Comparison {
  const comparison = {
    added: new Set<string>(),
    modified: new Set<string>(),
    removed: new Set<string>(),
  };
  compare(before, after, schema, '', (kind, path) => path !== '' && comparison[kind].add(path));
  return comparison;
}

type Report = (kind: keyof Comparison, path: string) => void;

function compare(
  before: unknown,
  after: unknown,
  schema: MergeSchema,
  path: string,
  report: Report,
) {
  const oldChildren = splitValue(before, schema);
  const newChildren = splitValue(after, schema);
  const isAtomic = (before !== undefined && !oldChildren) || (after !== undefined && !newChildren);
  if (!isAtomic && (oldChildren?.size || newChildren?.size))
    compareChildren(oldChildren, newChildren, path, report);
  else if (before !== undefined && after !== undefined && !deepEqual(before, after))
    report('modified', path);
  if (before === undefined) report('added', path);
  else if (after === undefined) report('removed', path);
}

function compareChildren(
  oldChildren: Children | undefined,
  newChildren: Children | undefined,
  path: string,
  report: Report,
) {
  for (const element of new Set([...(oldChildren?.keys() ?? []), ...(newChildren?.keys() ?? [])])) {
    const before = oldChildren?.get(element);
    const after = newChildren?.get(element);
    const schema = findCommonSchema(before, after);
    compare(before?.value, after?.value, schema, extendPath(path, element), report);
  }
}

function findCommonSchema(before: Child | undefined, after: Child | undefined): MergeSchema {
  if (before?.isRepeated || after?.isRepeated) return atomicSchema;
  return (after ?? before)?.schema ?? atomicSchema;
}
