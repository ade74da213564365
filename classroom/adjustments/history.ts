import { tellMoment } from '../assignment/tell-moment.ts';
import type { GradingRules } from '../gradebook/grading-rules.ts';
import { scalePoints } from '../gradebook/points.ts';
import type { OpenedClass } from '../opened-class.ts';
import type { Decision, ExtensionByHand, Override } from '../store/by-hand.ts';

/** A change of a grade by hand, in words for the teacher. */
export interface HistoryEntry {
  readonly learner: string;
  /** Null where it concerns the learner as a whole. */
  readonly exercise: string | null;
  /** As `4 Dec 2026, 14:05 CET`, in the class's time zone. */
  readonly when: string;
  readonly author: string;
  readonly text: string;
}

/** The page keeps a reason while it is typed: what follows within this time, and changes only the reason, is the same change. */
const typingMs = 60_000;

type Change = Override | Decision | ExtensionByHand;

/** Who changed which grade by hand, and when; oldest first. With `learner`, an id, only theirs. */
export async function readHistory(course: OpenedClass, learner?: string): Promise<HistoryEntry[]> {
  const { byHand } = course.store.book;
  const changes = [
    ...(await byHand.overrides()),
    ...(await byHand.decisions()),
    ...(await byHand.extensions()),
  ]
    .filter((change) => learner === undefined || change.learner === learner)
    .map((change) => scaleChange(change, course.rules()))
    .sort((one, other) => one.atMs - other.atMs);
  const before = new Map<string, Change>();
  return changes
    .filter((change, index) => !isContinued(change, changes[index + 1]))
    .map((change) => {
      const was = before.get(nameTarget(change));
      before.set(nameTarget(change), change);
      const what =
        'exercise' in change ? tellOverride(change, was as Override) : tellDecision(change);
      return {
        learner: change.learner,
        exercise: 'exercise' in change ? change.exercise : null,
        when: tellMoment(change.atMs, course.rules()),
        author: change.author ?? 'name not recorded',
        text: change.reason ? `${what}: ${change.reason}` : what,
      };
    });
}

/** Points for a group are told as the pages show them. */
function scaleChange(change: Change, { exercises }: GradingRules): Change {
  if (!('exercise' in change) || !change.group || change.points === null) return change;
  const column = exercises.find(({ id }) => id === change.exercise);
  return column ? { ...change, points: scalePoints(change.points, column.points) } : change;
}

function nameTarget(change: Change): string {
  const part =
    'exercise' in change ? [change.exercise, change.group] : ['about' in change && change.about];
  return JSON.stringify([change.learner, ...part]);
}

function isContinued(change: Change, next: Change | undefined): boolean {
  const rest = (one: Change) => JSON.stringify({ ...one, reason: '', atMs: 0 });
  if (!next || next.atMs - change.atMs > typingMs) return false;
  return rest(change) === rest(next);
}

function tellOverride({ group, points, beforeLateness }: Override, was?: Override): string {
  const what = group ? `the points for "${group}"` : 'the points';
  const from = was?.points ?? null;
  if (points === null) return `removed the override of ${what}${from === null ? '' : ` (${from})`}`;
  const final = group || beforeLateness ? '' : ', with no late penalty';
  return `set ${what} ${from === null || from === points ? '' : `from ${from} `}to ${points}${final}`;
}

function tellDecision(change: Decision | ExtensionByHand): string {
  if ('extension' in change) {
    if (change.extension === null) return 'removed the extension';
    return `granted an extension ${'untilMs' in change.extension ? 'until' : 'of'} ${change.text}`;
  }
  const { about, value } = change;
  if (about === 'excused') return value ? 'excused the student' : 'restored the grade';
  return value === null
    ? "went back to the assignment's rule for attempts"
    : `chose attempt ${value}`;
}
