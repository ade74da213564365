import { getAwaitedStep, listFailures, type ResultRecord } from '../../grader/index.ts';
import type { ExerciseText } from '../ports/ports.ts';

type Hints = Pick<ExerciseText, 'hints'> | null;

/** The hints on screen: the first `revealed` levels for one test group. */
export interface OpenHints {
  readonly group: string;
  readonly revealed: number;
}

/** Returns a group's hints, from the first level to the last. */
export function getGroupHints(text: Hints, group: string): readonly string[] {
  return text?.hints.find((hints) => hints.group === group)?.levels ?? [];
}

/**
 * Among the groups with hints, picks the leading failure's, then the next to implement, then the
 * first.
 */
export function suggestHintGroup(text: Hints, record: ResultRecord | null): string | undefined {
  const tests = (record?.tests ?? []).filter(({ group }) => getGroupHints(text, group).length > 0);
  const candidate = listFailures(tests)[0] ?? tests.find(getAwaitedStep);
  return candidate?.group ?? text?.hints[0]?.group;
}

/**
 * Handles a request for a hint. If none are open, it shows those that were revealed earlier
 * (`saved`), or else the first. Otherwise, it reveals one more.
 */
export function requestHint(text: Hints, saved: OpenHints, open: OpenHints | null): OpenHints {
  const { group } = saved;
  const requested = open ? open.revealed + 1 : Math.max(1, saved.revealed);
  return { group, revealed: Math.min(requested, getGroupHints(text, group).length) };
}
