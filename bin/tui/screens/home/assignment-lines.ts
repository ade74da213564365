import {
  assignmentMessages,
  describeRemainingWork,
  formatDeadline,
  formatStepTitle,
  getAssignedPath,
  isDone,
  isReadyToHandIn,
  listUnfinished,
  minutesLeft,
  type Scores,
  scoreAssignment,
  stepAfter,
} from '../../../../learner/index.ts';
import { builtWords, findEnding, type ItemRef, memoizeLast } from '../../../../presenter/index.ts';
import { clickable, type Line, span } from '../../../../text/index.ts';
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
  const { assignment, assignmentError } = outline;
  if (!assignment)
    return assignmentError
      ? [span(t("Can't use your assignment. Run npx course list to see why."), 'note')]
      : [];
  if (isReadyToHandIn(outline, progress)) return [span(assignmentMessages.handIn, 'pass')];
  const due = formatDeadline(assignment);
  const remaining = assignment.isActive ? describeRemainingWork(assignment, progress) : '';
  return [
    span(
      joinSentences([due && t('Assignment {deadline}.', { deadline: due }), remaining]),
      assignment.isActive ? 'note' : 'muted',
    ),
  ];
}

/** Says that the assignment can be submitted, and what the key opens if anything is left. */
export function handInLine(title: string | null, key: string): Line {
  if (!title) return [span(assignmentMessages.handIn, 'pass')];
  const next = t('Next: {title} (press {key})', { title, key });
  return clickable([span(joinSentences([t('Ready for npx course hand-in.'), next]), 'pass')], {
    key,
  });
}

/** Renders the status of a finished item of an assignment that can be submitted, or else null. */
export function handInNotice({ kind, id }: ItemRef, context: ScreenContext): Line | null {
  const { outline, progress } = context;
  const item = getAssignedPath(outline).find((each) => each.kind === kind && each.id === id);
  if (!item || !isDone(item, progress) || !isReadyToHandIn(outline, progress)) return null;
  return handInLine(findTitleAfter(item, context), ']');
}

/** Names what `]` opens, unless that's a component's summary or lies beyond the assignment. */
function findTitleAfter(
  item: ItemRef,
  { outline, progress, completed }: ScreenContext,
): string | null {
  const step = stepAfter(outline, progress, item);
  if (step?.kind === 'checkpoint') return formatStepTitle(step);
  if (completed) {
    const ending = completed.component === null && findEnding(outline, progress);
    return ending ? builtWords.endingTitles[ending] : null;
  }
  return step && getAssignedPath(outline).some((each) => each === step)
    ? formatStepTitle(step)
    : null;
}
