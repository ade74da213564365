import { wording as reportWords, type TestResult } from '../../../grader/index.ts';
import { formatDuration } from '../../inputs/assignment/duration.ts';
import {
  type CellStatus,
  type GradebookCell,
  type GroupOverride,
  takesPenalty,
} from '../../points/gradebook/cell.ts';
import { scalePoints } from '../../points/gradebook/points.ts';
import type { WithheldStep } from '../../points/gradebook/rescore-record.ts';

/** The user-facing text of the class report and the feedback files. */
export const words = {
  status: {
    passed: 'passed',
    failed: 'not passed',
    'timed-out': 'timed out',
    error: 'could not be graded',
    'not-gradable': 'could not be graded',
    'not-submitted': 'not submitted',
    waiting: 'not graded yet',
  } satisfies Record<CellStatus, string>,
  sign: {
    passed: '✓',
    failed: '✗',
    'timed-out': '⧖',
    error: '!',
    'not-gradable': '!',
    'not-submitted': '–',
    waiting: '…',
  } satisfies Record<CellStatus, string>,
  late: (lateMs: number, percentOff: number) =>
    `Submitted ${describeDelay(lateMs)}: a ${percentOff}% penalty applies.`,
  lateExercise: (lateMs: number, percentOff: number) =>
    `This exercise was submitted ${describeDelay(lateMs)}: a ${percentOff}% penalty applies to it.`,
  total: (points: number, of: number) => `${points} of ${of} points`,
  totalSoFar: (points: number, of: number, undecided: number) =>
    `${points} of ${of} points so far. Another ${undecided} points are still pending.`,
  excused: "You're excused from this assignment and won't get a grade for it.",
  authors: (names: string, exercises: string): string =>
    `${exercises ? `The work on ${exercises}` : 'This work'} is by ${names}.`,
  excusedShort: 'excused',
  isChosen: (attempt: number, reason: string) =>
    `Attempt ${attempt} was chosen manually${reason ? `: ${reason}` : '.'}`,
  lostComment: (text: string) => `The line you commented on no longer exists: ${text}`,
  unreadable: "Your submission couldn't be read. Submit it again, or ask your teacher.",
  attempt: (attempt: number) => `Attempt ${attempt} counts toward your grade.`,
  comments: 'Your teacher’s comments',
  overallComment: 'Your teacher’s comment on your work',
  override: (points: number | null, reason: string) =>
    `Manually set to ${points}${reason ? `: ${reason}` : '.'}`,
  penaltyTaken: (percentOff: number, points: number) =>
    `The ${percentOff}% late penalty applies to the manually set points, which leaves ${points}.`,
  penaltyWaived: 'This was submitted late, but the penalty is waived for the manually set points.',
  held: "Your teacher needs to check something first. This doesn't lower your grade.",
  group: ({ group, points, reason }: GroupOverride, worth: number, of: number) =>
    `${group}: manually set to ${scalePoints(points, of)} of ${scalePoints(worth, of)}${reason ? `: ${reason}` : '.'}`,
  count: {
    steps: 'A step earns points only when all its tests pass. One mistake can cost several steps.',
    exercises: 'An exercise earns points only when it passes.',
  },
  blockedGroup: ({ group, name }: TestResult) =>
    `"${group}" earns no points until its first test passes: ${name}.`,
  roundedToZero: (group: string) =>
    `Too few tests in "${group}" pass to earn points, because a group's points are rounded down.`,
  heldStep: ({ number, title, tests, notPassed }: WithheldStep) =>
    `Step ${number} (${title}): ${notPassed} of its ${tests} tests ${notPassed === 1 ? "doesn't" : "don't"} pass.`,
  matchEntry:
    'Put the entry\'s name in the right student\'s "entry" column, or add `--answer NAME=STUDENT` or `NAME=TEAM`. If it belongs to none of them, move the entry out of the folder. Then run `class grade` again.',
  notGradable:
    "This exercise couldn't be graded. This doesn't lower your grade. Your teacher can see the problem and will look into it.",
  noGradableFile:
    'Your submission has no file that can be graded for this exercise. Submit it again, or ask your teacher.',
  notSubmitted: 'Nothing was submitted for this exercise.',
  waiting: "This hasn't been graded yet.",
  leftOut: 'These files in your submission were left out:',
} as const;

/**
 * Describes how lateness affects a cell's manual points. Returns an empty array if the work was on
 * time or has no manual points.
 */
export function describeManualPenalty(cell: GradebookCell): string[] {
  if (cell.override === null || cell.percentOff === 0) return [];
  return [
    takesPenalty(cell) ? words.penaltyTaken(cell.percentOff, cell.points) : words.penaltyWaived,
  ];
}

/** `lateMs` is 0 if the platform didn't say how late the work was. */
function describeDelay(lateMs: number): string {
  return lateMs > 0 ? `${formatDuration(lateMs)} late` : 'late';
}

/**
 * Returns the symbol and label for a cell's status. `isInProgress` means that the only failures
 * come from unimplemented code.
 */
export function describeCellStatus(
  status: CellStatus,
  isInProgress: boolean,
): { sign: string; text: string } {
  if (isInProgress) return { sign: reportWords.symbols.waiting, text: reportWords.inProgress };
  return { sign: words.sign[status], text: words.status[status] };
}
