import { applyChanges, listFields } from '../changes.ts';
import type { Sequence } from './sequence.ts';

/** Returns whether a smaller sequence still fails in the same way. */
type StillFails = (sequence: Sequence) => Promise<boolean>;

const wholeWrite = /^writes\[\d+\]$/;
const optionOrField = /^writes\[\d+\]\.(?!verb$|manager$|subresource$|body$|body\[\d+\]\.)/;

/** Removes writes, options and fields until removing any other one would hide the failure. */
export async function shrink(sequence: Sequence, stillFails: StillFails): Promise<Sequence> {
  for (const pattern of [wholeWrite, optionOrField]) {
    const smaller = await removeMatching(sequence, pattern, stillFails);
    if (smaller) return shrink(smaller, stillFails);
  }
  return sequence;
}

/**
 * Tries each removal alone, and then as many of the harmless ones together as possible. A run on
 * the real server takes seconds, so the candidates of each step run at once.
 */
async function removeMatching(
  sequence: Sequence,
  pattern: RegExp,
  stillFails: StillFails,
): Promise<Sequence | undefined> {
  const remove = (paths: string[]) =>
    applyChanges(sequence, Object.fromEntries(paths.map((path) => [path, null])));
  // From the end, so that removing an item doesn't shift the paths that follow.
  const paths = listFields(sequence)
    .map(([path]) => path)
    .filter((path) => pattern.test(path))
    .reverse();
  const isHarmless = await Promise.all(paths.map((path) => stillFails(remove([path]))));
  const harmless = paths.filter((_, index) => isHarmless[index]);
  const candidates = harmless.map((_, index) => remove(harmless.slice(0, index + 1)));
  const results = await Promise.all(candidates.map(stillFails));
  return candidates[results.lastIndexOf(true)];
}
