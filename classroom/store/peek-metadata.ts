import { existsSync } from 'node:fs';
import type Database from 'libsql';
import { requirePackage } from '../../grader/hosting.ts';
import { getClassDbPath } from './file-store.ts';
import { connect, readLocation, type StoreOptions } from './open-store.ts';

/**
 * Reads class-wide values from the class in `folder`, on behalf of the one in `out`. The teacher
 * didn't name that folder, so its class is never migrated, and no other database is contacted.
 * Returns nothing if there's no class that can be read this way.
 */
export async function peekMetadata(
  folder: string,
  names: readonly string[],
  { out, ...options }: StoreOptions & { readonly out: string },
): Promise<(string | null)[]> {
  const location = readLocation(folder);
  if (!location) return existsSync(getClassDbPath(folder)) ? peekFile(folder, names) : [];
  if (location.database !== readLocation(out)?.database) return [];
  const database = await connect(location, options);
  return database
    .read(location.class, (data) => Promise.all(names.map((name) => data.getMetadata(name))))
    .finally(() => database.close());
}

function peekFile(folder: string, names: readonly string[]): (string | null)[] {
  const Sqlite = requirePackage('libsql') as typeof Database;
  const file = new Sqlite(getClassDbPath(folder), { timeout: 10_000 });
  try {
    const select = file.prepare('select value from facts where name = ?');
    return names.map((name) => (select.all(name) as { value: string }[])[0]?.value ?? null);
  } finally {
    file.close();
  }
}
