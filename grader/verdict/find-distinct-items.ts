/** How many items are inspected, and how many fields of each. */
const limits = { items: 100, fields: 60 };

/**
 * Returns the indexes of the items worth showing from a long array: the first of each kind. Two
 * items are of the same kind if they differ only in identifying fields, meaning fields that vary
 * across most items.
 */
export function findDistinctItems(items: readonly unknown[]): ReadonlySet<number> {
  const fields = items.slice(0, limits.items).map((item) => new Map(listLeaves(item)));
  const values = new Map<string, Set<unknown>>();
  for (const itemFields of fields) {
    for (const [name, value] of itemFields) {
      const seen = values.get(name) ?? new Set();
      values.set(name, seen.add(value));
    }
  }
  const isIdentifying = (name: string) => values.get(name)!.size > fields.length / 2;
  const kinds = new Map<string, number>();
  for (const [i, itemFields] of fields.entries()) {
    const kind = [...itemFields]
      .map(([name, value]) => (isIdentifying(name) ? name : `${name}=${value}`))
      .join();
    if (!kinds.has(kind)) kinds.set(kind, i);
  }
  return new Set(kinds.values());
}

/** Flattens a value into its primitive leaves and their paths. */
function listLeaves(
  value: unknown,
  path = '',
  leaves: [string, unknown][] = [],
): [string, unknown][] {
  if (leaves.length >= limits.fields) return leaves;
  if (typeof value !== 'object' || value === null) {
    leaves.push([path, value]);
  } else {
    for (const [key, item] of Object.entries(value)) listLeaves(item, `${path}.${key}`, leaves);
  }
  return leaves;
}
