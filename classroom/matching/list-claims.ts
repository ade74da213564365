import type { Owner } from '../intake/downloads/label.ts';
import { classifyFolder } from '../intake/folder-names.ts';
import type { HandIn } from '../intake/hand-in.ts';
import { findMentions, splitWords } from './find-mentions.ts';
import { type Match, matchOwner } from './match-owner.ts';
import type { RosterIndex } from './roster-index.ts';
import { settleAccounts } from './settle-accounts.ts';
import { TextReader } from './text-reader.ts';
import { type Statement, weighStatement } from './weigh-statement.ts';

/** One owner of a hand-in, and who that is by all clues. */
export interface Claim {
  readonly handIn: HandIn;
  readonly owner: Owner;
  readonly match: Match | null;
}

/** Matches the owners of all hand-ins. Words of `title` are no clues. */
export function listClaims(index: RosterIndex, handIns: readonly HandIn[], title: string): Claim[] {
  const owners = handIns.flatMap((one) => one.owners);
  const settle = settleAccounts(index, owners);
  const reader = new TextReader(
    index,
    title,
    // Several documents from one learner would make that name look like a common word.
    handIns.flatMap((one) => (one.isDocument ? [] : one.owners)).map((one) => settle(one).name),
  );
  const listStatements = statementReader(index, handIns, title);
  return handIns.flatMap((handIn) => {
    const members = handIn.owners.flatMap((one) => listMembers(index, one, handIn));
    const matches = members.map((one) => matchOwner(index, settle(one), handIn.names, reader));
    const partners = matches.length > 1 ? matches.flatMap((one) => one?.learners ?? []) : [];
    const statements = listStatements(handIn);
    return members.map((owner, at): Claim => {
      const names = reader.findNames(settle(owner).name || owner.ids.join(' '));
      // One signature does not tell which of several owners is which.
      const own = matches.length > 1 && !matches[at] ? [] : statements;
      const match = own.reduce(
        (sofar, said) => weighStatement(sofar, said, { names, partners }),
        matches[at] ?? null,
      );
      return { handIn, owner, match };
    });
  });
}

/** Splits an owner such as "Team 1 - Ann Lee, Ben Ott" into its members. */
function listMembers(index: RosterIndex, owner: Owner, { names }: HandIn): Owner[] {
  const kind = classifyFolder(owner.name);
  if (!kind || kind === 'section' || !owner.ids.includes(owner.name)) return [owner];
  const isAssigned = [owner.name, ...names].some((name) => index.entries.find(name).size > 0);
  const members = findMentions(index, splitWords(owner.name)).filter((one) => one.kind === 'name');
  if (isAssigned || members.length < 2) return [owner];
  return members.map(({ text }) => ({ ids: [], name: text }));
}

function statementReader(
  index: RosterIndex,
  handIns: readonly HandIn[],
  title: string,
): (handIn: HandIn) => Statement[] {
  const allRows = handIns.flatMap(({ rows = [] }) => rows);
  const [ofRows, ofSignatures] = [new TextReader(index, title, allRows), new TextReader(index)];
  const match = (text: string, reader: TextReader) =>
    matchOwner(index, { ids: [text], name: text }, [], reader);
  return ({ rows = [], signatures = [] }) => [
    ...rows.map((row) => ({
      why: `an accompanying list says "${row}"`,
      match: match(row, ofRows),
      names: '',
    })),
    ...signatures.map((text) => ({
      why: `the submission says it's from "${text}"`,
      match: match(text, ofSignatures),
      names: ofSignatures.findNames(text),
    })),
  ];
}
