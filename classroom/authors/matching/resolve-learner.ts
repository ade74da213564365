// Finds the student that a teacher names in a command, an answer, an assignment or a table of marks.

import { distance } from 'fastest-levenshtein';
import { formatIdentity } from '../../inputs/assignment/identity.ts';
import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import { TeamNames } from '../../inputs/assignment/team-names.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import {
  joinName,
  listNameVariants,
  normalizeId,
  splitName,
} from '../../inputs/common/normalize.ts';

/** The ways a teacher can refer to a student. */
export interface LearnerNames {
  readonly id: string;
  readonly name: string;
  readonly email: string;
  readonly group?: string | undefined;
  readonly logins?: readonly string[] | undefined;
  /** In a term, the student's names in all weeks. */
  readonly aliases?: readonly string[] | undefined;
}

const maxSuggestions = 5;

/** Ordered from strict to loose. A matcher is only used if the ones before it find no one. */
const matchers: readonly ((learner: LearnerNames, query: string) => boolean)[] = [
  ({ id }, query) => id === query,
  ({ id }, query) => normalizeId(id) === normalizeId(query),
  ({ name, email, logins = [] }, query) =>
    [name, email, ...logins].some((one) => one !== '' && normalizeId(one) === normalizeId(query)),
  ({ name }, query) => listNameVariants(name).includes(joinName(query)),
  (learner, query) => normalizeId(formatIdentity(learner)) === normalizeId(query),
  fitsLearner,
];

/**
 * Finds the student that a teacher means by an id, login, email address, name or part of a name, or
 * by several of those, as in "Zhang, Wei (48238)". Throws ClassInputError unless exactly one matches.
 */
export function resolveLearner<T>(
  learners: readonly T[],
  namesOf: (one: T) => LearnerNames,
  query: string,
): T {
  const matches = listMatchingLearners(learners, namesOf, query);
  if (matches.length === 1) return matches[0]!;
  if (matches.length > 1) throw ambiguousLearnerError(matches.map(namesOf), query);
  const members = listMembers(learners, namesOf, query).map(namesOf);
  if (members.length > 0)
    throw new ClassInputError(
      `"${query}" is a group, not a student.`,
      `Name one of its members: ${formatNameList(members.map(formatLearnerName))}.`,
    );
  throw new ClassInputError(
    `The class has no student "${query}".`,
    `${suggestLearners(learners.map(namesOf), query)}Use an id, name or email address from the roster. If you've changed the roster, run \`class grade\` first.`,
  );
}

/**
 * Like `resolveLearner`, but also accepts a team's name, and then returns its first member. A name
 * that fits a student means that student, unless the teacher has asked for a `wholeTeam`.
 */
export function resolveLearnerOrTeam<T>(
  learners: readonly T[],
  namesOf: (one: T) => LearnerNames,
  query: string,
  wholeTeam: boolean,
): { readonly learner: T; readonly isTeam: boolean } {
  const members = listMembers(learners, namesOf, query);
  const students = listMatchingLearners(learners, namesOf, query);
  if (members.length === 0 || (students.length > 0 && !wholeTeam))
    return { learner: resolveLearner(learners, namesOf, query), isTeam: wholeTeam };
  const candidates = [...new Set([...members, ...students])].map(namesOf);
  const teams = new Set(candidates.map(({ group }) => `"${group}"`));
  if (teams.size > 1)
    throw new ClassInputError(
      `"${query}" could mean more than one team.`,
      students.length === 0
        ? `Use its full name: ${[...teams].join(' or ')}.`
        : `Add --team, and use a member's full name: ${formatNameList(candidates.map(formatLearnerName))}.`,
    );
  return { learner: members[0]!, isTeam: true };
}

/** Lists the members of the groups whose name matches a query best. */
export function listMembers<T>(
  learners: readonly T[],
  namesOf: (one: T) => LearnerNames,
  query: string,
): readonly T[] {
  return new TeamNames(learners, (one) => namesOf(one).group).find(query);
}

/** Lists the students that match a query best. */
export function listMatchingLearners<T>(
  learners: readonly T[],
  namesOf: (one: T) => LearnerNames,
  query: string,
): T[] {
  for (const matches of matchers) {
    const candidates = learners.filter((one) => matches(namesOf(one), query));
    if (candidates.length > 0) return candidates;
  }
  return [];
}

export function ambiguousLearnerError(
  matches: readonly LearnerNames[],
  query: string,
): ClassInputError {
  return new ClassInputError(
    `"${query}" matches several students: ${matches.map(formatLearnerName).join(', ')}.`,
    `Use one of their ids: ${matches.map(({ id }) => id).join(', ')}.`,
  );
}

/** Checks that every part of the query is one of the student's identifiers or part of their name. */
export function fitsLearner(learner: LearnerNames, query: string): boolean {
  const ids = listIds(learner);
  const parts = splitParts(query);
  const nameParts = parts.filter((part) => !ids.includes(part));
  const words = nameParts.flatMap(splitName);
  // Initials and numbers can only narrow down a match.
  if (nameParts.length === parts.length && words.every((word) => /^(?:[a-z]|\d+)$/.test(word)))
    return false;
  // A login can also be a word of the name, but "Wei Wei" still isn't Wei Li.
  const hasRepeats = new Set(parts).size < parts.length && /^[\p{L} ]+$/u.test(query);
  return listSpellings(learner).some((name) => isPartOfName(hasRepeats ? parts : words, name));
}

/** Returns "Did you mean …? " with the students who nearly match, or else an empty string. */
export function suggestLearners(learners: readonly LearnerNames[], query: string): string {
  const parts = splitParts(query);
  const scores = learners.map((learner) => {
    const keys = [...listIds(learner), ...splitName(learner.name)];
    return parts.reduce((sum, part) => sum + Math.max(...keys.map((key) => rate(part, key))), 0);
  });
  const best = Math.max(1, ...scores);
  // If the name and the id disagree, suggest both students.
  const names = learners
    .filter((one, index) => scores[index] === best || parts.includes(normalizeId(one.id)))
    .map(formatLearnerName);
  if (names.length === 0 || names.length > maxSuggestions) return '';
  return `Did you mean ${names.join(' or ')}? `;
}

/** Returns 2 for the same word, 1 for a likely typo or short form, and otherwise 0. */
function rate(typed: string, key: string): number {
  if (typed === key) return 2;
  if (typed.length < 3 || /^\d+$/.test(typed)) return 0;
  return Number(key.startsWith(typed) || distance(typed, key) <= (typed.length > 3 ? 2 : 1));
}

function listIds({ id, email, logins = [] }: LearnerNames): string[] {
  return [id, email, ...logins].flatMap((one) => [one, one.split('@')[0]!]).map(normalizeId);
}

/** Without umlauts, Müller is either Muller or Mueller. O'Brien is often OBrien. */
function listSpellings({ name, aliases = [] }: LearnerNames): string[] {
  return [name, ...aliases].flatMap((one) => [
    one,
    one.normalize('NFD').replaceAll('\u0308', 'e'),
    one.replace(/['’-]/g, ''),
  ]);
}

function isPartOfName(words: readonly string[], name: string): boolean {
  // Chinese, Japanese and Korean names have no space after the family name.
  if (/^[\p{sc=Han}\p{sc=Hangul}]+$/u.test(name)) {
    const part = words.join('').normalize('NFC');
    return name.startsWith(part) || name.endsWith(part);
  }
  const unused = splitName(name);
  for (const word of words.toSorted((a, b) => b.length - a.length)) {
    const index = unused.findIndex((one) => one === word || /^\D/.exec(one)?.[0] === word);
    if (index < 0) return false;
    unused.splice(index, 1);
  }
  return true;
}

function splitParts(query: string): string[] {
  return normalizeId(query)
    .split(/[\s,;:#"()<>[\]]+/)
    .filter(Boolean)
    .map(normalizeId);
}
