import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { decodeText } from '../../text/index.ts';
import { unlessMissing } from './disk-errors.ts';

/** Lists the paths in a directory, or none if it can't be read. */
export function tryList(dir: string): string[] {
  try {
    return readdirSync(dir).map((name) => join(dir, name));
  } catch {
    return [];
  }
}

/** Reads a text file. Returns null if it doesn't exist, and throws for any other problem. */
export function readIfExists(path: string): string | null {
  return unlessMissing(() => readFileSync(path, 'utf8'), null);
}

/** Reads a text file. Returns null if it can't be read. */
export function tryRead(path: string): string | null {
  try {
    return decodeText(readFileSync(path));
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
