import type { Gradebook } from '../gradebook/gradebook.ts';
import { csv } from './csv.ts';
import { type Exported, exportedWithout } from './exported.ts';
import { type LineNotes, notesOf } from './notes.ts';
import { outcomeOf, pointsOf } from './outcome.ts';

/** The gradebook, a line a learner: who, when, how late, the total, each exercise's points and status, and what explains them. What has no grade is empty. */
export function gradebookCsv(
  { rules, rows, of }: Gradebook,
  zeros?: boolean,
  lineNotes?: LineNotes,
): Exported {
  const who = ['id', 'name', 'email', 'group', 'submitted', 'hours late', 'percent off'];
  const columns = rules.exercises.flatMap(({ id }) => [`${id} points`, `${id} status`]);
  const told = ['lateness', 'reasons', 'comment', 'comments on lines'];
  const lines = rows.map((row) => {
    const { learner, lateMs, percentOff, cells } = row;
    const outcome = outcomeOf(row, zeros);
    const notes = notesOf(row, lineNotes);
    return [
      learner.id,
      learner.name,
      learner.email,
      learner.group,
      learner.submittedMs === null ? '' : new Date(learner.submittedMs).toISOString(),
      Math.round((lateMs / 3_600_000) * 100) / 100,
      percentOff,
      typeof outcome === 'number' ? outcome : '',
      of,
      ...cells.flatMap((cell) => [
        pointsOf(row, cell, zeros) ?? '',
        outcome === 'excused' ? outcome : cell.status,
      ]),
      ...[notes.lateness, notes.reasons, notes.comment, notes.lines].map((one) => one.join('\n')),
    ];
  });
  const ungraded = rows.filter((row) => outcomeOf(row, zeros) === 'ungraded');
  return exportedWithout(csv([[...who, 'total', 'of', ...columns, ...told], ...lines]), ungraded);
}
