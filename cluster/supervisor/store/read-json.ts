import { readFileSync } from 'node:fs';

/**
 * Reads a JSON file. Returns undefined if it's missing or invalid, for example after a power
 * failure.
 */
export function readJson(path: string): unknown {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    return undefined;
  }
}
