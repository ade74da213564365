/** A migration never changes, so this doesn't follow `teamTables`. */
const migratedTables = ['overrides', 'comments', 'overall_comments', 'extensions'] as const;

/** Returns the SQL that adds the columns for an adjustment's team, and fills them in. */
export function addTeams(aggregate: string): string {
  const columns = migratedTables.flatMap((table) => [
    `alter table ${table} add column team text`,
    `alter table ${table} add column members text`,
  ]);
  return [...columns, ...inferTeams(aggregate)].map((statement) => `${statement};\n`).join('');
}

/**
 * Lists the statements that give each adjustment its team. Older releases stored none, but a change
 * for a team has the same time and author in every member's row. Its team is taken to be today's, so
 * that no grade changes. `aggregate` is the database's way to make a JSON array of `mate.id`.
 */
export function inferTeams(aggregate: string): string[] {
  return migratedTables.flatMap((table) => [
    `update ${table} set team = (
  select team from learners where id = ${table}.learner
  and (team <> '' or entry in (select entry from learners group by entry having count(*) > 1))
) where (at_ms, coalesce(author, '')) in (
  select at_ms, coalesce(author, '') from ${table} group by 1, 2 having count(distinct learner) > 1
)`,
    `update ${table} set members = (
  select ${aggregate} from learners as own join learners as mate on mate.team = own.team
  where own.id = ${table}.learner and (own.team <> '' or mate.entry = own.entry)
) where team is not null`,
  ]);
}
