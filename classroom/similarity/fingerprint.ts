import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles, secretFiles } from '../../exercises/index.ts';
import { hashText, readBuilt, writeBuilt } from '../../grader/hosting.ts';
import { listBareTokens } from '../../text/index.ts';

/** Equal for files with equal tokens. Null for a file that has too little beyond its stub to say anything. */
export type Fingerprint = string | null;

/** About ten lines. Below that, learners who work alone write the same. */
const leastNewTriples = 80;
const builtPath = join('dist', 'answer-keys', 'fingerprints.json.gz');

/** Takes the fingerprints of files that were written for one exercise. */
export function fingerprinter({ dir }: Pick<Exercise, 'dir'>): (text: string) => Fingerprint {
  const stub = listBareTokens(readFileSync(join(dir, publicFiles.stub), 'utf8'));
  const given = new Set(stub.map((_, at) => tripleAt(stub, at)));
  const gaps = countGaps(stub);
  return (text) => {
    const tokens = listBareTokens(text);
    // The stub of another version of the course can differ much from ours, but its gaps are all open.
    if (gaps > 0 && countGaps(tokens) >= gaps) return null;
    return hasEnoughBeyond(given, tokens) ? hashText(tokens.join(' ')) : null;
  };
}

/** The fingerprints of an exercise's reference, accepted solutions and released ones. */
export function solutionFingerprints(exercise: Exercise): ReadonlySet<Fingerprint> {
  const built = readBuilt<Record<string, Fingerprint[]>>(builtPath)?.[exercise.id];
  return new Set(built ?? fingerprintSolutions(exercise));
}

/** Puts the fingerprints of all solutions into dist/, because the package ships only the references. */
export function buildFingerprints(exercises: readonly Exercise[]): void {
  const all = exercises.map((exercise) => [exercise.id, fingerprintSolutions(exercise)]);
  writeBuilt(builtPath, Object.fromEntries(all));
}

function fingerprintSolutions(exercise: Exercise): Fingerprint[] {
  const others = [secretFiles.accepted, 'released']
    .map((folder) => join(exercise.answerKey, folder))
    .filter(existsSync)
    .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
  return [join(exercise.answerKey, secretFiles.reference), ...others]
    .filter((path) => path.endsWith('.ts') && existsSync(path))
    .map((path) => readFileSync(path, 'utf8'))
    .map(fingerprinter(exercise));
}

function hasEnoughBeyond(given: ReadonlySet<string>, tokens: readonly string[]): boolean {
  const own = new Set<string>();
  for (let at = 0; at < tokens.length && own.size < leastNewTriples; at += 1)
    if (!given.has(tripleAt(tokens, at))) own.add(tripleAt(tokens, at));
  return own.size >= leastNewTriples;
}

function tripleAt(tokens: readonly string[], at: number): string {
  return tokens.slice(at, at + 3).join(' ');
}

function countGaps(tokens: readonly string[]): number {
  return tokens.filter((token, at) => token === 'NotImplemented' && tokens[at - 1] === 'new')
    .length;
}
