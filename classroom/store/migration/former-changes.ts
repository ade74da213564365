// Which points, comments and extensions counted in release 0.12.0. It stored a team's change once
// for each member, with the entries that the team held. This is a frozen copy, so it must not follow
// changes to today's rules. All logs are oldest first.
import { isDeepStrictEqual } from 'node:util';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { type Extension, getExtendedDueMs } from '../../inputs/assignment/late-policy.ts';
import type { Adjustment, Override, TeamTable } from '../adjustments.ts';
import { getChangeSubject } from '../current-changes.ts';
import { hashRow } from '../hash-row.ts';
import type { StoredLearner } from '../parse-rows.ts';
import { type FormerTeam, type FormerTeams, isWork } from './former-teams.ts';

/** A stored row, with the columns that are no longer read. */
export interface FormerRow {
  readonly change: Adjustment<TeamTable>;
  /** Null if the change is the student's own. */
  readonly team: FormerTeam | null;
  /** Releases up to 0.11.0 didn't record these. */
  readonly entries: readonly string[] | null;
}

/** What a row means for one student today. */
export interface Share extends FormerRow {
  readonly learner: string;
  /** The position of the stored row. */
  readonly index: number;
  /**
   * `given` if the student was a member at the time and still holds the work, `left` if they no
   * longer do, and `inherited` if they came later. It's `unknown` if they left before 0.12.0.
   */
  readonly status: 'own' | 'given' | 'left' | 'inherited' | 'unknown';
  /** The entries that a team's change follows. */
  readonly followed: readonly string[];
}

/** The parts of a class that decide which rows count. */
export interface FormerClass {
  readonly teams: FormerTeams;
  readonly learners: readonly StoredLearner[];
  readonly rules: GradingRules;
}

/** Says how each row applies, and adds a team's change for those who joined later. */
export function shareRows(stored: readonly FormerRow[], former: FormerClass): Share[] {
  const { teams } = former;
  const log = addEntries(stored, former);
  const changes = Map.groupBy(log, identifyChange);
  return log.flatMap((row, index): Share[] => {
    const { change, team, entries } = row;
    const share = { ...row, index, learner: change.learner };
    if (!team || !entries) return [{ ...share, status: team ? 'unknown' : 'own', followed: [] }];
    const held = entries.filter((entry) => teams.listHolders(entry).length > 0);
    // Marks are about the upload that counted, but an extension covers all of them.
    const followsAll = change.table === 'extensions' && held.some(isWork);
    const followed = followsAll ? held.filter(isWork) : held.slice(0, 1);
    const holders = new Set(followed.flatMap((entry) => teams.listHolders(entry)));
    const copies = changes.get(identifyChange(row))!;
    // Someone who was a member but has no copy was left out on purpose.
    const known = [...team.members, ...copies.map((copy) => copy.change.learner)];
    const heirs = row === copies[0] ? [...holders].filter((id) => !known.includes(id)) : [];
    return [
      { ...share, followed, status: holders.has(change.learner) ? 'given' : 'left' },
      ...heirs.map((learner): Share => ({ ...share, followed, learner, status: 'inherited' })),
    ];
  });
}

/** Returns what the copies of one change for a team have in common. */
export function identifyChange({ change, team, entries }: FormerRow): string {
  return JSON.stringify([hashRow(change), team !== null, entries]);
}

/** An older row is about the work that the team has today, and leaves out those who joined later. */
function addEntries(log: readonly FormerRow[], former: FormerClass): FormerRow[] {
  const { teams } = former;
  const shortened = listShortened(log, former);
  return log.map((row) => {
    const { change, team } = row;
    const { learner } = change;
    if (row.entries || !teams.has(learner) || (team && teams.hasLeft(learner, team))) return row;
    const entries = teams.listEntries(learner);
    if (!team || shortened.includes(row)) return { change, team: null, entries };
    const members = [...new Set(entries.flatMap((entry) => teams.listHolders(entry)))];
    return { change, team: { name: teams.get(learner)!.name, members }, entries };
  });
}

/** A team's extension used to replace a longer one. Where it did, it becomes the student's own. */
function listShortened(log: readonly FormerRow[], { learners, rules }: FormerClass): FormerRow[] {
  const getExtension = (row: FormerRow | undefined): Extension | null =>
    row?.change.table === 'extensions' ? row.change.extension : null;
  const getDueMs = (extension: Extension | null): number =>
    getExtendedDueMs(rules.dueMs, extension, rules.timeZone) ?? 0;
  const histories = Map.groupBy(
    log.filter(({ change, entries }) => change.table === 'extensions' && !entries),
    ({ change }) => change.learner,
  );
  return learners.flatMap(({ id, extension: listed }) => {
    const history = histories.get(id) ?? [];
    const last = history.at(-1);
    if (!last?.team) return [];
    const own = getExtension(history.findLast(({ team }) => !team)) ?? listed;
    const isLonger = getDueMs(own) > Math.max(getDueMs(getExtension(last)), getDueMs(null));
    return isLonger && (getExtension(last) || own !== listed) ? [last] : [];
  });
}

/** Lists the shares that nothing has replaced. Removals are among them. */
export function listStanding(shares: readonly Share[]): Share[] {
  const getKey = ({ learner, change }: Share): string => `${learner}\n${getChangeSubject(change)}`;
  return [...Map.groupBy(shares, getKey).values()].flatMap((same) => {
    const { table } = same[0]!.change;
    // A former team's comment is about other code, even if that has the same line.
    if (table === 'comments') return same.filter(isHeld).slice(-1);
    const standing = dropReplaced(same);
    return table === 'overall_comments' ? standing.filter(isHeld) : standing;
  });
}

function dropReplaced(shares: readonly Share[]): Share[] {
  const ownIndex = shares.findLastIndex(({ team }) => !team);
  const isOwnReplaced = shares
    .slice(ownIndex + 1)
    .some(({ status, change }) => status !== 'inherited' && change.table !== 'extensions');
  return shares.filter((share, index) => {
    if (!share.team) return index === ownIndex && !isOwnReplaced;
    const later = shares.filter((one, at) => at > index && (at === ownIndex || one.team));
    return share.status !== 'left' && !later.some((one) => covers(one, share));
  });
}

/** Takes standing shares, and lists the pairs of a team's points that the teacher had to choose from. */
export function listRivals(standing: readonly Share[]): [Share, Share][] {
  const getPoints = ({ change }: Share): Override => change as Override;
  const getValue = (share: Share): unknown[] => {
    const { group = null, points, worth, beforeLateness = false } = getPoints(share);
    return [group, points, worth, beforeLateness];
  };
  const areRivals = (a: Share, b: Share): boolean =>
    !isDeepStrictEqual(getValue(a), getValue(b)) &&
    (getPoints(a).group === getPoints(b).group || !(covers(a, b) || covers(b, a)));
  const given = standing.filter(
    ({ team, change }) => team && change.table === 'overrides' && change.points !== null,
  );
  const cells = Map.groupBy(given, (share) => `${share.learner}\n${getPoints(share).exercise}`);
  return [...cells.values()].flatMap((cell) => {
    const isHidden = (share: Share): boolean =>
      cell.some((one) => one.index > share.index && !getPoints(one).group && covers(one, share));
    const open = cell.filter((share) => !isHidden(share));
    return open.flatMap((a) =>
      open.filter((b) => areRivals(a, b)).map((b): [Share, Share] => [a, b]),
    );
  });
}

/** Returns whether a change was made with the work in view that a team's change follows. */
function covers(share: Share, teams: Share): boolean {
  if (teams.status === 'unknown') return share.status !== 'inherited';
  // In the releases that didn't record the work, a student's last change replaced the others.
  if (share.status === 'unknown') return teams.status === 'given';
  return isHeld(share) && teams.followed.some((entry) => share.entries?.includes(entry));
}

/** Returns whether a change is the student's own, or about work that they hold. */
export function isHeld({ status }: Share): boolean {
  return status !== 'left' && status !== 'unknown';
}
