import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, secretFiles } from '../../../exercises/index.ts';
import { hashText, readBuilt, writeBuilt } from '../../../grader/hosting.ts';
import { scanComparedTokens } from '../../../text/index.ts';
import { getReferencePath, getStubPath } from '../../inputs/assignment/project.ts';

/**
 * A hash of a file's tokens. Null if the file adds too little to the stub for a match to mean
 * anything.
 */
export type Fingerprint = string | null;

/** About ten lines of code. Below that, students who work independently write the same thing. */
const minNewTrigrams = 80;
const builtPath = join('dist', 'answer-keys', 'fingerprints.json.gz');

/** Creates a function that fingerprints submissions for one exercise. */
export function createFingerprinter({ dir }: Pick<Exercise, 'dir'>): (text: string) => Fingerprint {
  const stub = listTokens(readFileSync(getStubPath({ dir }), 'utf8'));
  const stubTrigrams = new Set(stub.map((_, index) => trigramAt(stub, index)));
  const placeholderCount = countPlaceholders(stub);
  return (text) => {
    const tokens = listTokens(text);
    // A stub from another version of the course may differ a lot from ours, but it still has all
    // its `NotImplemented` placeholders.
    if (placeholderCount > 0 && countPlaceholders(tokens) >= placeholderCount) return null;
    return hasEnoughNewCode(stubTrigrams, tokens) ? hashText(tokens.join(' ')) : null;
  };
}

/** Returns the fingerprints of an exercise's reference, accepted and released solutions. */
export function getSolutionFingerprints(exercise: Exercise): ReadonlySet<Fingerprint> {
  const built = readBuilt<Record<string, Fingerprint[]>>(builtPath)?.[exercise.id];
  return new Set(built ?? fingerprintSolutions(exercise));
}

/**
 * Writes the fingerprints of all solutions to dist/, because the package only ships the reference
 * solutions.
 */
export function buildFingerprints(exercises: readonly Exercise[]): void {
  const all = exercises.map((exercise) => [exercise.id, fingerprintSolutions(exercise)]);
  writeBuilt(builtPath, Object.fromEntries(all));
}

function fingerprintSolutions(exercise: Exercise): Fingerprint[] {
  const others = [secretFiles.accepted, 'released']
    .map((folder) => join(exercise.answerKey, folder))
    .filter(existsSync)
    .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
  return [getReferencePath(exercise), ...others]
    .filter((path) => path.endsWith('.ts') && existsSync(path))
    .map((path) => readFileSync(path, 'utf8'))
    .map(createFingerprinter(exercise));
}

function listTokens(code: string): string[] {
  return [...scanComparedTokens(code, { loose: true })];
}

function hasEnoughNewCode(stubTrigrams: ReadonlySet<string>, tokens: readonly string[]): boolean {
  const newTrigrams = new Set<string>();
  for (let index = 0; index < tokens.length && newTrigrams.size < minNewTrigrams; index += 1) {
    if (!stubTrigrams.has(trigramAt(tokens, index))) newTrigrams.add(trigramAt(tokens, index));
  }
  return newTrigrams.size >= minNewTrigrams;
}

function trigramAt(tokens: readonly string[], index: number): string {
  return tokens.slice(index, index + 3).join(' ');
}

function countPlaceholders(tokens: readonly string[]): number {
  return tokens.filter((token, index) => token === 'NotImplemented' && tokens[index - 1] === 'new')
    .length;
}
