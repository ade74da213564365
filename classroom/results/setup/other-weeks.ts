import { basename, dirname, join } from 'node:path';
import {
  hasClass,
  openStoreToRead,
  readLocation,
  type StoreOptions,
} from '../../store/open-store.ts';
import { redactPassword } from '../../store/postgres/address.ts';
import { listDirNames } from '../../uploads/unpacking/entry.ts';
import { isCopy, readWeekInputs, type WeekInputs } from './graded-inputs.ts';

/**
 * Lists the folders that could hold a term's other weeks, whether they're laid out like
 * `results/week-2` or like `week-2/results`.
 */
function listNearbyFolders(out: string): string[] {
  const cousins = listChildren(dirname(dirname(out))).map((path) => join(path, basename(out)));
  return [...listChildren(dirname(out)), ...cousins].filter((folder) => folder !== out);
}

/** Like `listNearbyWeeks` for a graded week, but without its copies. */
export async function listOtherWeeks(
  week: WeekInputs,
  options?: StoreOptions,
  onUnreadable?: (folder: string, error: Error) => void,
): Promise<WeekInputs[]> {
  const nearby = await listNearbyWeeks(week.setup.out, options, onUnreadable);
  return nearby.filter((other) => !isCopy(other, week));
}

/**
 * Reads what the weeks near `out` were graded with. A class that can't be read is skipped, which can
 * only make this week look out of date, or repeat a question.
 */
export async function listNearbyWeeks(
  out: string,
  { database }: StoreOptions = {},
  onUnreadable?: (folder: string, error: Error) => void,
): Promise<WeekInputs[]> {
  const weeks: WeekInputs[] = [];
  for (const folder of listNearbyFolders(out)) {
    const other = await readOtherWeek(folder, out, { database }).catch((error: Error) => {
      // Anything else may be a stranger's folder, which must not get in this week's way.
      if (isNamedAlike(folder, out)) onUnreadable?.(folder, error);
    });
    if (other) weeks.push(other);
  }
  return weeks;
}

/** Returns whether two paths only differ in their numbers. */
export function isNamedAlike(a: string, b: string): boolean {
  return a.replace(/\d+/g, '') === b.replace(/\d+/g, '');
}

/** The teacher didn't name the folder, so no database is contacted except the one that `out` uses. */
async function readOtherWeek(
  folder: string,
  out: string,
  options: StoreOptions,
): Promise<WeekInputs | null> {
  const address = readLocation(folder)?.database;
  const ownAddress =
    readLocation(out)?.database ?? (options.database && redactPassword(options.database));
  if (!hasClass(folder) || (address && address !== ownAddress)) return null;
  const store = await openStoreToRead(folder, options);
  return readWeekInputs(store.data, folder).finally(store.close);
}

/** Compares two weeks by their deadlines, or else by their folders' names. */
export function isLaterWeek(a: WeekInputs, b: WeekInputs): boolean {
  const byDeadline = (a.rules.dueMs ?? Number.NaN) - (b.rules.dueMs ?? Number.NaN);
  return (byDeadline || a.setup.out.localeCompare(b.setup.out, 'en', { numeric: true })) > 0;
}

/** Lists the paths in a folder, or none if it can't be read. */
export function listChildren(folder: string): string[] {
  return listDirNames(folder).map((name) => join(folder, name));
}
