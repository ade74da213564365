/**
 * The former titles of test groups, by exercise, each with the title that the group has today. They live on in saved progress,
 * stored results, teachers' marks, old stubs and schools' own suites, so an entry is never removed.
 */
export const renamedGroups: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'controllers/replicaset': {
    'Which Pods count': 'Active Pods',
    'Creating once': 'Expectations',
    'Who goes first': 'Deletion order',
    'Waking up': 'Event handlers',
  },
};

/** Returns today's title for a group of tests. Former titles match in any case, because people also type them. */
export function resolveGroup(exercise: string, title: string): string {
  const typed = title.trim().toLowerCase();
  const renamed = Object.entries(renamedGroups[exercise] ?? {});
  return renamed.find(([former]) => former.toLowerCase() === typed)?.[1] ?? title;
}

/** Returns tests, points or marks with today's titles for their groups. */
export function resolveGroups<Item extends { readonly group: string }>(
  exercise: string,
  items: readonly Item[],
): Item[] {
  return items.map((item) => ({ ...item, group: resolveGroup(exercise, item.group) }));
}

/** Returns a table that is keyed by group with today's titles as its keys. */
export function resolveGroupKeys<Value>(
  exercise: string,
  table: Readonly<Record<string, Value>>,
): Record<string, Value> {
  return Object.fromEntries(
    Object.entries(table).map(([group, value]) => [resolveGroup(exercise, group), value]),
  );
}
