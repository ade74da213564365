import { existsSync, readFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import writeFileAtomic from 'write-file-atomic';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { ClassStore } from './class-store.ts';
import {
  classFile,
  openFileCopy,
  openFileStore,
  putFileAside,
  readFileTables,
} from './file-store.ts';
import type { ClassDatabase } from './postgres/class-database.ts';

const format = 'course/class-place/v1';

/** Says in which database a class is. It lies in the class's output folder, and names no password. */
interface Place {
  readonly format: typeof format;
  readonly database: string;
  readonly class: string;
}

/** Where a class shall be kept, if not where it was. */
export interface StoreOptions {
  /** The address of a PostgreSQL database. */
  readonly database?: string | undefined;
  /** What people call the class in it. */
  readonly title?: string;
  /** Hears where a new class is, that a database is gone, and that it is back. */
  readonly tell?: (line: string) => void;
}

/** Whether an output folder belongs to a class. */
export function hasClass(out: string): boolean {
  return existsSync(classFile(out)) || existsSync(placeFile(out));
}

/** Opens a class's store, or begins one: a file in the output folder, or a database. A class that began in a file can move. */
export async function openStore(out: string, options: StoreOptions = {}): Promise<ClassStore> {
  const place = readPlace(out);
  if (!place && !options.database) return openFileStore(out);
  const database = await connect(place, options);
  return closeWith(database, async () => {
    if (place) await requireIn(database, out, place);
    const id = place?.class ?? (await beginIn(database, out, options.title ?? 'Class'));
    await writePlace(out, { format, database: database.address, class: id });
    if (!place)
      options.tell?.(`The class is stored as "${id}" in the database ${database.address}.`);
    // Only now: where the program ends before, the class is still in its file.
    if (existsSync(classFile(out))) {
      const old = putFileAside(out);
      options.tell?.(`It will stay there from now on. Its old file was kept: ${old}`);
    }
    await database.migrate(id);
    return database.open(id);
  });
}

/** Opens the store of a class where it is: one that is in a file does not move. */
export function openStoreInPlace(out: string, options: StoreOptions = {}): Promise<ClassStore> {
  return openStore(out, readPlace(out) ? options : {});
}

/** Opens a copy of a class's store: nothing that happens in it counts. */
export async function openStoreCopy(out: string, options: StoreOptions = {}): Promise<ClassStore> {
  const place = readPlace(out);
  if (!place) return openFileCopy(out);
  const database = await connect(place, options);
  return closeWith(database, async () => {
    await requireIn(database, out, place);
    await database.migrate(place.class);
    return database.openCopy(place.class);
  });
}

/** Throws ClassInputError where the class of a folder is not in a database. The folder still says where it was. */
async function requireIn(database: ClassDatabase, out: string, place: Place): Promise<void> {
  if (await database.has(place.class)) return;
  const beginAgain = `To start the class over, without any manual points, delete ${placeFile(out)} and run \`class grade\`.`;
  throw new ClassInputError(
    `The class for ${out} isn't in the database ${database.address}.`,
    database.address === place.database
      ? `Was it deleted? ${beginAgain}`
      : `It was in ${place.database}. Set COURSE_DATABASE to that address.\n${beginAgain}`,
  );
}

async function connect(place: Place | null, options: StoreOptions): Promise<ClassDatabase> {
  const { ClassDatabase } = await import('./postgres/class-database.ts');
  // The note has no password, and the variable can have one.
  const address = options.database ?? process.env.COURSE_DATABASE ?? place!.database;
  return ClassDatabase.open(address, options);
}

/** The connection ends with the store, and when there is none. */
async function closeWith(
  database: ClassDatabase,
  open: () => Promise<ClassStore>,
): Promise<ClassStore> {
  try {
    const store = await open();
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

/** Makes a class in the database, with all that the folder's file knows of it. */
async function beginIn(database: ClassDatabase, out: string, title: string): Promise<string> {
  const id = await database.add(title);
  if (!existsSync(classFile(out))) return id;
  try {
    await readFileTables(out, (tables) => database.fill(id, tables));
  } catch (error) {
    await database.remove(id);
    throw error;
  }
  return id;
}

function placeFile(out: string): string {
  return join(out, 'database.json');
}

function readPlace(out: string): Place | null {
  const path = placeFile(out);
  if (!existsSync(path)) return null;
  const place = parsePlace(readFileSync(path, 'utf8'));
  if (!place)
    throw new ClassInputError(
      `${path} is damaged. This file records which database holds the class.`,
      `Recreate it: {"format": "${format}", "database": "postgres://USER@HOST/DATABASE", "class": "ID"}. \`class status\` shows the ID.`,
    );
  if (place.format === format) return place;
  throw new ClassInputError(
    `${path} was created by a newer version of the course.`,
    'Use that version or a newer one.',
  );
}

function parsePlace(text: string): Place | null {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

async function writePlace(out: string, place: Place): Promise<void> {
  await mkdir(out, { recursive: true });
  await writeFileAtomic(placeFile(out), `${JSON.stringify(place, null, 2)}\n`);
}
