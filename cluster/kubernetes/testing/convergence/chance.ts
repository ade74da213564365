import { type Random, seededRandom } from 'course/kit';

/** Random choices that depend only on the seed. */
export class Chance {
  readonly #random: Random;

  constructor(seed: number) {
    this.#random = seededRandom(seed);
  }

  pick<const T>(choices: readonly T[]): T {
    return choices[this.#random.intn(choices.length)]!;
  }

  /** Returns the fields once in `times` calls on average, and otherwise an empty object. */
  oneIn(times: number, fields: object): object {
    return this.#random.intn(times) === 0 ? fields : {};
  }
}
