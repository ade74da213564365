// Decides between a student's own adjustments and those of their team. All logs are oldest first.
import { isDeepStrictEqual } from 'node:util';
import { groupBy } from '../../platform/index.ts';
import type { GradingRules } from '../assignment/grading-rules.ts';
import { type Extension, getExtendedDueMs } from '../assignment/late-policy.ts';
import { isFinal } from '../gradebook/overrides.ts';
import type {
  ManualExtension,
  OverallComment,
  Override,
  TeamAttribution,
} from '../store/adjustments.ts';
import type { Shared } from './follow-work.ts';

/** The adjustments that count, and those between which the teacher has to choose. */
export interface Settled<Row> {
  readonly active: readonly Row[];
  /** Each list is about one student. */
  readonly rivals: readonly (readonly Shared<Row>[])[];
}

/** What's left of a log about one student and one subject. Removals are among the rows. */
interface Standing<Row> {
  readonly own: Row | undefined;
  /** There are several if the student's team holds the work of several former teams. */
  readonly fromTeams: readonly Shared<Row>[];
}

type DeadlineRules = Pick<GradingRules, 'dueMs' | 'timeZone'>;

/** A student's own points beat their team's. */
export function settleOverrides(log: readonly Shared<Override>[]): Settled<Override> {
  const active: Override[] = [];
  const rivals: Shared<Override>[][] = [];
  for (const rows of groupBy(log, ({ learner, exercise }) => `${learner}\n${exercise}`).values()) {
    const points = [...groupBy(rows, ({ group }) => group ?? null).values()]
      .map(getStanding)
      .flatMap(({ own, fromTeams }) => (own && own.points !== null ? [own] : fromTeams))
      .filter((row) => row.points !== null);
    const fromTeams = rows.filter((row) => row.team && points.includes(row));
    const disputed = listRivalPoints(fromTeams);
    if (disputed.length > 0) rivals.push(disputed);
    active.push(...points.filter((row) => !disputed.includes(row)));
  }
  return { active, rivals };
}

/** Lists the points for one exercise that were given to different teams, and don't agree. */
function listRivalPoints(rows: readonly Shared<Override>[]): Shared<Override>[] {
  const open = rows.filter(
    (row, index) => !rows.slice(index + 1).some((later) => !later.group && covers(later, row)),
  );
  const getValue = (row: Override) => [row.group ?? null, row.points, row.worth, isFinal(row)];
  const areRivals = (a: Shared<Override>, b: Shared<Override>): boolean =>
    !isDeepStrictEqual(getValue(a), getValue(b)) &&
    (a.group === b.group || !(covers(a, b) || covers(b, a)));
  return open.filter((a) => isUnknown(a) || open.some((b) => areRivals(a, b)));
}

/** A team's extension never cuts short a longer one of a member's own, such as for an illness. */
export function settleExtensions(
  log: readonly Shared<ManualExtension>[],
  roster: readonly { readonly id: string; readonly extension: Extension | null }[],
  rules: DeadlineRules,
): Settled<ManualExtension> {
  const byLearner = groupBy(log, ({ learner }) => learner);
  const active: ManualExtension[] = [];
  const rivals: Shared<ManualExtension>[][] = [];
  for (const { id, extension: listed } of roster) {
    const { own, fromTeams } = getStanding(byLearner.get(id) ?? []);
    const granted = fromTeams.filter(
      ({ extension }) => extension && !isLonger(own?.extension ?? listed, extension, rules),
    );
    const last = granted.at(-1) ?? own;
    if (last?.extension) active.push(last);
    if (granted.some((row) => isUnknown(row) || !isDeepStrictEqual(row.extension, last!.extension)))
      rivals.push(granted);
  }
  return { active, rivals };
}

/** Returns whether a student has an extension of their own that beats their team's. */
export function isLonger(
  own: Extension | null,
  teams: Extension | null,
  { dueMs, timeZone }: DeadlineRules,
): boolean {
  const getDueMs = (extension: Extension | null): number =>
    getExtendedDueMs(dueMs, extension, timeZone) ?? 0;
  return getDueMs(own) > Math.max(getDueMs(teams), getDueMs(null));
}

/** Returns each student's overall comment. A team with the work of two teams sees both comments. */
export function settleOverallComments(log: readonly Shared<OverallComment>[]): Map<string, string> {
  const comments = new Map<string, string>();
  for (const [id, rows] of groupBy(log, ({ learner }) => learner)) {
    const { own, fromTeams } = getStanding(rows);
    const texts = new Set(fromTeams.filter(isHeld).flatMap(({ text }) => text ?? []));
    comments.set(id, own?.text ?? [...texts].join('\n\n'));
  }
  return comments;
}

/** Returns whether an adjustment is the student's own, or about work that they hold. */
export function isHeld({ share }: Shared<TeamAttribution>): boolean {
  return !share || share.status === 'given' || share.status === 'inherited';
}

export function getStanding<Row extends TeamAttribution>(
  rows: readonly Shared<Row>[],
): Standing<Row> {
  const ownIndex = rows.findLastIndex(({ team }) => !team);
  // The teacher is told whose points and comments a change for the team replaces.
  const isOwnReplaced = rows
    .slice(ownIndex + 1)
    .some((row) => row.share?.status !== 'inherited' && !('extension' in row));
  const fromTeams = rows.filter((row, index) => {
    if (!row.team || row.share?.status === 'left') return false;
    const later = rows.filter((one, at) => at > index && (at === ownIndex || one.team));
    return !later.some((one) => covers(one, row));
  });
  return { own: isOwnReplaced ? undefined : rows[ownIndex], fromTeams };
}

/** Returns whether an adjustment was made with the work in view that a team's adjustment follows. */
function covers(row: Shared<TeamAttribution>, teams: Shared<TeamAttribution>): boolean {
  if (isUnknown(teams)) return row.share?.status !== 'inherited';
  // In the releases that didn't record the work, a student's last adjustment replaced the others.
  if (isUnknown(row)) return teams.share!.status === 'given';
  return isHeld(row) && teams.share!.followed.some((entry) => row.entries?.includes(entry));
}

function isUnknown({ share }: Shared<TeamAttribution>): boolean {
  return share?.status === 'unknown';
}
