import { listNameVariants, normalizeId } from '../matching/normalize.ts';
import type { Seat } from '../matching/seat-learners.ts';
import { namesIn } from '../matching/shared-name.ts';
import type { LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';

/** The learners from whom an entry can be, although it was not given to them. */
type FindOwners = (stray: LoadedAttempt) => readonly LearnerSubmissions[];

/** Those whose id, whole name or own entry stands between separators in the name of an entry, of something at its top, or in its signature. */
export function ownersByName(owners: readonly LearnerSubmissions[]): FindOwners {
  const known = owners.map(listAliases);
  return ({ name, contents }) => {
    const tops = [...contents.files.keys()].map((path) => (contents.wrapper + path).split('/')[0]!);
    const runs = new Set([name, ...new Set(tops), ...contents.signatures].flatMap(listRuns));
    return owners.filter((_, index) => known[index]!.some((one) => runs.has(one)));
  };
}

/** The same for a document, where with `allowPartial` a first or last name from the roster is enough. */
export function ownersOfDocument(
  owners: readonly Seat[],
): (name: string, allowPartial: boolean) => Seat[] {
  const aliases = owners.map(listAliases);
  const words = owners.map(({ inRoster, person }) => (inRoster ? namesIn(person.name) : []));
  return (name, allowPartial) => {
    const runs = new Set(listRuns(name));
    // Chinese has no spaces between a name and the next word.
    const isIn = (one: string) =>
      runs.has(one) || (/^\p{sc=Han}{2}/u.test(one) && name.includes(one));
    const find = (known: readonly string[][]) =>
      owners.filter((_, index) => known[index]!.some(isIn));
    const named = find(aliases);
    return named.length > 0 || !allowPartial ? named : find(words);
  };
}

function listAliases({ person, handIns }: Seat): string[] {
  const ids = [person.id, person.email.split('@')[0]!, ...(person.logins ?? [])];
  const entries = handIns.flatMap(({ names, isShared }) => (isShared ? [] : names.map(stemOf)));
  const names = [
    ...[...ids, ...entries].map((id) => wordsOf(id).join('')),
    ...listNameVariants(person.name),
  ];
  // A short number is that of a week or a copy.
  return names.filter((name) => !/^\d{0,3}$/.test(name));
}

/** Without a roster, each entry is a learner, and only the mark of a copy tells otherwise. */
export function ownersOfCopy(owners: readonly LearnerSubmissions[]): FindOwners {
  const byId = new Map(owners.map((owner) => [owner.person.id, owner]));
  return ({ name }) => {
    const [, original = ''] =
      /^(.+?)(?:\s*[([]\d+[)\]]|[\s_-]+(?:copy|late|v\d+))$/i.exec(stemOf(name)) ?? [];
    return byId.has(original) ? [byId.get(original)!] : [];
  };
}

function stemOf(name: string): string {
  return name.replace(/\.(?:tar\.gz|tgz|tar|zip|bundle|git|ts)$/i, '');
}

function wordsOf(text: string): string[] {
  return normalizeId(text).match(/\p{L}+|\p{N}+/gu) ?? [];
}

/** All runs of neighbouring words, joined. A number goes on with the word before it only as a whole: `s10` is not in `s101`. */
function listRuns(text: string): string[] {
  const words = wordsOf(text);
  return words.flatMap((_, start) =>
    words.slice(start).map((_, more) => words.slice(start, start + more + 1).join('')),
  );
}
