/** A week's score, from 0 to 100, and its weight. */
export interface WeightedScore {
  readonly percent: number;
  readonly weight: number;
}

/** Returns the weighted mean. The total weight must not be zero. */
export function weightedMean(weeks: readonly WeightedScore[]): number {
  const weight = weeks.reduce((sum, week) => sum + week.weight, 0);
  return weeks.reduce((sum, week) => sum + week.percent * week.weight, 0) / weight;
}

/**
 * Drops up to `drop` weeks so as to maximize the mean, always keeping at least one. With unequal
 * weights the lowest score isn't always the most harmful, so this iterates until the mean stops
 * improving (Dinkelbach's method). The `fixed` scores count toward the mean, but are never dropped.
 */
export function keepBest<Week extends WeightedScore>(
  weeks: readonly Week[],
  drop: number,
  fixed: readonly WeightedScore[] = [],
): Week[] {
  const meanOf = (kept: readonly Week[]) => weightedMean([...kept, ...fixed]);
  const keepFor = (mean: number) =>
    weeks
      .toSorted((a, b) => (a.percent - mean) * a.weight - (b.percent - mean) * b.weight)
      .slice(Math.min(drop, weeks.length - 1));
  let kept = keepFor(meanOf(weeks));
  for (;;) {
    const next = keepFor(meanOf(kept));
    if (!(meanOf(next) > meanOf(kept))) return kept;
    kept = next;
  }
}
