import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Exercise, readCatalog, secretFiles } from '../../../exercises/catalog.ts';
import type { Mutant } from '../../author/mutant.ts';
import { readMutants } from '../../author/read-mutants.ts';

/** A course with a single exercise, for the grader's own tests. */
export const fixtureRoot = fileURLToPath(new URL('./fixture', import.meta.url));

/** The fixture exercise. It uses every kind of value that can cross the sandbox boundary. */
export const notebook: Exercise = readCatalog(fixtureRoot)[0]!;

/** Returns the source of an exercise's reference solution. */
export function readReferenceSource({ answerKey }: Exercise): string {
  return readFileSync(join(answerKey, secretFiles.reference), 'utf8');
}

/** Returns an exercise's named mutants, except those that are equivalent to the reference. */
export async function readKillableMutants({ answerKey }: Exercise): Promise<Mutant[]> {
  const mutants = await readMutants(join(answerKey, secretFiles.mutants));
  return mutants.filter(({ equivalent }) => equivalent === undefined);
}

/** Returns the reference solution's source with the mutation applied. */
export function applyMutant(exercise: Exercise, { find, replace }: Mutant): string {
  return readReferenceSource(exercise).replace(find, () => replace);
}
