import { findBlockingTests } from '../../verdict/rules/group-points.ts';
import { isFailure } from '../../verdict/rules/judge-tests.ts';
import { listHeldSteps } from '../gradebook/counted.ts';
import type { FeedbackPart } from './feedback.ts';
import { words } from './wording.ts';

/** Why tests that pass give no points. */
export function tellCount({ cell, exercise, record }: FeedbackPart): string[] {
  if (!record || cell.override) return [];
  if (!cell.count)
    return findBlockingTests(record.groups ? record.tests : [])
      .filter((test) => isFailure(test) && !cell.groups.some(({ group }) => group === test.group))
      .map(({ group }) => words.blockedGroup(group));
  const held = listHeldSteps(cell, exercise, record);
  if (held.length === 0) return [];
  return [words.count[cell.count], ...(cell.count === 'steps' ? held.map(words.heldStep) : [])];
}
