import { getMessages, t } from '../../text/messages.ts';
import type { Workspace } from '../workspace.ts';
import type { Score } from './log.ts';
import { type ExerciseRef, getCurrentId, listVersions } from './versions.ts';

/** A version as a learner sees it in a list. */
export interface FormattedVersion {
  readonly id: string;
  readonly time: string;
  readonly score: string;
  readonly passed: boolean;
  readonly isCurrent: boolean;
}

/** Lists an exercise's versions by when they were written, newest first. */
export function formatVersions(workspace: Workspace, exercise: ExerciseRef): FormattedVersion[] {
  const currentId = getCurrentId(workspace, exercise);
  const dates = new Intl.DateTimeFormat(getMessages()?.language ?? 'en-GB', {
    dateStyle: 'medium',
    timeStyle: 'short',
  });
  return listVersions(workspace, exercise)
    .sort((a, b) => b.createdAt - a.createdAt)
    .map(({ id, createdAt, score }) => ({
      id: shortenId(id),
      time: dates.format(createdAt),
      score: formatScore(score),
      passed: score?.passed ?? false,
      isCurrent: id === currentId,
    }));
}

export function shortenId(id: string): string {
  return id.slice(0, 7);
}

export function formatScore(score: Score | undefined): string {
  if (!score) return t('score::not graded');
  const { passed, points, maxPoints } = score;
  if (points === undefined || maxPoints === undefined)
    return passed ? t('score::passed') : t('score::failed');
  return t('score::{points} of {maxPoints}', { points, maxPoints });
}

/** Orders scores: a pass is better than any number of points, and no score is the same as none. */
export function rankScore(score: Score | undefined): number {
  return score?.passed ? Number.POSITIVE_INFINITY : (score?.points ?? 0);
}
