import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles } from '../../exercises/index.ts';
import type { Grader } from '../engine/grader.ts';
import { readSources } from '../solution/sources.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { isFailure } from '../verdict/rules/test-state.ts';

/** Several times the size of any solution. Analyzing more would make the UI stutter. */
const maxSourceBytes = 100_000;

/** Adds likely language traps to a failing record. Any other record doesn't even load the parser. */
export async function withTraps(
  record: ResultRecord,
  root: string,
  exercise: Exercise,
  grader: Pick<Grader, 'grade'>,
  signal?: AbortSignal,
): Promise<ResultRecord> {
  const { dir, file } = exercise;
  if (!record.problem?.at && !record.tests.some(isFailure)) return record;
  const sources = readSources(root, file);
  const source = sources.get(file);
  if (!source || source.length > maxSourceBytes) return record;
  const others = [...sources].filter(([path]) => path !== file);
  // Each imported file is parsed along with all the others.
  const bytes = [...sources.values()].reduce((sum, { length }) => sum + length, 0);
  const imported = others.length * bytes > maxSourceBytes ? [] : others;
  try {
    const { addConfirmedTraps } = await import('./confirm-traps.ts');
    const stub = readFileSync(join(dir, publicFiles.stub), 'utf8');
    const texts = new Map(imported.map(([path, content]) => [path, content.toString()]));
    const request = { exercise, root, seed: record.seed, ...(signal && { signal }) };
    // A trace turns off the diagnosis of failures, which would only cost time here.
    const regrade = (text: string) => grader.grade({ ...request, source: text, trace: true });
    return await addConfirmedTraps(
      record,
      { source: source.toString(), stub, imported: texts },
      regrade,
    );
  } catch {
    // The site may be offline, the code nested too deeply, or the grading canceled. None of
    // that should cost the verdict.
    return record;
  }
}

/** Returns whether `withTraps` found anything. */
export function hasTraps({ problem, tests }: ResultRecord): boolean {
  return [problem, ...tests].some((failure) => failure?.trap);
}
