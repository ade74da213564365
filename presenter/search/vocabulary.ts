import { distance } from 'fastest-levenshtein';
import { stem } from './stem.ts';

// Shorter words have too many neighbors to guess what was meant.
const minLengthForOneTypo = 4;
const minLengthForTwoTypos = 8;
/** Almost anything can be put together from shorter words than this. */
const minPartLength = 3;

/** The words of a lowercase text. */
export class Vocabulary {
  readonly #counts = new Map<string, number>();
  readonly #formsByStem = new Map<string, string[]>();

  constructor(private readonly text: string) {
    for (const word of text.match(/[a-z]+/g) ?? [])
      this.#counts.set(word, (this.#counts.get(word) ?? 0) + 1);
    for (const word of this.#counts.keys())
      this.#formsByStem.set(stem(word), [...this.listForms(word), word]);
  }

  /** Returns whether the text has an inflection of the word, or contains it anywhere. */
  has(word: string): boolean {
    return this.listForms(word).length > 0 || this.text.includes(word);
  }

  /** Lists the inflections of a word that the text uses. */
  listForms(word: string): readonly string[] {
    return this.#formsByStem.get(stem(word)) ?? [];
  }

  /** Returns whether two words are usually written as one, like "replica set". */
  isCompound(first: string, second: string): boolean {
    const count = (gap: string) => this.text.split(first + gap + stem(second)).length - 1;
    return this.listForms(first + second).length > 0 && count('') > count(' ') + count('-');
  }

  /** Guesses what a misspelled word was meant to be. The start of a word isn't a misspelling. */
  correct(word: string): string | undefined {
    if (word.length < minLengthForOneTypo || /[^a-z]/.test(word)) return undefined;
    if (this.listForms(word).length > 0 || new RegExp(`\\b${word}`).test(this.text))
      return undefined;
    return (
      this.#findClosest(word, 1) ??
      this.#splitIntoPhrase(word) ??
      (word.length < minLengthForTwoTypos
        ? undefined
        : (this.#findClosest(word, 2) ?? this.#splitIntoWords(word)))
    );
  }

  #findClosest(word: string, maxTypos: number): string | undefined {
    // Swapping two letters is a single typo, although its Levenshtein distance is 2.
    const swaps = [...word.slice(1)].map(
      (letter, at) => word.slice(0, at) + letter + word[at] + word.slice(at + 2),
    );
    const candidates = [...this.#counts].filter(
      ([known]) =>
        known[0] === word[0] && (swaps.includes(known) || distance(word, known) <= maxTypos),
    );
    return candidates.sort(([, a], [, b]) => b - a)[0]?.[0];
  }

  /** Returns the word as two, like "work queue" for "workqueue", if the text has it that way. */
  #splitIntoPhrase(word: string): string | undefined {
    return [...word]
      .map((_, at) => [word.slice(0, at), word.slice(at)])
      .filter((halves) => halves.every((half) => half.length > 1 && this.#counts.has(half)))
      .flatMap((halves) => [halves.join('-'), halves.join(' ')])
      .find((phrase) => this.text.includes(phrase));
  }

  /** Splits a name that the text lacks, like "podsecuritycontext", into words that it has. */
  #splitIntoWords(name: string): string | undefined {
    if (this.listForms(name).length > 0) return name;
    for (let end = name.length - minPartLength; end >= minPartLength; end--) {
      const first = name.slice(0, end);
      const rest = this.#counts.has(first) && this.#splitIntoWords(name.slice(end));
      if (rest) return `${first} ${rest}`;
    }
    return undefined;
  }
}
