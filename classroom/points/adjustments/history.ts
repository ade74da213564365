import { formatDateTime } from '../../inputs/assignment/format-date-time.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import type { Adjustment, AdjustmentTable } from '../../store/adjustments.ts';
import { addressChanges } from '../../store/current-changes.ts';
import { formatShownPoints, isFinal } from '../gradebook/overrides.ts';
import type { OpenedClass } from '../opened-class.ts';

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

type Change = Adjustment<Exclude<AdjustmentTable, `${string}comments` | 'marks'>>;

/**
 * Lists manual grade changes with their author and time, oldest first. Pass students' ids as
 * `learners` to list only theirs.
 */
export async function readHistory(
  course: OpenedClass,
  learners?: readonly string[],
): Promise<HistoryEntry[]> {
  const rules = course.rules();
  const log = await readChanges(course);
  const changes = sortByTime(log.filter(({ learner }) => learners?.includes(learner) ?? true));
  const previousByTarget = new Map<string, Change>();
  const drafts = new Set(
    [...Map.groupBy(changes, ({ learner }) => learner).values()].flatMap((own) =>
      own.filter((change, index) => isSuperseded(change, own[index + 1])),
    ),
  );
  return changes
    .filter((change) => !drafts.has(change))
    .map((change) => {
      const previous = previousByTarget.get(getTargetKey(change));
      previousByTarget.set(getTargetKey(change), change);
      const isShared = 'uploadId' in change && change.uploadId;
      const description =
        describeChange(change, previous, rules) + (isShared ? ', for the team' : '');
      return {
        learner: change.learner,
        exercise: 'exercise' in change ? change.exercise : null,
        when: formatDateTime(change.atMs, rules),
        author: change.author ?? 'name not recorded',
        text: change.reason ? `${description}: ${change.reason}` : description,
      };
    });
}

async function readChanges({ store: { data } }: OpenedClass): Promise<Change[]> {
  const authors = await data.facts.get('authors');
  return [
    ...addressChanges(await data.adjustments.listAll(['overrides']), authors),
    ...(await data.adjustments.listAll(['decisions'])),
    ...addressChanges(await data.adjustments.listAll(['extensions']), authors),
    ...(await data.adjustments.listAll(['additions', 'time_corrections'])),
  ];
}

/** Changes to the same thing keep their order in the log, which a merge may have decided. */
function sortByTime(log: readonly Change[]): Change[] {
  const latest = new Map<string, number>();
  const timed = log.map((change) => {
    const key = getTargetKey(change);
    latest.set(key, Math.max(change.atMs, latest.get(key) ?? 0));
    return { change, ms: latest.get(key)! };
  });
  return timed.sort((a, b) => a.ms - b.ms).map(({ change }) => change);
}

function getTargetKey(change: Change): string {
  const part =
    'exercise' in change ? [change.exercise, change.group] : ['about' in change && change.about];
  return JSON.stringify([change.table, change.learner, ...part]);
}

/** Returns whether `next` is just a later draft of the same change. */
function isSuperseded(change: Change, next: Change | undefined): boolean {
  const comparable = (entry: Change) =>
    JSON.stringify({ ...entry, reason: '', atMs: 0, replaces: null, seen: null });
  if (!next || 'work' in change || next.atMs - change.atMs > typingWindowMs) return false;
  return comparable(change) === comparable(next);
}

/** `previous` is the last change to the same thing. */
function describeChange(change: Change, previous: Change | undefined, rules: GradingRules): string {
  switch (change.table) {
    case 'overrides': {
      const target = change.group ? `the points for "${change.group}"` : 'the points';
      const from = previous?.table === 'overrides' ? formatShownPoints(previous, rules) : null;
      const to = formatShownPoints(change, rules);
      if (to === null)
        return `removed the override of ${target}${from === null ? '' : ` (${from})`}`;
      const penaltyNote = isFinal(change) ? ', with no late penalty' : '';
      return `set ${target} ${from === null || from === to ? '' : `from ${from} `}to ${to}${penaltyNote}`;
    }
    case 'decisions':
      if (change.about === 'excused')
        return change.value ? 'excused the student' : 'restored the grade';
      return change.value === null
        ? "went back to the assignment's rule for attempts"
        : `chose attempt ${change.value}`;
    case 'extensions':
      if (change.extension === null) return 'removed the extension';
      return `granted an extension ${'untilMs' in change.extension ? 'until' : 'of'} ${change.text}`;
    case 'additions':
      return change.work
        ? `added ${JSON.stringify(change.work.name)}, submitted ${formatDateTime(change.work.submittedMs, rules)}`
        : 'took back the work that was added last';
    case 'time_corrections': {
      const name = JSON.stringify(change.upload.name);
      return change.submittedMs === null
        ? `took back the corrected time of ${name}`
        : `set the time of ${name} to ${formatDateTime(change.submittedMs, rules)}`;
    }
  }
}
