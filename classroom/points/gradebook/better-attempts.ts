import { quoteShellArg } from '../../../platform/index.ts';
import { type AttemptScore, type GradebookCell, isDecided } from './cell.ts';
import type { GradebookRow } from './gradebook.ts';
import { sumPoints } from './points.ts';

/** Returns a student's total if the teacher chose this attempt, or null if that would have no grade. */
export function scoreAttempt({ cells }: GradebookRow, attempt: number): AttemptScore | null {
  const scores = cells.map((cell) => findScore(cell, attempt));
  if (!scores.every((score) => score !== undefined)) return null;
  return {
    attempt,
    points: sumPoints(scores.map(({ points }) => points)),
    pointsIfOnTime: sumPoints(scores.map(({ pointsIfOnTime }) => pointsIfOnTime)),
  };
}

/**
 * Says which of a student's earlier attempts would earn more, and how to make that count. Returns
 * null if none would, or if the teacher has already chosen one.
 */
export function describeBetterAttempt(row: GradebookRow): string | null {
  const cells = row.cells.filter((cell) => cell.betterAttempt && isDecided(cell));
  if (cells.length === 0 || row.excused) return null;
  const student = quoteShellArg(row.learner.id);
  const gains = cells.map(({ betterAttempt, points }) => betterAttempt!.points - points);
  const bestTotal = sumPoints([row.total, ...gains]);
  const { attemptScores = [], betterAttempt: first } = cells[0]!;
  const whole = attemptScores
    .filter(({ attempt }) => attempt >= first!.attempt)
    .map(({ attempt }) => scoreAttempt(row, attempt))
    .find((score) => score && score.points >= bestTotal);
  if (whole)
    return `Attempt ${whole.attempt} would earn ${whole.points} points instead of ${row.total}. To count it:\n\`class attempt ${student} ${whole.attempt} --out FOLDER\``;
  // A chosen attempt counts for every exercise, which here would cost points in another one.
  return cells
    .map(({ exercise, points, betterAttempt }) => {
      const better = betterAttempt!;
      return `In ${exercise}, attempt ${better.attempt} would earn ${better.points} points instead of ${points}. To award them:\n\`class override ${student} ${exercise} ${better.points} --no-late-penalty --reason "attempt ${better.attempt}" --out FOLDER\``;
    })
    .join('\n');
}

function findScore(cell: GradebookCell, attempt: number): AttemptScore | undefined {
  if (!isDecided(cell)) return undefined;
  if (cell.attemptScores) return cell.attemptScores.find((score) => score.attempt === attempt);
  return { attempt, points: cell.points, pointsIfOnTime: cell.override?.points ?? cell.earned };
}
