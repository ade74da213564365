/**
 * Tests whether the failure occurs with the learner's version of these parts and the reference
 * solutions for all others.
 */
export type FailureTest = (parts: readonly string[]) => Promise<boolean>;

/** Hints from the original failure that speed up the search. */
interface BisectHints {
  /** The part to test first. */
  readonly suspect?: string | undefined;
  /** A faster test that stops shortly after the point of the original failure. */
  readonly failsEarly?: FailureTest;
}

/**
 * Finds which of the learner's parts cause a failure, by swapping parts for their reference
 * solutions. Each entry causes it independently, and holds several parts only if they fail in
 * combination.
 *
 * Bisects like Zeller's delta debugging, so one culprit among twenty parts takes about seven runs.
 */
export async function findCulprits(
  parts: readonly string[],
  fails: FailureTest,
  { suspect, failsEarly }: BisectHints = {},
): Promise<string[][]> {
  const culprits: string[][] = [];
  let remaining = parts;
  while (remaining.length > 0 && (await fails(remaining))) {
    const earlyCulprit =
      remaining === parts && failsEarly && (await findCulprit(parts, failsEarly, suspect));
    // If several parts cause the early failure together, one of them may still cause a later
    // failure on its own.
    const culprit = await findCulprit(earlyCulprit || remaining, fails, suspect);
    culprits.push(culprit);
    remaining = remaining.filter((id) => !culprit.includes(id));
  }
  return culprits;
}

/** Finds one culprit, given that `parts` together are known to fail. */
export async function findCulprit(
  parts: readonly string[],
  fails: FailureTest,
  suspect?: string,
): Promise<string[]> {
  if (parts.length === 1) return [...parts];
  const suspectFails = suspect !== undefined && parts.includes(suspect) && (await fails([suspect]));
  return suspectFails ? [suspect] : minimize(parts, [], fails);
}

/** Returns a minimal subset of `ids` that fails when combined with `others`. */
async function minimize(
  ids: readonly string[],
  others: readonly string[],
  fails: FailureTest,
): Promise<string[]> {
  if (ids.length === 1) return [...ids];
  const half = Math.ceil(ids.length / 2);
  const first = ids.slice(0, half);
  const second = ids.slice(half);
  if (await fails([...first, ...others])) return minimize(first, others, fails);
  if (await fails([...second, ...others])) return minimize(second, others, fails);
  const neededFromFirst = await minimize(first, [...second, ...others], fails);
  return [...neededFromFirst, ...(await minimize(second, [...neededFromFirst, ...others], fails))];
}
