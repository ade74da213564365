import { findMentions, splitWords } from '../../inputs/assignment/find-mentions.ts';
import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import { RosterIndex } from '../../inputs/assignment/roster-index.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { areRosterTeammates } from '../../inputs/assignment/roster-teams.ts';
import { formatTeam } from '../../inputs/assignment/team-names.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import { getOwnerId, getOwnerKey } from '../../uploads/unpacking/downloads/label.ts';
import type { Submission } from '../../uploads/unpacking/submission.ts';
import { matchMethods } from './clue.ts';
import type { Claim } from './list-claims.ts';
import { findSimilarNames } from './similar-names.ts';
import { listClaimsWithTeams } from './team-claims.ts';

/** A student and the submissions that were matched to them. */
export interface MatchedLearner {
  readonly person: RosterLearner;
  readonly inRoster: boolean;
  readonly submissions: readonly Submission[];
  /** The submissions that came under this student's name, rather than a team's or a teammate's. */
  readonly ownSubmissions?: readonly Submission[];
  /** True if a teammate has submitted something, or this student is on record as an author. */
  readonly hasSharedWork?: boolean;
  /** A human-readable line per submission that explains how it was matched. */
  readonly matchReasons: readonly string[];
  /** Entries that might be this student's, each with the reason it's uncertain. */
  readonly possibleMatches: readonly string[];
  /** The teams that an unmatched entry seems to name. */
  readonly namedTeams?: readonly string[];
  /** The folder that contains their entry, if it's unclear whether that folder is a team. */
  readonly possibleTeam?: string;
}

/**
 * Assigns submissions to students. Each owner named by a submission yields a claim, which is that
 * owner's match against the roster. A student gets their certain claims from the most reliable
 * match method, and those that name their team. A submission that could belong to either of two
 * students goes to neither, and is listed in `possibleMatches`. Returns the roster's students in
 * order, followed by owners who aren't on it. A submission with `knownAuthors` needs no match.
 */
export function matchLearners(
  submissions: readonly Submission[],
  roster: readonly RosterLearner[] | null,
  title = '',
  knownAuthors: ReadonlyMap<Submission, readonly string[]> = new Map(),
): MatchedLearner[] {
  const index = new RosterIndex(roster ?? []);
  const claims = listClaimsWithTeams(index, submissions, title);
  const certain = new Map<RosterLearner, Claim[]>();
  for (const claim of claims.filter(({ match }) => match?.isCertain)) {
    for (const person of claim.match!.learners) certain.getOrInsert(person, []).push(claim);
  }
  const claimsByLearner = new Map(
    index.learners.map((person) => [person, getOwnClaims(person, certain.get(person) ?? [])]),
  );
  const assigned = new Set([...claimsByLearner.values()].flat());
  const unassigned = claims.filter(
    (one) => !assigned.has(one) && !knownAuthors.has(one.submission),
  );
  const senders = index.learners.filter((person) => claimsByLearner.get(person)!.length > 0);
  const teamsWithWork = new Set(senders.flatMap(({ group }) => group || []));
  const authors = new Set([...knownAuthors.values()].flat());
  const hasSharedWork = ({ id, group }: RosterLearner) =>
    teamsWithWork.has(group) || authors.has(id);
  const missing = index.learners.filter(
    (person) => claimsByLearner.get(person)!.length === 0 && !hasSharedWork(person),
  );
  const isOnlyEntry =
    submissions.filter((one) => !one.isDocument).length === 1 && missing.length > 1;
  const ambiguities = unassigned.map((claim) => ({
    ...claim,
    ...(describeCollection(claim, index, missing, isOnlyEntry) ??
      describeAmbiguity(claim, missing)),
  }));
  const enrolled = index.learners.map((person): MatchedLearner => {
    const learnerClaims = claimsByLearner.get(person)!;
    const ownClaims = learnerClaims.filter(({ match }) => match!.method !== 'group');
    const sharesWork = (one: RosterLearner) => areRosterTeammates(one, person);
    return {
      person,
      inRoster: true,
      submissions: [...new Set(learnerClaims.map(({ submission }) => submission))],
      ownSubmissions: ownClaims.map(({ submission }) => submission),
      hasSharedWork: hasSharedWork(person),
      matchReasons: [
        ...new Set(
          learnerClaims.map(({ submission, match }) => `${submission.names[0]}: ${match!.reason}`),
        ),
      ],
      possibleMatches:
        learnerClaims.length > 0 || hasSharedWork(person)
          ? []
          : ambiguities.filter(({ learners }) => learners.some(sharesWork)).map(({ text }) => text),
    };
  });
  return [...enrolled, ...listUnknownOwners(ambiguities, index)];
}

/**
 * Picks a student's claims from the certain ones that name them. The most reliable match method wins, and
 * one that's weaker than an id only counts if a single owner matches.
 */
function getOwnClaims(person: RosterLearner, certain: readonly Claim[]): Claim[] {
  const groupClaims = certain.filter(({ match }) => match!.method === 'group');
  // What the teacher has assigned adds to the student's other entries.
  const assigned = certain.filter(({ submission }) => submission.assignedId === person.id);
  const others = certain.filter((one) => !groupClaims.includes(one) && !assigned.includes(one));
  // A document never competes with the student's code.
  const documents = others.filter(({ submission }) => submission.isDocument);
  const personal = others.filter(({ submission }) => !submission.isDocument);
  const bestMethod = matchMethods.find((method) =>
    personal.some(({ match }) => match!.method === method),
  );
  const best = personal.filter(({ match }) => match!.method === bestMethod);
  const isCertain =
    bestMethod === 'entry' ||
    bestMethod === 'id' ||
    bestMethod === 'inner-id' ||
    best.length <= 1 ||
    areSignedById(best, person);
  return [...groupClaims, ...(isCertain ? [...best, ...documents] : []), ...assigned];
}

/** Namesakes can sign alike, but a signature with a student's id or login is only theirs. */
function areSignedById(claims: readonly Claim[], { id, logins = [id] }: RosterLearner): boolean {
  return claims.every(
    ({ submission: { signatures = [] } }) =>
      signatures.length === 1 &&
      signatures[0]!.split(/[\s,;()<>]+/).some((word) => logins.includes(word)),
  );
}

interface Ambiguity {
  /** The students it might belong to. */
  readonly learners: readonly RosterLearner[];
  readonly text: string;
}

/**
 * Flags an unmatched entry that may contain several students' work, so that they don't get a zero
 * because of it.
 */
function describeCollection(
  { submission: { names, files, isDocument }, match }: Claim,
  index: RosterIndex,
  missing: readonly RosterLearner[],
  isOnlyEntry: boolean,
): Ambiguity | undefined {
  if (match || isDocument || !files || files.length === 1 || missing.length === 0) return undefined;
  const mentions = files.flatMap((path) => findMentions(index, splitWords(path)));
  const named = new Set(mentions.flatMap(({ learners }) => [...learners]));
  const learners = missing.filter((one) => isOnlyEntry || (named.size > 1 && named.has(one)));
  if (learners.length === 0) return undefined;
  const labels = formatNameList(learners.map(({ name }) => name));
  const text = `${names[0]} may contain several students' work (${labels}). If so, move their entries out of it, or run the command on that folder or archive`;
  return { learners, text };
}

/**
 * Explains why an entry wasn't assigned to anyone. `missing` are the students with no submission.
 */
function describeAmbiguity(
  { submission, owner, match }: Claim,
  missing: readonly RosterLearner[],
): Ambiguity {
  const [entry] = submission.names;
  const similar = match?.isCertain ? [] : findSimilarNames(owner, missing);
  const learners = [...new Set([...(match?.learners ?? []), ...similar])];
  const isTeam = ({ group }: RosterLearner) =>
    group && (match?.method === 'group' || similar.filter((one) => one.group === group).length > 1);
  const labels = [
    ...new Set(
      learners.map((one) => (isTeam(one) ? formatTeam(one.group) : formatLearnerName(one))),
    ),
  ];
  const reason = match?.reason ?? 'the names are very similar';
  if (!match?.isCertain)
    return { learners, text: `${entry} could be from ${labels.join(' or ')}: ${reason}` };
  return missing.some((person) => learners.includes(person))
    ? { learners, text: `${entry} is one of several that match ${labels.join(', ')}: ${reason}` }
    : { learners, text: `${entry} also matches ${labels.join(', ')}, who has a better match` };
}

/**
 * Creates a row for each owner who isn't on the roster. Owners with the same ids share a row, and a
 * roster id is never reused.
 */
function listUnknownOwners(
  unassigned: readonly (Claim & Ambiguity)[],
  index: RosterIndex,
): MatchedLearner[] {
  const taken = new Set(index.learners.map(({ id }) => id));
  return [...Map.groupBy(unassigned, ({ owner }) => getOwnerKey(owner)).values()].map((claims) => {
    const { owner, submission, match } = claims[0]!;
    const ownerId = getOwnerId(owner);
    const id = taken.has(ownerId) ? `${ownerId} (${submission.names[0]})` : ownerId;
    taken.add(id);
    return {
      person: createUnknownLearner(id, claims.at(-1)!),
      inRoster: false,
      submissions: claims.map((claim) => claim.submission),
      ownSubmissions: claims.map((claim) => claim.submission),
      matchReasons: [],
      namedTeams: match?.method === 'group' ? match.learners.flatMap((one) => one.group || []) : [],
      possibleMatches: claims.flatMap(({ learners, text }) => (learners.length > 0 ? text : [])),
    };
  });
}

function createUnknownLearner(id: string, { owner, submission }: Claim): RosterLearner {
  const { ids, name } = owner;
  const { signatures = [] } = submission;
  const defaults = { group: '', extension: null, submittedMs: null };
  const email = ids.find((one) => one.includes('@')) ?? '';
  const signed = name === id && signatures.length === 1 ? signatures[0] : undefined;
  return { id, name: signed ?? (name || id), entry: id, email, ...defaults };
}
