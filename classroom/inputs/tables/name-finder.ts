/** Returns everyone who matches a name: no one, one person, or several if it's ambiguous. */
export type NameFinder<T> = (name: string) => readonly T[];

/**
 * Creates a lookup for ids, logins and email addresses. It tries an exact match, then ignores case,
 * whitespace and Unicode normalization, then also leading zeros. The first of these to match anyone
 * wins.
 */
export function createNameFinder<T>(
  people: Iterable<T>,
  namesOf: (person: T) => readonly string[],
): NameFinder<T> {
  const all = [...people].map((person) => ({ person, names: namesOf(person) }));
  const indexes = normalizers.map((normalize) => {
    const byKey = new Map<string, T[]>();
    for (const { person, names } of all) {
      for (const key of new Set(names.map(normalize))) {
        if (key !== '') byKey.getOrInsert(key, []).push(person);
      }
    }
    return { normalize, byKey };
  });
  return (name) => {
    for (const { normalize, byKey } of indexes) {
      const matches = byKey.get(normalize(name));
      if (matches) return matches;
    }
    return [];
  };
}

/** Checks whether two names are equal, ignoring case, whitespace and Unicode normalization. */
export function isSameName(a: string, b: string): boolean {
  return normalizeName(a) === normalizeName(b);
}

function normalizeName(name: string): string {
  return name.normalize('NFKC').toLowerCase().replace(/\s+/g, ' ').trim();
}

/** Also strips leading zeros, as spreadsheets do: `00123` matches `123`. */
function normalizeNumber(name: string): string {
  return normalizeName(name).replace(/^0+(?=\d+$)/, '');
}

const normalizers = [(name: string) => name.trim(), normalizeName, normalizeNumber];
