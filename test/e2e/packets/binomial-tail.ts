/**
 * Returns the smaller tail of the binomial distribution: the minimum of P(X <= count) and P(X >=
 * count). `probability` must be strictly between 0 and 1.
 */
export function binomialTail(count: number, trials: number, probability: number): number {
  const logOdds = Math.log(probability / (1 - probability));
  // Work in log space, because the probability of a thousand misses in a row can underflow.
  let logProbability = trials * Math.log1p(-probability);
  let atMost = 0;
  let atLeast = 0;
  for (let hits = 0; hits <= trials; hits++) {
    if (hits <= count) atMost += Math.exp(logProbability);
    if (hits >= count) atLeast += Math.exp(logProbability);
    logProbability += logOdds + Math.log((trials - hits) / (hits + 1));
  }
  return Math.min(atMost, atLeast);
}
