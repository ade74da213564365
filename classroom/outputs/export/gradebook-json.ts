import { getExtensionDays } from '../../inputs/assignment/late-policy.ts';
import { listAllGroups } from '../../points/gradebook/cell.ts';
import type { Gradebook } from '../../points/gradebook/gradebook.ts';
import type { ReportedGoals } from '../../points/gradebook/reported-goals.ts';
import { createExportResult, type ExportResult } from './export-result.ts';
import type { LineNotes } from './notes.ts';
import { getExportedPoints, getOutcome, listUngraded } from './outcome.ts';

/**
 * Exports the gradebook in the `course/gradebook/v1` format. Ungraded points are null, so that they
 * can't be mistaken for 0. Student text is left as is, because JSON does its own escaping.
 */
export function exportGradebookJson(
  { rules, rows, of }: Gradebook,
  zeros?: boolean,
  lineNotes?: LineNotes,
  goals?: ReportedGoals,
): ExportResult {
  const learners = rows.map((row) => {
    const { learner, lateMs, percentOff, cells, excused } = row;
    const outcome = getOutcome(row, zeros);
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
        const { exercise, status, of, earned, override, aside } = cell;
        const points = getExportedPoints(row, cell, zeros);
        const late = { lateMs: cell.lateMs, percentOff: cell.percentOff };
        return {
          exercise,
          status,
          points,
          of,
          earned: points && earned,
          override,
          aside,
          groups: listAllGroups(cell),
          ...late,
        };
      }),
      comment: row.comment ?? '',
      lineComments: lineNotes?.get(learner.id) ?? [],
      ...(goals && { selfReportedGoals: Object.fromEntries(goals.get(learner.id)!) }),
      extensionDays: getExtensionDays(learner.extension, rules),
    };
  });
  const { title, exercises } = rules;
  const ungraded = listUngraded(rows, zeros);
  const data = { format: 'course/gradebook/v1', title, of, exercises, learners };
  // The export is always complete, because it includes the status of every exercise.
  return { ...createExportResult(`${JSON.stringify(data, null, 2)}\n`, ungraded), complete: true };
}
