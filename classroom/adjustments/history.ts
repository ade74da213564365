import { formatDateTime } from '../assignment/format-date-time.ts';
import type { GradingRules } from '../gradebook/grading-rules.ts';
import { scalePoints } from '../gradebook/points.ts';
import type { OpenedClass } from '../opened-class.ts';
import type {
  Addition,
  Decision,
  ManualExtension,
  Override,
  TimeCorrection,
} from '../store/adjustments.ts';

/** A manual grade change, formatted for the teacher. */
export interface HistoryEntry {
  readonly learner: string;
  /** Null if the change applies to the whole assignment. */
  readonly exercise: string | null;
  /** Formatted like `4 Dec 2026, 14:05 CET`, in the class's time zone. */
  readonly when: string;
  readonly author: string;
  readonly text: string;
}

/**
 * The marking page saves a reason while it's being typed. Edits within this window that only change
 * the reason count as one change.
 */
const typingWindowMs = 60_000;

type Change = Override | Decision | ManualExtension | Addition | TimeCorrection;

/**
 * Lists manual grade changes with their author and time, oldest first. Pass a student's id as
 * `learner` to list only theirs.
 */
export async function readHistory(course: OpenedClass, learner?: string): Promise<HistoryEntry[]> {
  const { adjustments } = course.store.data;
  const log = [
    ...(await adjustments.overrides()),
    ...(await adjustments.decisions()),
    ...(await adjustments.extensions()),
    ...(await adjustments.additions()),
    ...(await adjustments.timeCorrections()),
  ]
    .filter((change) => learner === undefined || change.learner === learner)
    .map((change) => scaleChange(change, course.rules()));
  const changes = sortByTime(log);
  const previousByTarget = new Map<string, Change>();
  return changes
    .filter((change, index) => !isSuperseded(change, changes[index + 1]))
    .map((change) => {
      const previous = previousByTarget.get(getTargetKey(change));
      previousByTarget.set(getTargetKey(change), change);
      const description =
        'exercise' in change
          ? describeOverride(change, previous as Override)
          : describeDecision(change, course.rules());
      return {
        learner: change.learner,
        exercise: 'exercise' in change ? change.exercise : null,
        when: formatDateTime(change.atMs, course.rules()),
        author: change.author ?? 'name not recorded',
        text: change.reason ? `${description}: ${change.reason}` : description,
      };
    });
}

/** Changes to the same thing keep their order in the log, which a merge may have decided. */
function sortByTime(log: readonly Change[]): Change[] {
  const latest = new Map<string, number>();
  const timed = log.map((change) => {
    const key = `${getTargetKey(change)} ${'work' in change} ${'upload' in change}`;
    latest.set(key, Math.max(change.atMs, latest.get(key) ?? 0));
    return { change, ms: latest.get(key)! };
  });
  return timed.sort((a, b) => a.ms - b.ms).map(({ change }) => change);
}

/** Converts the points of a test group to the assignment's scale, which is what the pages show. */
function scaleChange(change: Change, { exercises }: GradingRules): Change {
  if (!('exercise' in change) || !change.group || change.points === null) return change;
  const column = exercises.find(({ id }) => id === change.exercise);
  return column ? { ...change, points: scalePoints(change.points, column.points) } : change;
}

function getTargetKey(change: Change): string {
  const part =
    'exercise' in change ? [change.exercise, change.group] : ['about' in change && change.about];
  return JSON.stringify([change.learner, ...part]);
}

/** Returns whether `next` is just a later draft of the same change. */
function isSuperseded(change: Change, next: Change | undefined): boolean {
  const comparable = (entry: Change) => JSON.stringify({ ...entry, reason: '', atMs: 0 });
  if (!next || 'work' in change || next.atMs - change.atMs > typingWindowMs) return false;
  return comparable(change) === comparable(next);
}

function describeOverride(
  { group, points, beforeLateness }: Override,
  previous?: Override,
): string {
  const target = group ? `the points for "${group}"` : 'the points';
  const from = previous?.points ?? null;
  if (points === null)
    return `removed the override of ${target}${from === null ? '' : ` (${from})`}`;
  const penaltyNote = group || beforeLateness ? '' : ', with no late penalty';
  return `set ${target} ${from === null || from === points ? '' : `from ${from} `}to ${points}${penaltyNote}`;
}

function describeDecision(change: Exclude<Change, Override>, rules: GradingRules): string {
  if ('work' in change)
    return change.work
      ? `added ${JSON.stringify(change.work.name)}, submitted ${formatDateTime(change.work.submittedMs, rules)}`
      : 'took back the work that was added last';
  if ('upload' in change) {
    const name = JSON.stringify(change.upload.name);
    return change.submittedMs === null
      ? `took back the corrected time of ${name}`
      : `set the time of ${name} to ${formatDateTime(change.submittedMs, rules)}`;
  }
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
