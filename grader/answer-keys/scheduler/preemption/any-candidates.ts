import * as fc from 'fast-check';
import { casesOf } from '#cases';
import type { Candidate } from '#exercise/scheduler/preemption';
import { oneOf } from '#lifelike';
import { startedPod } from './objects.ts';

/** Gives each victim a name that is unique across all nodes. */
export function withUniqueVictimNames(input: Candidate): Candidate {
  const victims = input.victims.map((victim, i) => ({
    ...victim,
    metadata: { ...victim.metadata, name: `${input.nodeName}-web${i}` },
  }));
  return { ...input, victims };
}

const anyVictim = fc
  .record({
    priority: oneOf([10, 9, 100, -10, 0, 2_000_000_000]),
    minute: fc.integer({ min: 1, max: 4 }),
  })
  .map(({ priority, minute }) => startedPod('web', priority, minute));
const anyCandidate = fc.record({
  victims: fc
    .array(anyVictim, { minLength: 1, maxLength: 3 })
    .map((pods) => pods.sort((a, b) => importanceOf(b) - importanceOf(a))),
  violations: fc.nat(1),
});
export const anyCases = casesOf(
  fc
    .array(anyCandidate, { maxLength: 5 })
    .map((all): Candidate[] =>
      all.map((each, i) => withUniqueVictimNames({ nodeName: `n${i + 1}`, ...each })),
    ),
  100,
);

/**
 * Ranks a victim by priority, then by earlier start. `slice(14, 16)` is the minute of the
 * timestamp.
 */
function importanceOf({ spec, status }: Candidate['victims'][number]): number {
  return (spec?.priority ?? 0) * 10 - Number(status?.startTime?.slice(14, 16));
}

/**
 * Finds the expected candidate by keeping, rule by rule, only the best ones. The first that remains
 * wins.
 */
export function leastDisruptive(candidates: readonly Candidate[]): Candidate | undefined {
  const priorities = ({ victims }: Candidate) => victims.map(({ spec }) => spec?.priority ?? 0);
  const rules: ((each: Candidate) => number)[] = [
    ({ violations }) => violations,
    (each) => Math.max(...priorities(each)),
    (each) => priorities(each).reduce((sum, one) => sum + one + 2 ** 31, 0),
    ({ victims }) => -Number(victims[0]?.status?.startTime?.slice(14, 16)),
  ];
  let remaining = candidates;
  for (const rule of rules) {
    const best = Math.min(...remaining.map(rule));
    remaining = remaining.filter((each) => rule(each) === best);
  }
  return remaining[0];
}
