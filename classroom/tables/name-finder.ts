import { addTo } from '../../platform/index.ts';

/** Finds whom a name means: nobody, one, or several when it is in doubt. */
export type NameFinder<T> = (name: string) => readonly T[];

/**
 * Compares ids, logins and addresses as people mean them: first letter for letter, then without regard to capitals, blanks and
 * the way in which accents are stored, then without leading zeros. A looser way counts only where the stricter ones find nobody.
 */
export function nameFinder<T>(
  people: Iterable<T>,
  namesOf: (person: T) => readonly string[],
): NameFinder<T> {
  const all = [...people].map((person) => ({ person, names: namesOf(person) }));
  const indexes = spellings.map((spell) => {
    const found = new Map<string, T[]>();
    for (const { person, names } of all)
      for (const key of new Set(names.map(spell))) if (key !== '') addTo(found, key, person);
    return { spell, found };
  });
  return (name) => {
    for (const { spell, found } of indexes) {
      const meant = found.get(spell(name));
      if (meant) return meant;
    }
    return [];
  };
}

/** True when two names are the same but for capitals, blanks and the way in which accents are stored. */
export function isSameName(one: string, other: string): boolean {
  return foldName(one) === foldName(other);
}

function foldName(name: string): string {
  return name.normalize('NFKC').toLowerCase().replace(/\s+/g, ' ').trim();
}

/** `00123` and `123`: spreadsheets take leading zeros away. */
function foldNumber(name: string): string {
  return foldName(name).replace(/^0+(?=\d+$)/, '');
}

const spellings = [(name: string) => name.trim(), foldName, foldNumber];
