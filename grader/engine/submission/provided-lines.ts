import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles } from '../../../exercises/index.ts';

const cache = new Map<string, ReadonlySet<string>>();

/**
 * Returns the trimmed lines that an exercise's stub provides. `NotImplemented` lines are left out,
 * since that's where the learner writes.
 */
export function readProvidedLines({ dir }: Pick<Exercise, 'dir'>): ReadonlySet<string> {
  const lines = cache.get(dir) ?? readLines(join(dir, publicFiles.stub));
  cache.set(dir, lines);
  return lines;
}

function readLines(stub: string): ReadonlySet<string> {
  const text = existsSync(stub) ? readFileSync(stub, 'utf8') : '';
  const lines = text.split('\n').map((line) => line.trim());
  return new Set(lines.filter((line) => !line.includes('NotImplemented(')));
}
