import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles, secretFiles } from '../../exercises/index.ts';
import { getDeclarationsByLine } from './declarations-by-line.ts';
import { findSurvivors } from './find-survivors.ts';
import { type GeneratedMutant, generateMutants } from './generate-mutants.ts';
import { findLearnerLines } from './learner-lines.ts';
import { readMutantExemptions } from './mutant-exemptions.ts';

/** A mutant of an accepted solution that no test catches and that judged.json doesn't exempt. */
export interface UnreviewedSurvivor {
  /** The solution's file name. */
  readonly file: string;
  readonly line: number;
  /** The mutant's key in judged.json: the full source line, followed by the change. */
  readonly name: string;
}

/**
 * Mutates the accepted solutions, because differently structured code exposes gaps in the suite
 * that the reference hides. Returns the survivors that still need review.
 */
export async function mutateAccepted(
  exercise: Exercise,
  onProgress: (done: number, total: number) => void,
): Promise<UnreviewedSurvivor[]> {
  const folder = join(exercise.answerKey, secretFiles.accepted);
  const stub = readFileSync(join(exercise.dir, publicFiles.stub), 'utf8');
  const exemptions = readMutantExemptions(exercise);
  const survivors: UnreviewedSurvivor[] = [];
  for (const file of existsSync(folder) ? readdirSync(folder) : []) {
    const text = readFileSync(join(folder, file), 'utf8');
    const learnerLines = findLearnerLines(stub, text);
    const declarations = getDeclarationsByLine(text);
    const formatMutantName = ({ line, change }: GeneratedMutant) =>
      `${text.split('\n')[line - 1]?.trim()}  ${change}`;
    const isExempt = (mutant: GeneratedMutant) =>
      [formatMutantName(mutant), declarations[mutant.line - 1] ?? ''].some(
        (name) => exemptions[file]?.[name],
      );
    const mutants = (await generateMutants(text)).filter(
      (mutant) => learnerLines.has(mutant.line) && !isExempt(mutant),
    );
    for (const mutant of await findSurvivors(exercise, mutants, onProgress))
      survivors.push({ file, line: mutant.line, name: formatMutantName(mutant) });
  }
  return survivors;
}
