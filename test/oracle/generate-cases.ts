import { listFields } from './changes.ts';
import type { Case, Subject } from './subject.ts';

/**
 * Generates a subject's cases, keyed by name: the unchanged manifest, variations of one field at a
 * time, and the explicit cases.
 */
export function generateCases(subject: Subject): Map<string, Case> {
  const { apiVersion: _, kind: __, ...manifest } = subject.manifest;
  const { status, cases } = subject;
  const vary = (verb: string, root: object, choose: (value: unknown) => unknown[]) =>
    listFields(root)
      .filter(([path]) => isVaried(subject, path))
      .flatMap(([path, value]) =>
        choose(value).map((newValue) => createCase(verb, path, newValue)),
      );
  return new Map<string, Case>([
    ['create', { create: {} }],
    ...vary('create', manifest, listInvalidValues),
    ...(subject.manifest.metadata.name ? [['update', { update: {} }] as const] : []),
    ...(subject.manifest.metadata.name ? vary('update', manifest, listUpdatedValues) : []),
    ...(status ? [['status', { status: {} }] as const] : []),
    ...(status ? vary('status', { status }, listInvalidValues) : []),
    ...Object.entries(cases),
  ]);
}

/**
 * Creates a case that changes one field. Its name is a key in the recordings, so the format must
 * not change.
 */
function createCase(verb: string, path: string, newValue: unknown): [string, Case] {
  const name = `${verb} ${path}${newValue === null ? ' left out' : `=${JSON.stringify(newValue)}`}`;
  return [name, { [verb]: { [path]: newValue } }];
}

/**
 * Metadata other than the name is validated the same way for all kinds, so it's only varied if a
 * subject opts in.
 */
function isVaried({ vary, skip }: Subject, path: string): boolean {
  const isBelow = (top: string) => `${path}.`.startsWith(`${top}.`) || path.startsWith(`${top}[`);
  if (skip.some(isBelow)) return false;
  return vary ? vary.some(isBelow) : path === 'metadata.name' || !isBelow('metadata');
}

/**
 * Returns values to try for a field: omitted, the wrong type, and values that are often invalid for
 * its type.
 */
function listInvalidValues(value: unknown): unknown[] {
  if (typeof value === 'string') return [null, true, '', 'Wrong Word!', 'other', '$repeat(a,254)'];
  if (typeof value === 'number') return [null, 'word', -1, 0, 2 ** 31 - 1];
  if (typeof value === 'boolean') return [null, 'word', !value];
  return [null, 'word', Array.isArray(value) ? [] : {}];
}

function listUpdatedValues(value: unknown): unknown[] {
  if (typeof value === 'string')
    return [null, /^\d/.test(value) ? value.replace(/\d+/, (n) => `${+n + 1}`) : 'other'];
  if (typeof value === 'number') return [null, value + 1];
  return typeof value === 'boolean' ? [null, !value] : [null];
}
