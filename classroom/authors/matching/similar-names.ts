import { distance } from 'fastest-levenshtein';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { teamLabelPattern } from '../../inputs/assignment/team-names.ts';
import { listNameVariants, normalizeId } from '../../inputs/common/normalize.ts';
import type { Owner } from '../../uploads/unpacking/downloads/label.ts';

/** A name preprocessed for repeated comparison. */
interface ParsedName {
  readonly words: readonly string[];
  /** Every rotation of the words, joined without spaces. */
  readonly variants: readonly string[];
  readonly digits: string;
}

/**
 * Finds students whose name, id or team nearly matches an owner's, as with a typo or a middle name.
 * These are only suggestions for the teacher to confirm.
 */
export function findSimilarNames(
  owner: Owner,
  learners: readonly RosterLearner[],
): RosterLearner[] {
  const names = [owner.name, ...owner.ids].map(parseName).filter(({ variants }) => {
    const [first = ''] = variants;
    return first.length >= 5 && !/^\d+$/.test(first);
  });
  return learners.filter((learner) =>
    getParsedNames(learner).some((candidate) => names.some((name) => isSimilar(name, candidate))),
  );
}

const parsedNameCache = new WeakMap<RosterLearner, readonly ParsedName[]>();

function getParsedNames(learner: RosterLearner): readonly ParsedName[] {
  const parsed =
    parsedNameCache.get(learner) ??
    [learner.name, learner.id, normalizeId(learner.group).replace(teamLabelPattern, '')].map(
      parseName,
    );
  parsedNameCache.set(learner, parsed);
  return parsed;
}

function parseName(name: string): ParsedName {
  const words = normalizeId(name)
    .split(/[^\p{L}]+/u)
    .filter((word) => word.length > 1);
  return { words, variants: listNameVariants(name), digits: name.replace(/\D/g, '') };
}

function isSimilar(name: ParsedName, candidate: ParsedName): boolean {
  if (containsAllWords(name, candidate) || containsAllWords(candidate, name)) return true;
  // Digits distinguish people: ann-1 is not ann-2.
  return (
    name.digits === candidate.digits &&
    candidate.variants.some((variant) => isTypo(variant, name.variants[0]!))
  );
}

/**
 * Checks that the shorter name has at least two words and that the longer one contains them all.
 */
function containsAllWords(longer: ParsedName, { words }: ParsedName): boolean {
  return words.length > 1 && words.every((word) => longer.words.includes(word));
}

function isTypo(a: string, b: string): boolean {
  const maxDistance = 1 + a.length / 10;
  return Math.abs(a.length - b.length) <= maxDistance && distance(a, b) <= maxDistance;
}
