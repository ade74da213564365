import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles } from '../../exercises/index.ts';
import { readSources } from '../solution/sources.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { isFailure } from '../verdict/rules/test-state.ts';

/** Several times the size of any solution. Analyzing more would make the UI stutter. */
const maxSourceBytes = 100_000;

/** Adds likely language traps to a failing record. Any other record doesn't even load the parser. */
export async function withTraps(
  record: ResultRecord,
  root: string,
  { dir, file }: Exercise,
): Promise<ResultRecord> {
  if (!record.problem?.at && !record.tests.some(isFailure)) return record;
  const sources = readSources(root, file);
  const source = sources.get(file);
  if (!source || source.length > maxSourceBytes) return record;
  const others = [...sources].filter(([path]) => path !== file);
  // Each imported file is parsed along with all the others.
  const bytes = [...sources.values()].reduce((sum, { length }) => sum + length, 0);
  const imported = others.length * bytes > maxSourceBytes ? [] : others;
  try {
    const { addTraps } = await import('./find-traps.ts');
    const stub = readFileSync(join(dir, publicFiles.stub), 'utf8');
    const texts = new Map(imported.map(([path, content]) => [path, content.toString()]));
    return addTraps(record, source.toString(), stub, texts);
  } catch {
    // The site may be offline, or the code nested too deeply. Neither should cost the verdict.
    return record;
  }
}

/** Returns whether `withTraps` found anything. */
export function hasTraps({ problem, tests }: ResultRecord): boolean {
  return [problem, ...tests].some((failure) => failure?.trap);
}
