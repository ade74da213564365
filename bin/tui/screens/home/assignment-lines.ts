import {
  assignmentMessages,
  describeRemainingWork,
  formatDeadline,
  isReadyToHandIn,
  listUnfinished,
  minutesLeft,
  type Scores,
  scoreAssignment,
} from '../../../../learner/index.ts';
import { memoizeLast } from '../../../../presenter/index.ts';
import { type Line, span } from '../../../../text/index.ts';
import { joinSentences, t } from '../../../../text/messages.ts';
import type { ScreenContext } from '../../session/screen-context.ts';

// Results are read from files, so they're only reread when the progress changes.
const memoizedScores = memoizeLast(
  (
    { assignment }: ScreenContext['outline'],
    _: ScreenContext['progress'],
    verdictOf: ScreenContext['verdictOf'],
  ) => (assignment?.isActive ? scoreAssignment(assignment, verdictOf) : null),
);

/** Returns the scores of the assignment that sets the learner's path, or null if there is none. */
export function getAssignmentScores({
  outline,
  progress,
  verdictOf,
}: ScreenContext): Scores | null {
  return memoizedScores(outline, progress, verdictOf);
}

/** Estimates how many minutes the rest of the assignment takes. */
export function assignedMinutes({ outline: { assignment }, progress }: ScreenContext): number {
  return assignment ? minutesLeft(listUnfinished(assignment, progress), progress) : 0;
}

/**
 * Renders the assignment's deadline and remaining work for the status line, or why it can't be
 * used.
 */
export function assignmentLine({ outline, progress }: ScreenContext): Line {
  const { assignment, assignmentChoice, assignmentError } = outline;
  if (!assignment)
    return assignmentError
      ? [span(t("Can't use your assignment. Run npx course list to see why."), 'note')]
      : [];
  if (isReadyToHandIn(outline, progress))
    return [
      span(
        assignmentChoice
          ? joinSentences([t('Done: npx course hand-in.'), assignmentChoice])
          : assignmentMessages.handIn,
        'pass',
      ),
    ];
  const due = formatDeadline(assignment);
  const remaining = assignment.isActive ? describeRemainingWork(assignment, progress) : '';
  return [
    span(
      joinSentences([
        assignmentChoice ?? '',
        due && t('Assignment {deadline}.', { deadline: due }),
        remaining,
      ]),
      assignment.isActive ? 'note' : 'muted',
    ),
  ];
}
