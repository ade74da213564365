import { findChanges, readPath, type Tree } from '../changes.ts';
import type { Outcome, Sequence } from './sequence.ts';

/** The first write of a sequence after which two servers differ. */
export interface Mismatch {
  readonly index: number;
  /** What differs first, without the details, so that similar mismatches share it. */
  readonly summary: string;
  /** Every difference after that write. */
  readonly details: readonly string[];
}

/** Compares the outcomes of a sequence, and returns undefined if they agree. */
export function findMismatch(
  { writes }: Sequence,
  real: readonly Outcome[],
  ours: readonly Outcome[],
): Mismatch | undefined {
  for (const [index, { verb, subresource }] of writes.entries()) {
    const difference = compareOutcomes(real[index]!, ours[index]!);
    if (!difference) continue;
    const endpoint = subresource ? `${verb} /${subresource}` : verb;
    return { index, summary: `${endpoint}: ${difference.summary}`, details: difference.details };
  }
  return undefined;
}

function compareOutcomes(real: Outcome, ours: Outcome): Omit<Mismatch, 'index'> | undefined {
  const details = [`real: ${formatStatus(real)}`, `ours: ${formatStatus(ours)}`];
  if (real.code !== ours.code) return { summary: `${ours.code} instead of ${real.code}`, details };
  if (real.reason !== ours.reason) return { summary: 'reason', details };
  // Other messages belong to validation, which the subjects cover.
  if (real.code === 409 && real.message !== ours.message) return { summary: 'message', details };
  return (
    compareObjects('stored', real.stored, ours.stored) ??
    compareObjects('response', real.response, ours.response)
  );
}

function formatStatus({ code, reason = '', message = '' }: Outcome): string {
  return `${code} ${reason} ${message}`.trim();
}

function compareObjects(
  label: string,
  real: Tree | undefined,
  ours: Tree | undefined,
): Omit<Mismatch, 'index'> | undefined {
  const expected = toComparable(real);
  const actual = toComparable(ours);
  const paths = Object.keys(findChanges(expected, actual));
  if (paths.length === 0) return undefined;
  const show = (tree: unknown, path: string) => JSON.stringify(readPath(tree, path)) ?? 'absent';
  const [aspect, ...steps] = paths[0]!.replace(/^\d_/, '').split(/[.[]/);
  const field = aspect === 'object' ? steps.slice(0, 2).join('.').replace(/["\]]/g, '') : aspect;
  return {
    summary: `${label} ${field || 'object'}`,
    details: paths.map(
      (path) =>
        `${label} ${path.replace(/^\d_/, '')}: real ${show(expected, path)}, ours ${show(actual, path)}`,
    ),
  };
}

/** Splits an object into aspects, numbered so that a cause sorts before its effects. */
function toComparable(object: Tree | undefined): Tree | undefined {
  if (!object) return undefined;
  const { managedFields, generation, resourceVersion, ...metadata } = (object.metadata ??
    {}) as Tree;
  const entries = (managedFields ?? []) as Tree[];
  const identify = ({ manager, operation, apiVersion, subresource }: Tree) =>
    [manager, operation, apiVersion, subresource].filter(Boolean).join(' ');
  return {
    '1_object': { ...object, metadata },
    '2_owners': Object.fromEntries(entries.map((each) => [identify(each), each.fieldsV1])),
    '3_generation': generation,
    '4_resourceVersion': resourceVersion,
    '5_times': Object.fromEntries(entries.map((each) => [identify(each), each.time])),
    '6_order': entries.map((each) => `${identify(each)} ${each.fieldsType}`).join(', '),
  };
}
