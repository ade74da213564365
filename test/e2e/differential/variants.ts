import type { Exercise } from '../../../exercises/catalog.ts';
import {
  applyMutant,
  readKillableMutants,
  readReferenceSource,
} from '../../../grader/engine/testing/exercises.ts';
import { type Random, seededRandom } from '../../../libraries/kit/random.ts';
import { type Files, layouts } from './layouts.ts';
import { Source } from './source.ts';
import { formats, type Limitation, limitations, mistakes, type Rewrite, styles } from './styles.ts';

/** An exercise's reference solution after some rewrites. */
export interface Variant {
  readonly exercise: Exercise;
  readonly rewrites: string[];
  files: Files;
  isCorrect: boolean;
  limitation?: Limitation;
}

/** Each style is applied to this share of the exercises, if it fits that many. */
const styleShare = 1 / 5;
/** Each mistake and limitation appears once for this many exercises. */
const exercisesPerFailure = 24;
/** The only exercise that `a Map keyed by objects` applies to, so it mustn't fail for other reasons. */
const identityExercise = 'scheduler/pod-affinity-and-spread';

/** Returns one variant of each exercise. They fit in one workspace, and the core ones should pass. */
export async function createVariants(
  exercises: readonly Exercise[],
  seed: number,
): Promise<Variant[]> {
  const random = seededRandom(seed);
  const variants = exercises.map((exercise): Variant => {
    const files = { [exercise.file]: readReferenceSource(exercise) };
    return { exercise, rewrites: [], files, isCorrect: true };
  });
  await addFailures(variants, random);
  addStyles(variants, styles, random);
  addLayouts(variants, random);
  addStyles(variants, formats, random);
  return variants;
}

function shouldPassEverywhere({ isCorrect, limitation }: Variant): boolean {
  return isCorrect && !limitation;
}

async function addFailures(variants: readonly Variant[], random: Random): Promise<void> {
  const candidates = shuffle(variants, random).filter(
    ({ exercise }) => !exercise.heart && exercise.id !== identityExercise,
  );
  const take = () => candidates.splice(0, Math.ceil(variants.length / exercisesPerFailure));
  for (const [name, limitation] of Object.entries(limitations)) {
    for (const variant of take()) {
      if (applyRewrite(variant, name, limitation.rewrite)) variant.limitation = limitation;
    }
  }
  for (const [name, rewrite] of Object.entries(mistakes)) {
    for (const variant of take()) variant.isCorrect = !applyRewrite(variant, name, rewrite);
  }
  for (const variant of take()) {
    const mutant = shuffle(await readKillableMutants(variant.exercise), random)[0]!;
    const mutate = () => applyMutant(variant.exercise, mutant);
    variant.isCorrect = !applyRewrite(variant, `the mutant ${mutant.name}`, mutate);
  }
}

/** Only passing variants count toward a style's share, because a failure may hide its effect. */
function addStyles(variants: readonly Variant[], table: typeof styles, random: Random): void {
  for (const [name, rewrite] of Object.entries(table)) {
    let remaining = variants.length * styleShare;
    for (const variant of shuffle(variants, random)) {
      if (remaining > 0 && applyRewrite(variant, name, rewrite) && shouldPassEverywhere(variant))
        remaining--;
    }
  }
}

/** Gives each variant the least recently used layout that fits, without overwriting other files. */
function addLayouts(variants: readonly Variant[], random: Random): void {
  const queue = Object.entries(layouts);
  const passingFirst = shuffle(variants, random).sort(
    (a, b) => Number(shouldPassEverywhere(b)) - Number(shouldPassEverywhere(a)),
  );
  for (const variant of passingFirst) {
    const source = new Source(variant.files[variant.exercise.file]!);
    const isTaken = (path: string) =>
      variants.some((other) => other !== variant && path in other.files);
    for (const [index, [name, layout]] of queue.entries()) {
      const files = layout(source, variant.exercise.id);
      if (!files || Object.keys(files).some(isTaken)) continue;
      variant.files = files;
      variant.rewrites.push(name);
      queue.push(...queue.splice(index, 1));
      break;
    }
  }
}

/** Rewrites each of the variant's files, and returns whether any of them changed. */
function applyRewrite(variant: Variant, name: string, rewrite: Rewrite): boolean {
  const entries = Object.entries(variant.files).map(
    ([path, text]) => [path, rewrite(new Source(text))] as const,
  );
  if (entries.every(([path, text]) => text === variant.files[path])) return false;
  variant.files = Object.fromEntries(entries);
  variant.rewrites.push(name);
  return true;
}

function shuffle<T>(items: readonly T[], random: Random): T[] {
  const rest = [...items];
  return items.flatMap(() => rest.splice(random.intn(rest.length), 1));
}
