import { deepEqual } from 'course/kit';
import { extendPath } from './field-set.ts';
import { type Part, type Parts, splitValue } from './parts.ts';
import { type Place, whole } from './place.ts';

/** The fields in which two objects differ. Each stands in one of the sets. */
export interface Comparison {
  readonly added: ReadonlySet<string>;
  readonly modified: ReadonlySet<string>;
  readonly removed: ReadonlySet<string>;
}

/** Finds out what a write changes. Upstream: structured-merge-diff typed/compare.go. */
export function compareValues(before: unknown, after: unknown, place: Place): Comparison {
  const found = {
    added: new Set<string>(),
    modified: new Set<string>(),
    removed: new Set<string>(),
  };
  compare(before, after, place, '', (kind, path) => path !== '' && found[kind].add(path));
  return found;
}

type Report = (kind: keyof Comparison, path: string) => void;

function compare(before: unknown, after: unknown, place: Place, path: string, report: Report) {
  const [old, parts] = [splitValue(before, place), splitValue(after, place)];
  const isWhole = (before !== undefined && !old) || (after !== undefined && !parts);
  if (!isWhole && (old?.size || parts?.size)) compareParts(old, parts, path, report);
  else if (before !== undefined && after !== undefined && !deepEqual(before, after))
    report('modified', path);
  if (before === undefined) report('added', path);
  else if (after === undefined) report('removed', path);
}

function compareParts(
  old: Parts | undefined,
  parts: Parts | undefined,
  path: string,
  report: Report,
) {
  for (const element of new Set([...(old?.keys() ?? []), ...(parts?.keys() ?? [])])) {
    const [before, after] = [old?.get(element), parts?.get(element)];
    const place = findCommonPlace(before, after);
    compare(before?.value, after?.value, place, extendPath(path, element), report);
  }
}

function findCommonPlace(before: Part | undefined, after: Part | undefined): Place {
  if (before?.isRepeated || after?.isRepeated) return whole;
  return (after ?? before)?.place ?? whole;
}
