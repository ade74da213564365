import type { Gradebook } from '../gradebook/gradebook.ts';
import { type Exported, exportedWithout } from './exported.ts';
import type { LineNotes } from './notes.ts';
import { outcomeOf, pointsOf } from './outcome.ts';

/**
 * The gradebook for programs, `course/gradebook/v1`. What has no grade has null for its points, so that no program takes it for a 0.
 * Texts are as the learners wrote them: JSON escapes what must be.
 */
export function gradebookJson(
  { rules, rows, of }: Gradebook,
  zeros?: boolean,
  lineNotes?: LineNotes,
): Exported {
  const learners = rows.map((row) => {
    const { learner, lateMs, percentOff, cells, excused } = row;
    const outcome = outcomeOf(row, zeros);
    return {
      id: learner.id,
      name: learner.name,
      email: learner.email,
      group: learner.group,
      submitted: learner.submittedMs === null ? null : new Date(learner.submittedMs).toISOString(),
      problem: learner.problem,
      lateMs,
      percentOff,
      total: typeof outcome === 'number' ? outcome : null,
      excused,
      exercises: cells.map((cell) => {
        const { exercise, status, of, earned, override, aside, groups } = cell;
        const points = pointsOf(row, cell, zeros);
        const late = { lateMs: cell.lateMs, percentOff: cell.percentOff };
        return {
          exercise,
          status,
          points,
          of,
          earned: points && earned,
          override,
          aside,
          groups,
          ...late,
        };
      }),
      comment: row.comment ?? '',
      lineComments: lineNotes?.get(learner.id) ?? [],
    };
  });
  const { title, exercises } = rules;
  const ungraded = rows.filter((row) => outcomeOf(row, zeros) === 'ungraded');
  const data = { format: 'course/gradebook/v1', title, of, exercises, learners };
  // It says of each exercise how it stands, so for a program that reads it nothing is missing.
  return { ...exportedWithout(`${JSON.stringify(data, null, 2)}\n`, ungraded), complete: true };
}
