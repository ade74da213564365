import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Exercise, secretFiles } from '../exercises/catalog.ts';

/**
 * Writes the reference solutions into a learner's directory. Each file ends with the learner's
 * name, so that one learner's result is never reused for another.
 */
export function writeSolutions(dir: string, exercises: readonly Exercise[], learner: string): void {
  for (const { file, answerKey } of exercises)
    copySolution(join(answerKey, secretFiles.reference), join(dir, file), learner);
}

/** Gives the students of a class the accepted solutions in turn, because real ones differ too. */
export function writeAcceptedSolutions(
  dir: string,
  exercises: readonly Exercise[],
  index: number,
): void {
  for (const { file, answerKey } of exercises) {
    const accepted = join(answerKey, secretFiles.accepted);
    const names = readdirSync(accepted).sort();
    const source = join(accepted, names[index % names.length]!);
    copySolution(source, join(dir, file), `learner ${index}`);
  }
}

function copySolution(source: string, path: string, learner: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, `${readFileSync(source, 'utf8')}// ${learner}\n`);
}
