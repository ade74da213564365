import * as v from 'valibot';
import { ClassInputError } from './class-input-error.ts';

/** The schema of a list that its readers may not change. */
export function listOf<Item extends v.GenericSchema>(
  item: Item,
): v.GenericSchema<readonly v.InferInput<Item>[], readonly v.InferOutput<Item>[]> {
  return v.array(item) as never;
}

/** The schema of one entry of a map that's stored as a list. */
export function pairOf<Value extends v.GenericSchema>(
  value: Value,
): v.GenericSchema<unknown, readonly [string, v.InferOutput<Value>]> {
  return v.tuple([v.string(), value]) as never;
}

/** Parses and validates JSON from one of a class's tables. Throws ClassInputError. */
export function parseStored<Schema extends v.GenericSchema>(
  schema: Schema,
  text: unknown,
  name: string,
): v.InferOutput<Schema> {
  try {
    return v.parse(schema, JSON.parse(String(text)));
  } catch (error) {
    throw unreadableDataError(name, error as Error);
  }
}

/** The error for stored data that isn't what any version of the course writes. */
export function unreadableDataError(name: string, cause: Error): ClassInputError {
  const path = v.isValiError(cause) && v.getDotPath(cause.issues[0]);
  const error = new ClassInputError(
    `The class's record of ${name} can't be read${path ? ` at ${path}` : ''}: ${cause.message}.`,
    'If a newer version of the course graded this class, upgrade. Otherwise, restore the class from a backup, or grade into a new --out folder.',
  );
  return Object.assign(error, { cause });
}
