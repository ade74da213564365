import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles, secretFiles } from '../../exercises/index.ts';
import { namePartsByLine } from './code-parts.ts';
import { findSurvivors } from './find-survivors.ts';
import { readJudged } from './judged.ts';
import { type MachineMutant, machineMutants } from './machine-mutants.ts';
import { findOwnLines } from './own-lines.ts';

/** A change of an accepted solution that no test notices, and that nobody has judged. */
export interface OpenSurvivor {
  /** Name of the solution's file. */
  readonly file: string;
  readonly line: number;
  /** How judged.json names it: the whole line, then the change. */
  readonly name: string;
}

/** Mutates what others have written: code of another shape shows gaps that the reference hides. Gives what is to be judged. */
export async function mutateAccepted(
  exercise: Exercise,
  progress: (done: number, all: number) => void,
): Promise<OpenSurvivor[]> {
  const folder = join(exercise.answerKey, secretFiles.accepted);
  const stub = readFileSync(join(exercise.dir, publicFiles.stub), 'utf8');
  const judged = readJudged(exercise);
  const open: OpenSurvivor[] = [];
  for (const file of existsSync(folder) ? readdirSync(folder) : []) {
    const text = readFileSync(join(folder, file), 'utf8');
    const own = findOwnLines(stub, text);
    const parts = namePartsByLine(text);
    const nameOf = ({ line, change }: MachineMutant) =>
      `${text.split('\n')[line - 1]?.trim()}  ${change}`;
    const isJudged = (mutant: MachineMutant) =>
      [nameOf(mutant), parts[mutant.line - 1] ?? ''].some((name) => judged[file]?.[name]);
    const mutants = (await machineMutants(text)).filter(
      (mutant) => own.has(mutant.line) && !isJudged(mutant),
    );
    for (const mutant of await findSurvivors(exercise, mutants, progress))
      open.push({ file, line: mutant.line, name: nameOf(mutant) });
  }
  return open;
}
