import type { Pod } from 'course/kit';
import { expect } from 'vitest';
import { type InsufficientResource, podRequest } from '#exercise/scheduler/node-resources-fit';

/**
 * Returns a Pod's CPU request according to the learner's own `podRequest`. These tests are the
 * exercise's first step, so they must pass while that function handles only one container.
 */
export function cpuRequest(testPod: Pod): number {
  return podRequest(testPod).cpu ?? 0;
}

export function shortage(
  resource: string,
  requested: number,
  used: number,
  capacity: number,
): InsufficientResource {
  return { resource, reason: `Insufficient ${resource}`, requested, used, capacity };
}

/**
 * Sorts rows by resource, because the order of extended resources depends on the order in which the
 * containers list them.
 */
export function sortRows(rows: unknown): unknown {
  if (!Array.isArray(rows)) return rows;
  return rows.toSorted((a, b) => `${a?.resource}`.localeCompare(`${b?.resource}`));
}

export function tooManyPods(used: number, capacity: number): InsufficientResource {
  return { resource: 'pods', reason: 'Too many pods', requested: 1, used, capacity };
}

/** Checks the result of `insufficientResources`. A wrong row decides which rule is cited. */
export function expectRows(
  rows: InsufficientResource[],
  expected: InsufficientResource[],
  note: string,
): void {
  const cause = explainRows(rows, expected);
  expect(rows, cause ? `${cause}. ${note.replace(/^Rules? [^:]+: /, '')}` : note).toEqual(expected);
}

const amountRules = { requested: 4, used: 4, capacity: 5 } as const;

/** Explains a surplus `pods` row or a wrong amount. Returns '' for any other difference. */
function explainRows(rows: InsufficientResource[], expected: InsufficientResource[]): string {
  if (!Array.isArray(rows)) return '';
  const find = (list: InsufficientResource[], name: string) =>
    list.find((row) => row?.resource === name);
  if (find(rows, 'pods') && !find(expected, 'pods'))
    return 'Rule 2: The pods row fits, so leave it out';
  for (const wanted of expected) {
    const row = find(rows, wanted.resource);
    const fields = Object.keys(amountRules) as (keyof typeof amountRules)[];
    const field = row && fields.find((each) => row[each] !== wanted[each]);
    if (field)
      return `Rule ${wanted.resource === 'pods' ? 2 : amountRules[field]}: Reporting ${wanted.resource} is right, but its \`${field}\` isn't`;
  }
  return '';
}
