/**
 * How probable it is that of so many throws no more than `count` hit, or no fewer, whichever is less. Each throw hits
 * with this probability, which is neither 0 nor 1.
 */
export function tailOf(count: number, throws: number, probability: number): number {
  const odds = Math.log(probability / (1 - probability));
  // Logarithms, since a thousand misses in a row are less than the smallest number there is.
  let chance = throws * Math.log1p(-probability);
  let [atMost, atLeast] = [0, 0];
  for (let hits = 0; hits <= throws; hits++) {
    if (hits <= count) atMost += Math.exp(chance);
    if (hits >= count) atLeast += Math.exp(chance);
    chance += odds + Math.log((throws - hits) / (hits + 1));
  }
  return Math.min(atMost, atLeast);
}
