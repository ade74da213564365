// A team's points, comments and extension follow the work that it handed in, or its name until there
// is work. Each adjustment names that work by its entries, so whoever holds them gets it.
import { groupBy } from '../../platform/index.ts';
import type { TeamAttribution } from '../store/adjustments.ts';
import { isWork, type Team, type Teams } from './teams.ts';

/** What a team's adjustment means for one student today. */
interface Share {
  /**
   * `given` if the student was a member at the time and still holds the work, `left` if they no
   * longer do, and `inherited` if they came later. It's `unknown` if the work wasn't recorded.
   */
  readonly status: 'given' | 'left' | 'inherited' | 'unknown';
  /** The entries that the adjustment follows. */
  readonly followed: readonly string[];
}

/** An adjustment of a student's own has no `share`. */
export type Shared<Row> = Row & { readonly share?: Share };

/**
 * Adds a copy of each team's adjustment for those who joined later, and says how every copy applies.
 * Someone who was a member but has no copy was left out on purpose.
 */
export function shareWithTeams<Row extends TeamAttribution>(
  log: readonly Row[],
  teams: Teams,
): Shared<Row>[] {
  const changes = groupBy(
    log.filter(({ team }) => team),
    identifyChange,
  );
  return log.flatMap((row): Shared<Row>[] => {
    const { team, entries, learner } = row;
    if (!team) return [row];
    if (!entries) return [{ ...row, share: { status: 'unknown', followed: [] } }];
    const followed = listFollowed(row, teams);
    const holders = new Set(followed.flatMap((entry) => teams.listHolders(entry)));
    const copies = changes.get(identifyChange(row))!;
    const known = [...team.members, ...copies.map((copy) => copy.learner)];
    const heirs = row === copies[0] ? [...holders].filter((id) => !known.includes(id)) : [];
    return [
      { ...row, share: { status: holders.has(learner) ? 'given' : 'left', followed } },
      ...heirs.map((id): Shared<Row> => {
        return { ...row, learner: id, share: { status: 'inherited', followed } };
      }),
    ];
  });
}

/** Returns what the copies of one change for a team have in common. */
export function identifyChange(row: TeamAttribution): string {
  return JSON.stringify({ ...row, learner: null, team: null, share: null, upload: null });
}

/** Marks are about the upload that counted, but an extension covers all of them. */
function listFollowed(row: TeamAttribution, teams: Teams): string[] {
  const held = row.entries!.filter((entry) => teams.listHolders(entry).length > 0);
  return 'extension' in row && held.some(isWork) ? held.filter(isWork) : held.slice(0, 1);
}

/** Returns what to store with an adjustment that's made now for a student or their whole team. */
export function describeWork(
  teams: Teams,
  id: string,
  { isForTeam, attempt }: { readonly isForTeam: boolean; readonly attempt?: number | null },
): { readonly team: Team | null; readonly entries: readonly string[] } {
  const entries = teams.listEntries(id, attempt);
  if (!isForTeam) return { team: null, entries };
  // An entry can name students from two teams, and the other team isn't meant.
  const members = new Set(entries.flatMap((entry) => teams.listHolders(entry)));
  return { team: { name: teams.get(id)?.name ?? '', members: [...members] }, entries };
}

/**
 * Creates a function that carries an adjustment over from one state of a class to another, in
 * which entries may have other names, students other ids, and a team new work. Work that a
 * newcomer brings along isn't new, or they would take the adjustment with them when they leave.
 */
export function createTranslator(
  before: Teams,
  after: Teams,
  getId: (id: string) => string,
): <Row extends TeamAttribution>(row: Row) => Row {
  const renames = before.findRenames(after);
  const newWork = before.listNewWork(after);
  const translate = (row: TeamAttribution): string[] => {
    const entries = row.entries!.flatMap((entry) => renames.get(entry) ?? entry);
    const held = entries.find((entry) => after.listHolders(entry).length > 0);
    if (held === undefined) return entries;
    const listCurrent = (entry: string) => after.listEntries(after.listHolders(entry)[0]!);
    const followed = listFollowed({ ...row, entries }, after);
    const takesNewWork = !isWork(held) || 'extension' in row;
    const added = takesNewWork
      ? followed.flatMap(listCurrent).filter((one) => newWork.includes(one))
      : [];
    const names = listCurrent(held).filter((entry) => !isWork(entry));
    return [...new Set([...entries.filter(isWork), ...added, ...names])];
  };
  return (row) => ({
    ...row,
    ...(row.team && { team: { ...row.team, members: row.team.members.map(getId) } }),
    ...(row.entries && { entries: translate(row) }),
  });
}
