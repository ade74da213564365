/** A week's result, from 0 to 100, and how much it counts. */
export interface Weighed {
  readonly percent: number;
  readonly weight: number;
}

/** The weighted mean; there must be some weight. */
export function meanOf(weeks: readonly Weighed[]): number {
  const weight = weeks.reduce((sum, week) => sum + week.weight, 0);
  return weeks.reduce((sum, week) => sum + week.percent * week.weight, 0) / weight;
}

/**
 * The weeks to keep so that the mean is highest when `drop` of them go; one always stays. With unequal weights the lowest week is
 * not always the one that harms most, so the choice is improved until it gains nothing (Dinkelbach's method).
 */
export function keepBest<Week extends Weighed>(weeks: readonly Week[], drop: number): Week[] {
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
