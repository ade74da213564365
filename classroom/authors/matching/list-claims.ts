import { basename, dirname } from 'node:path';
import { findMentions, listSigners, splitWords } from '../../inputs/assignment/find-mentions.ts';
import type { RosterIndex } from '../../inputs/assignment/roster-index.ts';
import type { Owner } from '../../uploads/unpacking/downloads/label.ts';
import { classifyFolder, isSortingFolder } from '../../uploads/unpacking/folder-names.ts';
import type { Submission } from '../../uploads/unpacking/submission.ts';
import { createAccountResolver, getRepositoryName } from './account-resolver.ts';
import { applyStatement, type Statement } from './apply-statement.ts';
import { ClueExtractor } from './clue-extractor.ts';
import { type Match, matchOwner } from './match-owner.ts';

/** One owner of a submission and the roster match for that owner, based on all clues. */
export interface Claim {
  readonly submission: Submission;
  readonly owner: Owner;
  readonly match: Match | null;
}

/**
 * Matches the owners of all submissions against the roster. Words in the assignment's `title` don't
 * count as clues.
 */
export function listClaims(
  index: RosterIndex,
  submissions: readonly Submission[],
  title: string,
): Claim[] {
  const owners = submissions.flatMap((one) => one.owners);
  const resolveOwner = createAccountResolver(index, owners);
  const extractor = new ClueExtractor(
    index,
    title,
    // Several documents from one student would make that name look like a common word.
    submissions
      .flatMap((one) => (one.isDocument ? [] : one.owners))
      .map((one) => getRepositoryName(one) ?? one.name),
  );
  const listStatements = createStatementReader(index, submissions, title);
  return submissions.flatMap((submission) => {
    const members = submission.owners.flatMap((one) => listMembers(index, one, submission));
    const matches = members.map((one) =>
      matchOwner(index, resolveOwner(one), submission.names, extractor),
    );
    const partners = matches.length > 1 ? matches.flatMap((one) => one?.learners ?? []) : [];
    const statements = listStatements(submission);
    const claims = members.map((owner, position): Claim => {
      const name = resolveOwner(owner).name || owner.ids.join(' ');
      const names = isSortedAlone(submission, submissions) ? '' : extractor.findNames(name);
      // With several owners, a signature can't tell us which one an unmatched owner is.
      const applicable = matches.length > 1 && !matches[position] ? [] : statements;
      const match = applicable.reduce(
        (current, statement) => applyStatement(current, statement, { names, partners }),
        matches[position] ?? null,
      );
      return { submission, owner, match };
    });
    return applyAssignment(claims, index);
  });
}

/** The only entry in a folder such as `Late` needs no owner in its name, so its signature decides. */
function isSortedAlone(submission: Submission, all: readonly Submission[]): boolean {
  const getFolder = ({ attempts }: Submission): string => dirname(attempts[0]?.path ?? '');
  const folder = getFolder(submission);
  return (
    isSortingFolder(basename(folder)) && all.filter((one) => getFolder(one) === folder).length === 1
  );
}

/** The teacher's answer replaces all clues, but the partners in a joint submission keep it too. */
function applyAssignment(claims: readonly Claim[], index: RosterIndex): readonly Claim[] {
  const { assignedId, assignedTeam } = claims[0]?.submission ?? {};
  const learners = index.learners.filter(
    (one) => one.id === assignedId || one.group === assignedTeam,
  );
  if (learners.length === 0) return claims;
  const match: Match = {
    learners,
    isCertain: true,
    method: assignedTeam ? 'group' : 'entry',
    reason: 'your answer says so',
  };
  const partners = claims.length > 1 ? claims.filter((one) => one.match?.isCertain) : [];
  return [...partners, { ...claims[0]!, match }];
}

/** Splits an owner such as "Team 1 - Ann Lee, Ben Ott" into its members. */
function listMembers(index: RosterIndex, owner: Owner, { names }: Submission): Owner[] {
  const kind = classifyFolder(owner.name);
  if (!kind || kind === 'section' || !owner.ids.includes(owner.name)) return [owner];
  const isAssigned = [owner.name, ...names].some((name) => index.entries.find(name).size > 0);
  const members = findMentions(index, splitWords(owner.name)).filter(
    (one) => one.kind === 'name' && !one.isTeam,
  );
  if (isAssigned || members.length < 2) return [owner];
  return members.map(({ text }) => ({ ids: [], name: text }));
}

function createStatementReader(
  index: RosterIndex,
  submissions: readonly Submission[],
  title: string,
): (submission: Submission) => Statement[] {
  const allRows = submissions.flatMap(({ rows = [] }) => rows);
  const rowExtractor = new ClueExtractor(index, title, allRows);
  const signatureExtractor = new ClueExtractor(index);
  const match = (text: string, extractor: ClueExtractor) =>
    matchOwner(index, { ids: [text], name: text }, [], extractor);
  return ({ rows = [], signatures = [], rememberedSignatures = [] }) => [
    ...rows.map((row) => ({
      reason: `an accompanying list says "${row}"`,
      match: match(row, rowExtractor),
      names: '',
    })),
    ...signatures.map((text) => ({
      reason: `the submission says it's from "${text}"`,
      match: match(text, signatureExtractor),
      names: signatureExtractor.findNames(text),
      signers: listSigners(index, text),
      isRemembered: rememberedSignatures.includes(text),
    })),
  ];
}
