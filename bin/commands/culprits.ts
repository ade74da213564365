/** Whether something breaks with these parts of the learner's, and references for all others. */
export type Breaks = (own: readonly string[]) => Promise<boolean>;

/** What the first failure says about where to look. */
interface Clues {
  /** The part that is tried first. */
  readonly suspect?: string | undefined;
  /** A quicker try, which ends soon after the place of that failure. */
  readonly breaksAsEarly?: Breaks;
}

/**
 * Which of the learner's parts break it: found by exchanging parts for references. Each entry breaks it by itself; it holds more
 * than one part when they only do so together.
 *
 * With halving, as Zeller's delta debugging does it: a single one among twenty is found in about seven tries.
 */
export async function findCulprits(
  own: readonly string[],
  breaks: Breaks,
  { suspect, breaksAsEarly }: Clues = {},
): Promise<string[][]> {
  const found: string[][] = [];
  let left = own;
  while (left.length > 0 && (await breaks(left))) {
    const early = left === own && breaksAsEarly && (await findCulprit(own, breaksAsEarly, suspect));
    // Of several that break it early together, one may break it later by itself.
    const culprit = await findCulprit(early || left, breaks, suspect);
    found.push(culprit);
    left = left.filter((id) => !culprit.includes(id));
  }
  return found;
}

/** The same for the first of them, when all of `own` together are known to break it. */
export async function findCulprit(
  own: readonly string[],
  breaks: Breaks,
  suspect?: string,
): Promise<string[]> {
  if (own.length === 1) return [...own];
  const isIt = suspect !== undefined && own.includes(suspect) && (await breaks([suspect]));
  return isIt ? [suspect] : smallest(own, [], breaks);
}

/** The fewest of `ids` that break it together with `others`. */
async function smallest(
  ids: readonly string[],
  others: readonly string[],
  breaks: Breaks,
): Promise<string[]> {
  if (ids.length === 1) return [...ids];
  const half = Math.ceil(ids.length / 2);
  const [first, second] = [ids.slice(0, half), ids.slice(half)];
  if (await breaks([...first, ...others])) return smallest(first, others, breaks);
  if (await breaks([...second, ...others])) return smallest(second, others, breaks);
  const ofFirst = await smallest(first, [...second, ...others], breaks);
  return [...ofFirst, ...(await smallest(second, [...ofFirst, ...others], breaks))];
}
