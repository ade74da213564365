import { findMismatch, type Mismatch } from './compare.ts';
import type { Outcome, Sequence, Write } from './sequence.ts';

const maxDetails = 6;
const maxSeeds = 12;

/** A generated sequence on which the servers disagree. */
export interface Failure {
  readonly seed: number;
  readonly sequence: Sequence;
  readonly mismatch: Mismatch;
}

/** Groups failures by their first difference, with the largest group and earliest failure first. */
export function groupFailures(failures: readonly Failure[]): Failure[][] {
  const sorted = failures.toSorted((a, b) => a.mismatch.index - b.mismatch.index);
  const groups = Map.groupBy(sorted, ({ mismatch }) => mismatch.summary);
  return [...groups.values()].sort((a, b) => b.length - a.length);
}

export function formatGroup(group: readonly Failure[]): string {
  const seeds = group.slice(0, maxSeeds).map(({ seed }) => seed);
  return `${group.length} × ${group[0]!.mismatch.summary} (seeds ${seeds.join(',')})`;
}

/** Shows the writes up to the mismatch, and then what differs. */
export function formatMismatch({ kind, writes }: Sequence, { index, details }: Mismatch): string {
  const steps = writes.slice(0, index + 1).map((write, i) => `${i + 1}. ${formatWrite(write)}`);
  const differences = details.slice(0, maxDetails).map((line) => `→ ${line}`);
  return [kind, ...steps, ...differences].map((line) => `  ${line}`).join('\n');
}

function formatWrite({ verb, manager, body, ...options }: Write): string {
  const flags = Object.entries(options).map(([name, value]) => (value === true ? name : value));
  return [verb, 'by', manager, ...flags, JSON.stringify(body)].join(' ');
}

/** Compares the outcomes of a sequence, and returns an empty string if they agree. */
export function describeMismatch(
  sequence: Sequence,
  real: readonly Outcome[],
  ours: readonly Outcome[],
): string {
  const mismatch = findMismatch(sequence, real, ours);
  return mismatch ? formatMismatch(sequence, mismatch) : '';
}
