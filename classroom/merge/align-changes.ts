// Each side keeps a team's change under its own teams and uploads, so the two may disagree on whom
// and what a change that they both have is about. Then my version counts.
import { groupBy } from '../../platform/index.ts';
import type { Adjustment, TeamAttribution } from '../store/adjustments.ts';
import { hashRow } from '../store/hash-row.ts';

type Row = Adjustment & TeamAttribution;

/** Replaces their copies of the teams' changes that I have too. All ids and entries must be mine. */
export function alignChanges(theirRows: readonly Row[], myRows: readonly Row[]): Adjustment[] {
  const myChanges = groupBy(myRows, hashRow);
  const shared = [...groupBy(theirRows, hashRow)]
    .map(([hash, theirs]) => ({ theirs, mine: myChanges.get(hash) ?? [] }))
    .filter(({ theirs, mine }) => mine.length > 0 && [...theirs, ...mine].some(({ team }) => team));
  const replacements = new Map<Row, Row[]>();
  for (const { theirs, mine } of shared) {
    // A conflict keeps one member's copy on its side until it's settled.
    const { team, entries } = mine[0]!;
    const onlyTheirs = theirs.filter(({ learner }) => isLeftOut(learner, mine));
    const copies = [
      ...mine.filter(({ learner }) => !isLeftOut(learner, theirs)),
      ...onlyTheirs.map((row) => ({ ...row, team, entries }) as Row),
    ];
    for (const row of theirs) replacements.set(row, row === theirs[0] ? copies : []);
  }
  const uploads = shared.map(({ theirs, mine }) => [
    theirs[0]!.entries?.[0],
    mine[0]!.entries?.[0],
  ]);
  return theirRows.flatMap((row) => {
    const { entries } = row;
    if (replacements.has(row) || !entries || row.table === 'extensions')
      return replacements.get(row) ?? row;
    // A new mark replaces the shared ones that its author saw, whichever upload I have them down for.
    const seen = uploads.flatMap(([their, my]) =>
      their && my && entries.includes(their) ? my : [],
    );
    return { ...row, entries: [...new Set([...entries, ...seen])] };
  });
}

function isLeftOut(id: string, copies: readonly Row[]): boolean {
  return (
    copies.some(({ team }) => team?.members.includes(id)) &&
    !copies.some(({ learner }) => learner === id)
  );
}
