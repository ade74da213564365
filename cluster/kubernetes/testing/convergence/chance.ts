import { type Random, seededRandom } from 'course/kit';

/** Makes random choices that are reproducible from a seed. */
export class Chance {
  readonly #random: Random;

  constructor(seed: number) {
    this.#random = seededRandom(seed);
  }

  pick<const T>(choices: readonly T[]): T {
    return choices[this.#random.intn(choices.length)]!;
  }

  /** Returns `fields` with a probability of 1 in `times`, and otherwise an empty object. */
  oneIn(times: number, fields: object): object {
    return this.#random.intn(times) === 0 ? fields : {};
  }
}
