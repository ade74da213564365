/**
 * A source of randomness, passed in wherever the real component makes a random choice. It's the only source, so a seed
 * determines the whole run.
 */
export interface Random {
  /** Returns a uniformly distributed number in [0, 1). */
  next(): number;
  /**
   * Returns a uniformly distributed integer in [0, n), like Go's rand.Intn. Throws RangeError unless `n` is an integer from
   * 1 to 2^32.
   */
  intn(n: number): number;
}

/**
 * Creates a generator whose output depends only on the seed, on any machine. Use it for tests and simulations, never for
 * secrets. It's mulberry32, with 32 bits of state and a period of 2^32.
 */
export function seededRandom(seed: number): Random {
  let state = seed >>> 0;

  function bits32(): number {
    state = (state + 0x6d2b79f5) >>> 0;
    let t = Math.imul(state ^ (state >>> 15), state | 1);
    t ^= t + Math.imul(t ^ (t >>> 7), t | 61);
    return (t ^ (t >>> 14)) >>> 0;
  }

  const next = () => bits32() / 2 ** 32;
  return {
    next,
    intn(n) {
      if (!Number.isInteger(n) || n < 1 || n > 2 ** 32)
        throw new RangeError(`intn requires an integer from 1 to 2^32, not ${n}`);
      return Math.floor(next() * n);
    },
  };
}
