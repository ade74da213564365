/** Picks one of the outcomes, each with its own probability, given a random number from 0 to 1. */
export function pickOutcome<T extends { readonly probability: number }>(
  outcomes: readonly T[],
  random: number,
): T {
  let remaining = random;
  for (const outcome of outcomes) {
    remaining -= outcome.probability;
    if (remaining < 0) return outcome;
  }
  return outcomes.at(-1)!;
}
