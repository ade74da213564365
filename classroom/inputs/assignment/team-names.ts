import { listNameVariants, normalizeId } from '../common/normalize.ts';
import { formatIdentity } from './identity.ts';

const labels = ['team', 'group', 'gruppe', 'groupe', 'grupo', 'equipe', 'equipo'];

/** Matches the "team" in a normalized name such as `team raft` or `team3`. */
export const teamLabelPattern = new RegExp(`^(?:${labels.join('|')})(?:[ _#.-]+|(?=\\d))`);

/** A team that was split by section is named like `Monday / 1`. */
export const sectionSeparator = ' / ';

/** One way to compare a team's name with what someone wrote. */
interface NameMatcher {
  readonly listKeys: (name: string) => string[];
  readonly toKey: (query: string) => string;
}

/** Ordered from strict to loose. */
const matchers: readonly NameMatcher[] = [
  { listKeys: (name) => [name, formatTeam(name)], toKey: (query) => query },
  { listKeys: (name) => [name, formatTeam(name)].map(normalizeId), toKey: normalizeId },
  { listKeys: (name) => listForms(name, (own) => [own]), toKey: joinTeamName },
  { listKeys: listNameVariants, toKey: normalizeId },
];

const aliasMatcher: NameMatcher = {
  listKeys: (name) => listForms(name, listTeamAliases),
  toKey: joinTeamName,
};

/** Looks up students by their team's name. */
export class TeamNames<Student> {
  readonly #members: ReadonlyMap<NameMatcher, Map<string, Student[]>> = new Map(
    [...matchers, aliasMatcher].map((matcher) => [matcher, new Map()]),
  );

  constructor(students: readonly Student[], getTeam: (student: Student) => string | undefined) {
    for (const student of students.filter(getTeam)) {
      for (const [{ listKeys }, members] of this.#members) {
        for (const key of new Set(listKeys(getTeam(student)!))) {
          if (key !== '') members.getOrInsert(key, []).push(student);
        }
      }
    }
  }

  /** Returns the members of the teams whose name matches best. An alias can be any word or number. */
  find(query: string, { withAliases = true } = {}): readonly Student[] {
    for (const [matcher, members] of this.#members) {
      if (members.size === 0 || (matcher === aliasMatcher && !withAliases)) continue;
      const found = members.get(matcher.toKey(query));
      if (found) return found;
    }
    return [];
  }
}

/** Joins each spelling of a team's name. A section's team goes by those with or without the section. */
function listForms(name: string, listSpellings: (own: string) => string[]): string[] {
  const parts = name.split(sectionSeparator);
  const own = parts.pop()!;
  const section = parts.join(' ');
  return listSpellings(own)
    .flatMap((one) => (section ? [one, `${section} ${one}`, `${one} ${section}`] : one))
    .map(joinTeamName);
}

/** Lists what else a team may call itself: "Raft" for "Team Raft", and "Team 3" for "3". */
function listTeamAliases(name: string): string[] {
  const [, bare] = normalizeId(name).split(teamLabelPattern);
  const withoutUmlauts = name.normalize('NFD').replaceAll('\u0308', 'e');
  return [withoutUmlauts, ...(bare ? [bare] : labels.map((label) => `${label} ${name}`))];
}

/** Joins a name's words, but keeps its numbers apart, because `Team 1 (2)` isn't Team 12. */
export function joinTeamName(name: string): string {
  const words = (normalizeId(name).match(/\p{L}+|\p{N}+/gu) ?? []).map(normalizeId);
  return words.join(' ').replace(/(?<!\d) | (?!\d)/g, '');
}

/**
 * Returns what all spellings of one team's name have in common. Unlike `joinTeamName`, it keeps the
 * symbols that tell teams apart, as in "C++" and "C#".
 */
export function normalizeTeamName(name: string): string {
  const spaced = name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/(?<!\d)0+(?=\d)/g, '');
  return spaced.replace(/(?<=\p{L})[\s_#-]+(?=[\p{L}\d])|(?<=\d)[\s_-]+(?=\p{L})/gu, '');
}

/** Names a team in questions and answers, so that it can't be taken for a student. */
export function formatTeam(name: string): string {
  return formatIdentity({ id: 'team', name });
}
