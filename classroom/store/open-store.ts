import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as v from 'valibot';
import { courseVersion } from '../../grader/index.ts';
import { writeAtomically } from '../../platform/atomic-write.ts';
import { ClassInputError } from '../inputs/common/class-input-error.ts';
import { fileExists } from '../inputs/common/file-errors.ts';
import { createPrivateFolder, restrictToOwner } from '../inputs/common/private-files.ts';
import type { ClassStore } from './class-store.ts';
import {
  archiveClassFile,
  type FileStore,
  getClassDbPath,
  openFileCopy,
  openFileStore,
} from './file-store.ts';
import type { ClassDatabase } from './postgres/class-database.ts';

const format = 'course/class-place/v1';

/**
 * The content of `database.json` in a class's output folder, which records the database that holds
 * the class. It never includes a password.
 */
const LocationSchema = v.object({ format: v.string(), database: v.string(), class: v.string() });

type ClassLocation = Readonly<v.InferOutput<typeof LocationSchema>>;

/** Options for opening a store, or for moving it to a database. */
export interface StoreOptions {
  /** A PostgreSQL connection URL. */
  readonly database?: string | undefined;
  /** The class's display name in the database. */
  readonly title?: string;
  /**
   * Receives status messages: where a new class is stored, and when the database goes down or comes
   * back.
   */
  readonly log?: (line: string) => void;
}

/** Checks whether two output folders use the same class in a database. */
export function shareStore(a: string, b: string): boolean {
  const location = readLocation(a);
  return location !== null && isDeepStrictEqual(location, readLocation(b));
}

/** Checks whether an output folder contains a class. */
export function hasClass(out: string): boolean {
  return fileExists(getClassDbPath(out)) || fileExists(getLocationPath(out));
}

/**
 * Opens or creates a class's store, as a file in the output folder or in PostgreSQL. If a database
 * is given for a class in a file, the class is moved there.
 */
export async function openStore(out: string, options: StoreOptions = {}): Promise<ClassStore> {
  const location = readLocation(out);
  if (!location && !options.database) return validate(openFileStore(out));
  const database = await connect(location, options);
  return openWithConnection(database, async () => {
    if (location) await requireClass(database, out, location);
    const id = location?.class ?? (await createClass(database, out, options.title ?? 'Class'));
    writeLocation(out, { format, database: database.address, class: id });
    if (!location)
      options.log?.(`The class is stored as "${id}" in the database ${database.address}.`);
    // Archive the file last, so that the class is still in it if the process exits earlier.
    if (fileExists(getClassDbPath(out))) {
      const backupPath = await archiveClassFile(out);
      options.log?.(`It will stay there from now on. Its old file was kept: ${backupPath}`);
    }
    await database.migrate(id);
    return database.open(id);
  });
}

/** Opens a class's store for reading, without migrating or changing what's stored. */
export function openStoreToRead(out: string, options: StoreOptions = {}): Promise<ClassStore> {
  return openUnchanged(out, options, (database, id) => database.openToRead(id));
}

/** Opens a temporary copy of a class's store, for a preview that doesn't affect any grades. */
export function openStoreCopy(out: string, options: StoreOptions = {}): Promise<ClassStore> {
  return openUnchanged(out, options, (database, id) => database.openCopy(id));
}

async function openUnchanged(
  out: string,
  options: StoreOptions,
  open: (database: ClassDatabase, id: string) => Promise<ClassStore>,
): Promise<ClassStore> {
  // Older releases left a week open to other users, and a finished week is only ever read.
  restrictToOwner(out);
  const location = readLocation(out);
  if (!location) return validate(openFileCopy(out));
  const database = await connect(location, options);
  return openWithConnection(database, async () => {
    await requireClass(database, out, location);
    return open(database, location.class);
  });
}

/** Throws ClassInputError, and closes the store, if its data can't be read. */
async function validate(store: ClassStore | FileStore): Promise<ClassStore> {
  try {
    if ('migrated' in store) await store.migrated;
    await store.data.validate();
    return store;
  } catch (error) {
    await store.close();
    throw error;
  }
}

/**
 * Throws ClassInputError if the folder's class isn't in this database. Leaves `database.json`
 * unchanged.
 */
async function requireClass(
  database: ClassDatabase,
  out: string,
  location: ClassLocation,
): Promise<void> {
  if (await database.has(location.class)) return;
  const startOverHint = `To start the class over, without any manual points, delete ${getLocationPath(out)} and run \`class grade\`.`;
  throw new ClassInputError(
    `The class for ${out} isn't in the database ${database.address}.`,
    database.address === location.database
      ? `Was it deleted? ${startOverHint}`
      : `It was in ${location.database}. Set COURSE_DATABASE to that address.\n${startOverHint}`,
  );
}

/** Connects to the database that holds a class, or is about to. */
async function connect(
  location: ClassLocation | null,
  options: StoreOptions,
): Promise<ClassDatabase> {
  const { ClassDatabase } = await import('./postgres/class-database.ts');
  // Prefer the environment variable, which unlike `database.json` can include a password.
  const address = options.database ?? process.env.COURSE_DATABASE ?? location!.database;
  return ClassDatabase.open(address, options);
}

/** Ties the connection to the store: it's closed with the store, or right away if `open` fails. */
async function openWithConnection(
  database: ClassDatabase,
  open: () => Promise<ClassStore>,
): Promise<ClassStore> {
  try {
    const store = await validate(await open());
    const close = async () => {
      await store.close();
      await database.close();
    };
    return { ...store, database: database.address, close };
  } catch (error) {
    await database.close();
    throw error;
  }
}

/** Creates a class in the database and imports the folder's SQLite file, if there is one. */
async function createClass(database: ClassDatabase, out: string, title: string): Promise<string> {
  const id = await database.add(title);
  if (!fileExists(getClassDbPath(out))) return id;
  try {
    const copy = openFileCopy(out);
    await copy.migrated.then(() => database.importFrom(id, copy.tables)).finally(copy.close);
  } catch (error) {
    await database.remove(id);
    throw error;
  }
  return id;
}

function getLocationPath(out: string): string {
  return join(out, 'database.json');
}

/** Returns null unless the folder's class is in a database. Throws ClassInputError. */
export function readLocation(out: string): ClassLocation | null {
  const path = getLocationPath(out);
  if (!fileExists(path)) return null;
  const location = parseLocation(readFileSync(path, 'utf8'));
  if (!location)
    throw new ClassInputError(
      `${path} is damaged. This file records which database holds the class.`,
      `Recreate it: {"format": "${format}", "database": "postgres://USER@HOST/DATABASE", "class": "ID"}. \`class status\` shows the ID.`,
    );
  if (location.format === format) return location;
  throw new ClassInputError(
    `${path} was created by a newer version of the course.`,
    `You're running ${courseVersion}, so upgrade the course.`,
  );
}

function parseLocation(text: string): ClassLocation | null {
  const json = v.pipe(v.string(), v.parseJson(), LocationSchema);
  const { success, output } = v.safeParse(json, text);
  return success ? output : null;
}

function writeLocation(out: string, location: ClassLocation): void {
  createPrivateFolder(out);
  writeAtomically(getLocationPath(out), `${JSON.stringify(location, null, 2)}\n`);
}
