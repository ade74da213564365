import { words as reportWords } from '../../report/wording.ts';
import { type Cell, type CellStatus, type GroupOverride, takesPenalty } from '../gradebook/cell.ts';
import type { HeldStep } from '../gradebook/counted.ts';
import { scalePoints } from '../gradebook/points.ts';

/** Every sentence of a class's pages and feedback files. */
export const words = {
  status: {
    passed: 'passed',
    failed: 'not passed',
    'timed-out': 'ran out of time',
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
  late: (hours: number, percentOff: number) =>
    `Handed in ${tellTime(hours)}late: ${percentOff} % of the points are taken off.`,
  lateExercise: (hours: number, percentOff: number) =>
    `This was handed in ${tellTime(hours)}late: ${percentOff} % of its points are taken off.`,
  total: (points: number, of: number) => `${points} of ${of} points`,
  totalSoFar: (points: number, of: number, undecided: number) =>
    `${points} of ${of} points so far. Another ${undecided} points are not decided yet.`,
  excused: 'You are excused and get no grade for this.',
  excusedShort: 'excused',
  isExcused: (reason: string) => `Is excused and gets no grade${reason ? `: ${reason}` : '.'}`,
  isChosen: (attempt: number, reason: string) =>
    `Attempt ${attempt} was chosen by hand${reason ? `: ${reason}` : '.'}`,
  lostComment: (text: string) => `The line of your comment is no longer there: ${text}`,
  unreadable:
    'The course could not read what you handed in. This does not lower your grade. Your teacher sees the problem and will look at it.',
  attempt: (attempt: number) => `Your attempt ${attempt} counts.`,
  comments: 'Comments of your teacher',
  overallComment: 'Your teacher’s comment on your work',
  override: (points: number | null, reason: string) =>
    `Set by hand to ${points}${reason ? `: ${reason}` : '.'}`,
  penaltyTaken: (percentOff: number, points: number) =>
    `The late penalty of ${percentOff} % is taken off the points that were set by hand, so ${points} count.`,
  penaltyWaived:
    'This was handed in late, but nothing is taken off the points that were set by hand.',
  held: 'Your teacher must first decide which work counts. This does not lower your grade.',
  group: ({ group, points, reason }: GroupOverride, worth: number, of: number) =>
    `${group}: set by hand to ${scalePoints(points, of)} of ${scalePoints(worth, of)}${reason ? `: ${reason}` : '.'}`,
  count: {
    steps: 'A step gives points only when all its tests pass. One mistake can cost several steps.',
    exercises: 'An exercise gives points only when it is passed.',
  },
  blockedGroup: (group: string) => `"${group}" gives points only when its first test passes.`,
  heldStep: ({ number, title, tests, notPassed }: HeldStep) =>
    `Step ${number} (${title}): ${notPassed} of its ${tests} tests ${notPassed === 1 ? 'does' : 'do'} not pass.`,
  matchEntry:
    'Write the name of the entry into the column "entry" of the right learner. If none of them is right, move the entry out of the folder. Then run `class grade` again.',
  notGradable:
    'The course could not grade this exercise. This does not lower your grade. Your teacher sees the problem and will look at it.',
  notSubmitted: 'Nothing was handed in for this exercise.',
  waiting: 'This has not been graded yet.',
  leftOut: 'These files that you handed in were left out:',
} as const;

/** What lateness does to a cell's points by hand; nothing where it is in time, or has none. */
export function tellPenalty(cell: Cell): string[] {
  if (cell.override === null || cell.percentOff === 0) return [];
  return [
    takesPenalty(cell) ? words.penaltyTaken(cell.percentOff, cell.points) : words.penaltyWaived,
  ];
}

/** `3.5 hours `; nothing where only the school's system knows how late. */
function tellTime(hours: number): string {
  if (hours === 0) return '';
  return hours < 48 ? `${hours.toFixed(1)} hours ` : `${(hours / 24).toFixed(1)} days `;
}

/** How a cell is told: a sign and a few words. `onlyWaits`: nothing that is written is wrong, but not all is written. */
export function tellCell(status: CellStatus, onlyWaits: boolean): { sign: string; text: string } {
  if (onlyWaits) return { sign: reportWords.sign.waiting, text: reportWords.notYet };
  return { sign: words.sign[status], text: words.status[status] };
}
