import { formatLearnerName } from '../../../inputs/assignment/learner-name.ts';
import type { Gradebook, GradebookRow } from '../../../points/gradebook/gradebook.ts';
import { roundPoints } from '../../../points/gradebook/points.ts';
import type { ExportResult } from '../export-result.ts';
import type { Outcome } from '../outcome.ts';

/** Why a grade or feedback won't reach the platform, and what to do. `reason` has no final period. */
export interface Obstacle {
  readonly reason: string;
  readonly fix: string;
  /** True if the export still counts as complete. */
  readonly isExpected?: boolean;
}

export const duplicatedRows: Obstacle = {
  reason: 'Skipped because they appear in several rows',
  fix: 'Keep one row for each student.',
};

/** A grade that we skip, or that the platform would reject or ignore. */
export interface GradeProblem {
  readonly row: GradebookRow;
  /** On the table's scale. */
  readonly grade: Outcome;
  readonly obstacle: Obstacle;
  readonly detail?: string | undefined;
}

/** Lists each problem in an export's remarks, and marks the export as incomplete. */
export function withProblems(
  result: ExportResult,
  problems: readonly GradeProblem[],
): ExportResult {
  const remarks = [...Map.groupBy(problems, ({ obstacle }) => obstacle)].flatMap(
    ([{ reason, fix }, group]) => [...formatSection(reason, group.map(formatProblem)), fix],
  );
  return {
    ...result,
    remarks: [...result.remarks, ...remarks],
    complete: result.complete && problems.every(({ obstacle }) => obstacle.isExpected),
  };
}

/** Converts points out of `from` to points out of `to`. */
export function scaleOutcome(outcome: Outcome, from: number, to: number): Outcome {
  if (typeof outcome === 'string') return outcome;
  return roundPoints(from === 0 ? outcome : (outcome * to) / from);
}

export function listExcusedNames({ rows }: Gradebook): string[] {
  return rows.filter(({ excused }) => excused).map(({ learner }) => formatLearnerName(learner));
}

function formatProblem({ row, grade, detail }: GradeProblem): string {
  const verb = typeof grade === 'number' ? 'gets' : 'is';
  return `${formatLearnerName(row.learner)} ${verb} ${grade}${detail ? ` (${detail})` : ''}`;
}

/** Formats a list without truncating it, because the teacher has to follow up on every item. */
export function formatSection(heading: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [`${heading}:`, ...lines.map((line) => `  ${line}`)];
}
