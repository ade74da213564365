import { getNameWords } from '../../inputs/common/name-words.ts';
import { listNameVariants, normalizeId } from '../../inputs/common/normalize.ts';
import type { MatchedLearner } from '../matching/match-learners.ts';
import type { LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';

/** Returns the students who might own an entry that wasn't matched to anyone. */
type OwnerFinder = (unmatched: LoadedAttempt) => readonly LearnerSubmissions[];

/**
 * Creates a finder that looks for a student's id, full name or entry name, as whole words, in the
 * entry's name, its top-level names and its signatures.
 */
export function createNameOwnerFinder(owners: readonly LearnerSubmissions[]): OwnerFinder {
  const aliasLists = owners.map(listAliases);
  return ({ name, contents }) => {
    const topLevelNames = [...contents.files.keys()].map(
      (path) => (contents.archivePrefix + path).split('/')[0]!,
    );
    const runs = new Set(
      [name, ...new Set(topLevelNames), ...contents.signatures].flatMap(listWordRuns),
    );
    return owners.filter((_, index) => aliasLists[index]!.some((alias) => runs.has(alias)));
  };
}

/**
 * Creates a finder for the students named in a file name. With `allowPartial`, a first or last name
 * from the roster is enough.
 */
export function createDocumentOwnerFinder(
  owners: readonly MatchedLearner[],
): (name: string, allowPartial: boolean) => MatchedLearner[] {
  const aliases = owners.map(listAliases);
  const words = owners.map(({ inRoster, person }) => (inRoster ? getNameWords(person.name) : []));
  return (name, allowPartial) => {
    const runs = new Set(listWordRuns(name));
    // Chinese doesn't put a space between a name and the next word.
    const appearsInName = (alias: string) =>
      runs.has(alias) || (/^\p{sc=Han}{2}/u.test(alias) && name.includes(alias));
    const find = (aliasLists: readonly string[][]) =>
      owners.filter((_, index) => aliasLists[index]!.some(appearsInName));
    const named = find(aliases);
    return named.length > 0 || !allowPartial ? named : find(words);
  };
}

function listAliases({ person, ownSubmissions = [] }: MatchedLearner): string[] {
  const ids = [person.id, person.email.split('@')[0]!, ...(person.logins ?? [])];
  const entries = ownSubmissions.flatMap(({ names, isShared }) =>
    isShared ? [] : names.map(stripExtension),
  );
  const names = [
    ...[...ids, ...entries].map((id) => toWords(id).join('')),
    ...listNameVariants(person.name),
  ];
  // A short number is probably a week or a copy number.
  return names.filter((name) => !/^\d{0,3}$/.test(name));
}

/**
 * Creates a finder for classes without a roster, where every entry is a student unless it has a
 * copy suffix such as `(1)`. `hand-in` gives everyone's archive the same name, so there the signature
 * says whose copy it is.
 */
export function createCopyOwnerFinder(owners: readonly LearnerSubmissions[]): OwnerFinder {
  const sorted = owners.toSorted((a, b) => a.person.id.length - b.person.id.length);
  const byOriginal = Map.groupBy(sorted, ({ person }) => stripCopySuffix(person.id));
  return (unmatched) => {
    const name = stripExtension(unmatched.name);
    const original = stripCopySuffix(name);
    const copies = byOriginal.get(original) ?? [];
    const owner =
      original.startsWith('hand-in') && unmatched.contents.signatures.size > 0
        ? copies.find(({ attempts }) => haveSameAuthor(attempts.at(-1)!, unmatched))
        : copies.find(({ person }) => person.id === original);
    return owner && name !== original && owner.person.id !== name ? [owner] : [];
  };
}

function stripCopySuffix(name: string): string {
  return name.replace(/(?<=.)(?:\s*[([]\d+[)\]]|[\s_-]+(?:copy|late|v\d+))$/i, '');
}

/** "Ada Abel" and "Ada Abel, 1001" are the same author. */
function haveSameAuthor(...attempts: [LoadedAttempt, LoadedAttempt]): boolean {
  const [shorter, longer] = attempts
    .map(({ contents }) => [...contents.signatures].flatMap(toWords))
    .sort((a, b) => a.length - b.length);
  return shorter!.length > 0 && shorter!.every((word) => longer!.includes(word));
}

function stripExtension(name: string): string {
  return name.replace(/\.(?:tar\.gz|tgz|tar|zip|bundle|git|ts)$/i, '');
}

function toWords(text: string): string[] {
  return normalizeId(text).match(/\p{L}+|\p{N}+/gu) ?? [];
}

/**
 * Lists every run of adjacent words, joined together. Numbers are never split, so `s10` doesn't
 * match `s101`.
 */
function listWordRuns(text: string): string[] {
  const words = toWords(text);
  return words.flatMap((_, start) =>
    words.slice(start).map((_, extra) => words.slice(start, start + extra + 1).join('')),
  );
}
