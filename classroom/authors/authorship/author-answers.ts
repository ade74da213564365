// The teacher's answers about authors. They change an upload's record, and aren't remembered by its
// file name, which the next upload may have too.

import { isSameSubject } from '../../inputs/assignment/answers.ts';
import { meanings } from '../../inputs/assignment/meanings.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import type { Authorship } from '../../store/authorship.ts';
import { resolveAssignee } from '../matching/resolve-assignee.ts';
import {
  type LearnerNames,
  listMatchingLearners,
  listMembers,
  resolveLearner,
} from '../matching/resolve-learner.ts';
import type { RosterTeams } from './roster-teams.ts';

/** The subject of the answer for all uploads that are in dispute. */
export const allUploadsSubject = 'authors';

/** Where an answer can take the authors from. */
const sources = ['roster', 'saved', 'named'] as const;
export type AuthorSource = (typeof sources)[number];

/** An `--answer` about one upload, or about all. */
export type AuthorAnswer = readonly [subject: string, answer: string];

/**
 * Picks the answers about authors from a command's. One student or team is only such an answer for an
 * upload that has been asked about. For any other, it says who sent it.
 */
export function pickAuthorAnswers(
  given: readonly AuthorAnswer[],
  uploads: readonly Authorship[],
  roster: readonly LearnerNames[],
): AuthorAnswer[] {
  return given.filter(([subject, answer]) => {
    // A roster can have a column of that name too.
    if (isSameSubject(subject, allUploadsSubject))
      return !Object.hasOwn(meanings, answer.split(':')[0]!);
    if (answer === 'saved' || answer === 'named' || listStudents(answer, roster).length > 1)
      return true;
    return findUploads(subject, uploads).some(
      ({ name, isDisputed, decidedBy }) =>
        answer !== 'ignore' &&
        (isDisputed ||
          decidedBy === 'answer' ||
          answer === 'roster' ||
          !isSameSubject(subject, name)),
    );
  });
}

/**
 * Returns the records with the answers applied. `repositories` has the paths at which each upload is
 * a commit of the same work. Throws ClassInputError.
 */
export function applyAuthorAnswers(
  uploads: readonly Authorship[],
  answers: readonly AuthorAnswer[],
  roster: readonly LearnerNames[],
  teams: RosterTeams,
  repositories: ReadonlySet<string> = new Set(),
): Authorship[] {
  const chosen = new Map<Authorship, readonly string[]>();
  const isForAll = ([subject]: AuthorAnswer): boolean => isSameSubject(subject, allUploadsSubject);
  const source = answers.findLast(isForAll)?.[1];
  if (source !== undefined && !isSource(source))
    throw new ClassInputError(
      `"${source}" isn't a valid answer for "${allUploadsSubject}".`,
      "Answer with roster, saved or named. To choose a team or students, put the upload's name before the equals sign.",
    );
  for (const upload of source ? uploads.filter(({ isDisputed }) => isDisputed) : []) {
    if (listSources(upload, uploads, teams).includes(source!))
      chosen.set(upload, listOptions(upload, teams).get(source!)!);
  }
  for (const [subject, answer] of answers.filter((one) => !isForAll(one))) {
    for (const upload of requireUploads(subject, uploads, repositories))
      chosen.set(upload, resolveAuthors(upload, answer, roster, teams));
  }
  return uploads.map((upload) => {
    const authors = chosen.get(upload);
    return authors ? { ...upload, authors, decidedBy: 'answer', isDisputed: false } : upload;
  });
}

/** Returns an upload's possible authors, by where they come from. */
export function listOptions(
  upload: Authorship,
  teams: RosterTeams,
): Map<AuthorSource, readonly string[]> {
  const options: [AuthorSource, readonly string[]][] = [
    ['saved', upload.decidedBy ? upload.authors : []],
    ['named', upload.named ?? []],
    ['roster', teams.listAuthors(upload)],
  ];
  return new Map(options.filter(([, authors]) => authors.length > 0));
}

/** Lists the answers for all uploads that would settle this one. */
export function listSources(
  upload: Authorship,
  uploads: readonly Authorship[],
  teams: RosterTeams,
): AuthorSource[] {
  return [...listOptions(upload, teams).keys()].filter(
    (source) => source !== 'named' || !namesOtherWorker(upload, uploads, teams),
  );
}

/** Names an upload for an answer. Those that share a name are numbered as they arrived. */
export function formatSubject(upload: Authorship, uploads: readonly Authorship[]): string {
  const namesakes = uploads.filter(({ name }) => isSameSubject(name, upload.name));
  return namesakes.length > 1 ? `${upload.name}#${namesakes.indexOf(upload) + 1}` : upload.name;
}

/** Students can write any name on their work, so this only passes in an answer for the one upload. */
export function namesOtherWorker(
  upload: Authorship,
  uploads: readonly Authorship[],
  teams: RosterTeams,
): boolean {
  const named = upload.named ?? [];
  if (teams.areSame(named, teams.listAuthors(upload))) return false;
  const others = named.filter((id) => !upload.senders.includes(id));
  return uploads.some((other) => {
    const authors = other.isDisputed && other.named?.length ? other.named : other.authors;
    const workers = [...authors, ...other.senders];
    return (
      other.key !== '' &&
      others.some((id) => workers.includes(id)) &&
      !teams.areSame(authors, named)
    );
  });
}

function findUploads(subject: string, uploads: readonly Authorship[]): Authorship[] {
  const findNamed = (name: string) => uploads.filter((one) => isSameSubject(one.name, name));
  const [, name = '', number = ''] = /^(.*)#(\d+)$/s.exec(subject) ?? [];
  const numbered = number ? findNamed(name)[Number(number) - 1] : undefined;
  return numbered ? [numbered] : findNamed(subject);
}

/** A name means the newest of its uploads that are in dispute, or else the files that have it now. */
function requireUploads(
  subject: string,
  uploads: readonly Authorship[],
  repositories: ReadonlySet<string>,
): Authorship[] {
  const found = findUploads(subject, uploads);
  if (found.length === 0)
    throw new ClassInputError(
      `The answer for "${subject}" has no effect, because no upload has that name.`,
      'Copy the name from the question, or from the class report.',
    );
  const disputed = found.filter(({ isDisputed }) => isDisputed);
  const candidates = disputed.length > 0 ? disputed : found;
  const newest = new Map(candidates.map((one) => [one.path, one]));
  return candidates.filter((one) => repositories.has(one.path) || newest.get(one.path) === one);
}

function resolveAuthors(
  upload: Authorship,
  answer: string,
  roster: readonly LearnerNames[],
  teams: RosterTeams,
): readonly string[] {
  if (isSource(answer)) {
    const authors = listOptions(upload, teams).get(answer);
    if (authors) return authors;
    throw new ClassInputError(
      `"${upload.name}" has no ${answer} authors.`,
      "Answer with a team's name, or with its authors' ids, separated by commas.",
    );
  }
  const students = listStudents(answer, roster);
  if (students.length > 1) return students;
  const parts =
    listMatchingLearners(roster, (one) => one, answer).length > 0 ? [] : splitList(answer);
  // This reports the name in a list that's mistyped or ambiguous.
  if (parts.length > 1 && listMembers(roster, (one) => one, answer).length === 0)
    return [...new Set(parts.map((part) => resolveLearner(roster, (one) => one, part).id))];
  const assignee = resolveAssignee(roster, answer);
  return typeof assignee === 'string' ? teams.listMembers(assignee) : [assignee.id];
}

/** Reads a list of students. It's empty if one is unclear, and "Abel, Ada" is only one. */
function listStudents(answer: string, roster: readonly LearnerNames[]): string[] {
  const parts = splitList(answer);
  if (parts.length < 2) return [];
  const matches = parts.map((part) => listMatchingLearners(roster, (one) => one, part));
  if (matches.some(({ length }) => length !== 1)) return [];
  return [...new Set(matches.map(([student]) => student!.id))];
}

function splitList(answer: string): string[] {
  return answer.split(',').flatMap((part) => part.trim() || []);
}

function isSource(answer: string): answer is AuthorSource {
  return sources.some((source) => source === answer);
}
