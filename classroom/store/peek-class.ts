import { existsSync } from 'node:fs';
import { ClassData } from './class-data.ts';
import { getClassDbPath } from './file-store.ts';
import { connect, readLocation, type StoreOptions } from './open-store.ts';
import { SqliteDatabase } from './sqlite-database.ts';
import { StoreFile } from './store-file.ts';

/**
 * Reads from the class in `folder`, on behalf of the one in `out`. The teacher didn't name that
 * folder, so its class is never migrated, and no other database is contacted. Returns null if
 * there's no class that can be read this way.
 */
export async function peekClass<T>(
  folder: string,
  { out, ...options }: StoreOptions & { readonly out: string },
  read: (data: ClassData) => Promise<T>,
): Promise<T | null> {
  const location = readLocation(folder);
  if (location && location.database === readLocation(out)?.database) {
    const database = await connect(location, options);
    return database.read(location.class, read).finally(() => database.close());
  }
  if (!existsSync(getClassDbPath(folder))) return null;
  const file = new StoreFile(getClassDbPath(folder), { asIs: true });
  return read(new ClassData(new SqliteDatabase(file))).finally(() => file.close());
}
