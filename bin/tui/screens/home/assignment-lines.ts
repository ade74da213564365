import {
  dueText,
  isReadyToHandIn,
  leftText,
  listLeft,
  type Scores,
  scoreAssignment,
  words,
} from '../../../../learner/index.ts';
import { type Line, span } from '../../../../text/index.ts';
import { minutesLeft, type ScreenContext } from '../../session/world.ts';
import { rememberLast } from '../../text/remember-last.ts';

// Results are files, so they are read again only when the progress is another one.
const score = rememberLast(
  (
    { assignment }: ScreenContext['outline'],
    _: ScreenContext['progress'],
    verdictOf: ScreenContext['verdictOf'],
  ) => (assignment?.leads ? scoreAssignment(assignment, verdictOf) : null),
);

/** The points of the assignment that leads the way; null without one. */
export function scoresOf({ outline, progress, verdictOf }: ScreenContext): Scores | null {
  return score(outline, progress, verdictOf);
}

/** What the assignment is expected to take from now on. */
export function assignedMinutes({ outline: { assignment }, progress }: ScreenContext): number {
  return assignment ? minutesLeft(listLeft(assignment, progress), progress) : 0;
}

/** The assignment in the status line: its deadline and what is left, or why it is not used. */
export function assignmentLine({ outline, progress }: ScreenContext): Line {
  const { assignment, assignmentTrouble } = outline;
  if (!assignment) return assignmentTrouble ? [span(words.brokenInShort, 'note')] : [];
  if (isReadyToHandIn(outline, progress)) return [span(words.handIn, 'pass')];
  const due = dueText(assignment);
  const left = assignment.leads ? leftText(assignment, progress) : '';
  return [span(`${due && words.yours(due)}${left}`, assignment.leads ? 'note' : 'muted')];
}
