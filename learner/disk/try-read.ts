import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';

/** Lists the paths in a directory, or none if it can't be read. */
export function tryList(dir: string): string[] {
  try {
    return readdirSync(dir).map((name) => join(dir, name));
  } catch {
    return [];
  }
}

/** Reads a text file. Returns null if it can't be read. */
export function tryRead(path: string): string | null {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
}

/** Returns null unless `text` is JSON that matches the schema. */
export function tryParseJson<T>(
  schema: v.GenericSchema<unknown, T>,
  text: string | null | undefined,
): T | null {
  const result = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), text);
  return result.success ? result.output : null;
}
