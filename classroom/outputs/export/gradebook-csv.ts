import { getExtensionDays } from '../../inputs/assignment/late-policy.ts';
import { extensionColumn } from '../../inputs/assignment/vocabulary.ts';
import { formatCsv } from '../../inputs/tables/format-csv.ts';
import type { Gradebook } from '../../points/gradebook/gradebook.ts';
import { createExportResult, type ExportResult } from './export-result.ts';
import { getGradeNotes, type LineNotes } from './notes.ts';
import { getExportedPoints, getOutcome, listUngraded } from './outcome.ts';

/**
 * Exports the gradebook as CSV with one row per student: identity, submission time, lateness,
 * total, each exercise's points and status, notes and extension. Ungraded points are left empty.
 */
export function exportGradebookCsv(
  { rules, rows, of }: Gradebook,
  zeros?: boolean,
  lineNotes?: LineNotes,
): ExportResult {
  const leadingColumns = ['id', 'name', 'email', 'group', 'submitted', 'hours late', 'percent off'];
  const exerciseColumns = rules.exercises.flatMap(({ id }) => [`${id} points`, `${id} status`]);
  const lastColumns = ['lateness', 'reasons', 'comment', 'comments on lines', extensionColumn];
  const lines = rows.map((row) => {
    const { learner, lateMs, percentOff, cells } = row;
    const outcome = getOutcome(row, zeros);
    const notes = getGradeNotes(row, lineNotes);
    return [
      learner.id,
      learner.name,
      learner.email,
      learner.group,
      learner.submittedMs === null ? '' : new Date(learner.submittedMs).toISOString(),
      roundHoursLate(lateMs / 3_600_000),
      percentOff,
      typeof outcome === 'number' ? outcome : '',
      of,
      ...cells.flatMap((cell) => [
        getExportedPoints(row, cell, zeros) ?? '',
        outcome === 'excused' ? outcome : cell.status,
      ]),
      ...[notes.lateness, notes.reasons, notes.comment, notes.lines].map((sentences) =>
        sentences.join('\n'),
      ),
      getExtensionDays(learner.extension, rules),
    ];
  });
  const header = [...leadingColumns, 'total', 'of', ...exerciseColumns, ...lastColumns];
  return createExportResult(formatCsv([header, ...lines]), listUngraded(rows, zeros));
}

/** Rounds to two decimals, but never down to a whole hour: 0 or 24 would contradict the penalty. */
function roundHoursLate(hours: number): number {
  const round = hours % 1 < 0.01 ? Math.ceil : Math.round;
  return round(hours * 100) / 100;
}
