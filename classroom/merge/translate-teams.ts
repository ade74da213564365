// Each side migrates an older release's changes with its own teams and uploads, so the two may
// disagree on whom and what a change that they both have is about. Then my version counts.
import { groupBy } from '../../platform/index.ts';
import { type Adjustment, type TeamAttribution, teamTables } from '../store/adjustments.ts';
import { createTranslator } from '../teams/follow-work.ts';
import type { ClassSnapshot } from './class-snapshot.ts';
import { hashRow } from './read-entries.ts';

type Row = Adjustment & TeamAttribution;

/** Returns their log with my names for teams' members and entries. */
export function translateTeams(
  mine: ClassSnapshot,
  theirs: ClassSnapshot,
  getId: (id: string) => string,
): Adjustment[] {
  const known = groupBy<Row, string>(mine.log, hashRow);
  const pairs = theirs.log
    .map(createTranslator(theirs.teams, mine.teams, getId))
    .map((row: Row) => {
      const copies = known.get(hashRow(row)) ?? [];
      const my = copies.find(({ learner }) => learner === getId(row.learner)) ?? copies[0];
      return { row, my, copies };
    });
  const shared = pairs.filter(({ row, my }) => row.team && row.entries && my?.team && my.entries);
  return pairs.map(({ row, my, copies }) => {
    if (!teamTables.some((table) => table === row.table)) return row;
    if (my) return { ...row, team: joinTeams(row, my, copies), entries: my.entries } as Row;
    const { entries } = row;
    if (!entries || row.table === 'extensions') return row;
    // A new mark replaces the shared ones that its author saw, whichever upload I have them down for.
    const seen = shared.filter((one) => entries.includes(one.row.entries![0]!));
    return {
      ...row,
      entries: [...new Set([...entries, ...seen.map(({ my }) => my!.entries![0]!)])],
    };
  });
}

/** Whoever I left out stays out. But a member whom they don't list has it as a newcomer there. */
function joinTeams(theirs: Row, { team }: Row, copies: readonly Row[]): Row['team'] {
  const isListed = (id: string): boolean =>
    theirs.team?.members.includes(id) || !copies.some(({ learner }) => learner === id);
  return team && { ...team, members: team.members.filter(isListed) };
}
