import { listFields } from './changes.ts';
import type { Case, Subject } from './subject.ts';

/** All cases of a subject by their names: the manifest as it is, one change of a field at a time, and those that are written out. */
export function makeCases(subject: Subject): Map<string, Case> {
  const { apiVersion: _, kind: __, ...manifest } = subject.manifest;
  const { status, cases } = subject;
  const vary = (verb: string, root: object, choose: (value: unknown) => unknown[]) =>
    listFields(root)
      .filter(([path]) => isVaried(subject, path))
      .flatMap(([path, value]) => choose(value).map((next) => makeCase(verb, path, next)));
  return new Map<string, Case>([
    ['create', { create: {} }],
    ...vary('create', manifest, listWrongValues),
    ...(subject.manifest.metadata.name ? [['update', { update: {} }] as const] : []),
    ...(subject.manifest.metadata.name ? vary('update', manifest, listOtherValues) : []),
    ...(status ? [['status', { status: {} }] as const] : []),
    ...(status ? vary('status', { status }, listWrongValues) : []),
    ...Object.entries(cases),
  ]);
}

function makeCase(verb: string, path: string, next: unknown): [string, Case] {
  const name = `${verb} ${path}${next === null ? ' left out' : `=${JSON.stringify(next)}`}`;
  return [name, { [verb]: { [path]: next } }];
}

/** The rules of metadata are the same for all kinds, but for the name. So a subject has to ask for the rest. */
function isVaried({ vary, skip }: Subject, path: string): boolean {
  const isBelow = (top: string) => `${path}.`.startsWith(`${top}.`) || path.startsWith(`${top}[`);
  if (skip.some(isBelow)) return false;
  return vary ? vary.some(isBelow) : path === 'metadata.name' || !isBelow('metadata');
}

/** Left out, of a wrong type, and what is often wrong for its type. */
function listWrongValues(value: unknown): unknown[] {
  if (typeof value === 'string') return [null, true, '', 'Wrong Word!', 'other', '$repeat(a,254)'];
  if (typeof value === 'number') return [null, 'word', -1, 0, 2 ** 31 - 1];
  if (typeof value === 'boolean') return [null, 'word', !value];
  return [null, 'word', Array.isArray(value) ? [] : {}];
}

function listOtherValues(value: unknown): unknown[] {
  if (typeof value === 'string')
    return [null, /^\d/.test(value) ? value.replace(/\d+/, (n) => `${+n + 1}`) : 'other'];
  if (typeof value === 'number') return [null, value + 1];
  return typeof value === 'boolean' ? [null, !value] : [null];
}
