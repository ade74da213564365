import { distance } from 'fastest-levenshtein';
import { quoteWord } from '../../../exercises/quote-word.ts';
import { ClassInputError } from './class-input-error.ts';

/** What a teacher can answer, each with what it then means: `{ ignore: 'it changes no grade' }`. */
export type Choices<Meaning extends string = string> = Readonly<Record<Meaning, string>>;

/**
 * What a teacher has said of input that the course does not understand by itself, by subject: a column of the roster, a kind of
 * file, the letters of a time zone. One answer holds for the whole class.
 */
export class Answers {
  readonly #asked = new Map<string, string>();

  constructor(readonly given: Readonly<Record<string, string>> = {}) {}

  /** Undefined while there is no answer. Throws ClassInputError for one that is not among the choices. */
  to<Meaning extends string>(subject: string, choices: Choices<Meaning>): Meaning | undefined {
    const answer = this.textFor(subject) ?? ('ignore' in choices ? this.#forAll() : undefined);
    if (answer === undefined || Object.hasOwn(choices, answer)) return answer as Meaning;
    throw new ClassInputError(
      `"${answer}" is no answer for "${subject}".`,
      tellHowToAnswer(subject, choices),
    );
  }

  /** An answer in free words, such as a time zone. */
  textFor(subject: string): string | undefined {
    const key = Object.keys(this.given).findLast((one) => fold(one) === fold(subject));
    this.#asked.set(fold(subject), subject);
    return key === undefined ? undefined : this.given[key];
  }

  /** Whether the input had this subject. An answer for another one has no effect. */
  wasAskedFor(subject: string): boolean {
    return subject === '*' || this.#asked.has(fold(subject));
  }

  /** `*=ignore` is for scripts, where nobody can answer. */
  #forAll(): 'ignore' | undefined {
    return this.given['*'] === 'ignore' ? 'ignore' : undefined;
  }

  /** These answers without some, and with newer ones. Throws ClassInputError for one to forget that is not there. */
  change(newer: Readonly<Record<string, string>>, forgotten: readonly string[]): Answers {
    const subjects = Object.keys(this.given);
    const unknown = forgotten.find((subject) => !subjects.map(fold).includes(fold(subject)));
    if (unknown !== undefined)
      throw new ClassInputError(
        `The class remembers no answer for "${unknown}".`,
        subjects.length > 0 ? `It has answers for ${quoteAll(subjects)}.` : 'Leave out --forget.',
      );
    const gone = new Set([...forgotten, ...Object.keys(newer)].map(fold));
    const kept = Object.entries(this.given).filter(([subject]) => !gone.has(fold(subject)));
    return new Answers({ ...Object.fromEntries(kept), ...newer });
  }

  /** Once all input is read: throws ClassInputError for an answer that has no effect, unless it was given `before`. */
  refuseUnasked(before: Answers): void {
    const unasked = Object.keys(this.given).find(
      (subject) => !this.wasAskedFor(subject) && before.textFor(subject) !== this.given[subject],
    );
    if (unasked === undefined) return;
    const away = (subject: string) => distance(fold(subject), fold(unasked));
    const asked = [...this.#asked.values()].sort((one, other) => away(one) - away(other));
    throw new ClassInputError(
      `The answer for "${unasked}" has no effect, because the course has no question about it.`,
      asked.length > 0
        ? `Write the subject as the question shows it. The nearest: ${quoteAll(asked.slice(0, 3))}.`
        : 'Leave out this --answer.',
    );
  }
}

/** The remedy of a question: what to add to the command, a line for each choice. */
export function tellHowToAnswer(subject: string, choices: Choices): string {
  const lines = Object.entries(choices).map(
    ([meaning, effect]) => `  --answer ${quoteWord(`${subject}=${meaning}`)}  ${effect}`,
  );
  return ['Run `class grade` again with one of these. The class remembers it.', ...lines].join(
    '\n',
  );
}

function quoteAll(subjects: readonly string[]): string {
  return subjects.map((subject) => `"${subject}"`).join(', ');
}

function fold(subject: string): string {
  return subject.normalize().trim().replace(/\s+/g, ' ').toLowerCase();
}
