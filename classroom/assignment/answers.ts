import { distance } from 'fastest-levenshtein';
import { quoteWord } from '../../platform/index.ts';
import { makeVisible } from '../../text/index.ts';
import { ClassInputError } from './class-input-error.ts';

/** What a teacher can answer, each with what it then means: `{ ignore: 'it changes no grade' }`. */
export type Choices<Meaning extends string = string> = Readonly<Record<Meaning, string>>;

/** Answers by subject, as a class stores them. A subject can have one general answer, and others that list values. */
export type GivenAnswers = Readonly<Record<string, string | readonly string[]>>;

/** An answer for some values only: `excused:withdrawn,assistant`. */
const withValues = /^([a-z]+):(.*)$/s;
const maxQuotedLength = 60;

/**
 * What a teacher has said of input that the course does not understand by itself, by subject: a column of the roster, a kind of
 * file, the letters of a time zone. One answer holds for the whole class.
 */
export class Answers {
  readonly #asked = new Map<string, string>();
  /** The answers that have matched one of the values they list. */
  readonly #matched = new Set<string>();

  constructor(readonly given: GivenAnswers = {}) {}

  /** Undefined while there is no answer. Throws ClassInputError for one that is not among the choices. */
  to<Meaning extends string>(subject: string, choices: Choices<Meaning>): Meaning | undefined {
    const answer = this.textFor(subject) ?? ('ignore' in choices ? this.#forAll() : undefined);
    return answer === undefined ? undefined : requireChoice(subject, answer, choices);
  }

  /** The subject's general answer, in free words such as a time zone. */
  textFor(subject: string): string | undefined {
    return this.#all(subject).findLast((answer) => !withValues.test(answer));
  }

  has(subject: string): boolean {
    return this.#all(subject).length > 0;
  }

  /** The answers that could apply to one value, the most specific first. Throws ClassInputError for one that isn't a choice. */
  forValue<Meaning extends string>(
    subject: string,
    value: string,
    choices?: Choices<Meaning>,
  ): { meaning: Meaning; isListed: boolean }[] {
    const listed = this.#all(subject).flatMap((answer) => {
      const [, meaning, values] = withValues.exec(answer) ?? [];
      const keys = meaning ? [value, abbreviate(value)] : [];
      if (!keys.some((key) => foldList(values!).includes(foldList(key)))) return [];
      this.#matched.add(`${fold(subject)}=${answer}`);
      return meaning!;
    });
    const general = [this.textFor(subject), this.#forAll()].filter((one) => one !== undefined);
    return [...listed.reverse(), ...general].map((answer, at) => ({
      meaning: choices ? requireChoice(subject, answer, choices) : (answer as Meaning),
      isListed: at < listed.length,
    }));
  }

  /** The answer that gives these values this meaning without undoing an earlier answer. */
  suggest(subject: string, meaning: string, values: readonly string[]): string {
    const earlier = this.#all(subject);
    const wouldReplace = meaning === 'ignore' ? earlier.length > 0 : this.textFor(subject);
    // Only some values of a status mean that a learner gets no grade.
    if (meaning !== 'excused' && !wouldReplace) return meaning;
    const same = earlier.find((answer) => meaning === 'excused' && answer.startsWith('excused:'));
    return `${same ? `${same},` : `${meaning}:`}${[...new Set(values.map(abbreviate))].join()}`;
  }

  /** Whether the input had this subject. An answer for another one has no effect. */
  wasAskedFor(subject: string): boolean {
    return this.#asked.has(fold(subject));
  }

  #all(subject: string): string[] {
    const key = Object.keys(this.given).findLast((one) => fold(one) === fold(subject));
    this.#asked.set(fold(subject), subject);
    return key === undefined ? [] : [this.given[key]!].flat();
  }

  /** `*=ignore` is for scripts, where nobody can answer. */
  #forAll(): 'ignore' | undefined {
    return this.given['*'] === 'ignore' ? 'ignore' : undefined;
  }

  /** These answers without some, and with newer ones. Throws ClassInputError for one to forget that is not there. */
  change(newer: GivenAnswers, forgotten: readonly string[]): Answers {
    const subjects = Object.keys(this.given);
    const unknown = forgotten.find((subject) => !subjects.map(fold).includes(fold(subject)));
    if (unknown !== undefined)
      throw new ClassInputError(
        `There is no saved answer for "${unknown}".`,
        subjects.length > 0
          ? `There are saved answers for ${quoteAll(subjects)}.`
          : 'Remove --forget.',
      );
    const without = (gone: readonly string[]) =>
      subjects.filter((subject) => !gone.map(fold).includes(fold(subject)));
    const pick = (some: string[]) => Object.fromEntries(some.map((one) => [one, this.given[one]!]));
    const kept = new Answers(pick(without(forgotten)));
    const changed = Object.entries(newer).map(([subject, answers]) => {
      const all = [answers].flat().reduce(addAnswer, kept.#all(subject));
      return [subject, all.length === 1 ? all[0] : all];
    });
    const unchanged = pick(without([...forgotten, ...Object.keys(newer)]));
    return new Answers({ ...unchanged, ...Object.fromEntries(changed) });
  }

  /** Each answer as the teacher typed it. */
  list(): [subject: string, answer: string][] {
    return Object.entries(this.given).flatMap(([subject, answers]) =>
      [answers].flat().map((answer): [string, string] => [subject, answer]),
    );
  }

  /** Once all input is read: throws ClassInputError for an answer that has no effect, unless it was given `before`. */
  refuseUnasked(before: Answers): void {
    for (const [subject, answer] of this.list()) {
      if (subject === '*' || before.#all(subject).includes(answer)) continue;
      if (!this.wasAskedFor(subject)) throw this.#unknownSubject(subject);
      const [, , values] = withValues.exec(answer) ?? [];
      if (values !== undefined && !this.#matched.has(`${fold(subject)}=${answer}`))
        throw new ClassInputError(
          `No student has "${values}" in "${subject}".`,
          'Copy the values from the question, and separate them with commas.',
        );
    }
  }

  #unknownSubject(subject: string): ClassInputError {
    const away = (other: string) => distance(fold(other), fold(subject));
    const asked = [...this.#asked.values()].sort((one, other) => away(one) - away(other));
    return new ClassInputError(
      `The answer for "${subject}" has no effect, because there is no question about it.`,
      asked.length > 0
        ? `Spell the subject as it appears in the question. Closest matches: ${quoteAll(asked.slice(0, 3))}.`
        : 'Remove this --answer.',
    );
  }
}

/** Lists of values add up, except that there is only one of those who are excused. Plain `ignore` replaces every answer. */
function addAnswer(earlier: string[], answer: string): string[] {
  const slot = (text: string) =>
    text.startsWith('excused:') ? 'excused' : withValues.test(text) ? text : 'general';
  return [...earlier.filter((one) => answer !== 'ignore' && slot(one) !== slot(answer)), answer];
}

function requireChoice<Meaning extends string>(
  subject: string,
  answer: string,
  choices: Choices<Meaning>,
): Meaning {
  if (Object.hasOwn(choices, answer)) return answer as Meaning;
  throw new ClassInputError(
    `"${answer}" isn't a valid answer for "${subject}".`,
    tellHowToAnswer(subject, choices),
  );
}

/** A value as questions quote it and answers list it: one short line, without the `=` that ends a subject. */
export function abbreviate(value: string): string {
  const line = makeVisible(value.replace(/[\s=]+/g, ' ').trim());
  const letters = [...line];
  return letters.length > maxQuotedLength ? `${letters.slice(0, maxQuotedLength).join('')}…` : line;
}

/** A value can contain commas, so a list is searched rather than split. */
function foldList(values: string): string {
  return `,${fold(values).replace(/ ?, ?/g, ',')},`;
}

/** The remedy of a question: what to add to the command, a line for each choice. */
export function tellHowToAnswer(subject: string, choices: Choices): string {
  const lines = Object.entries(choices).map(
    ([meaning, effect]) =>
      `  --answer ${quoteWord(makeVisible(`${subject}=${meaning}`))}  ${effect}`,
  );
  return [
    'Run `class grade` again with one of these. Your answer will be remembered.',
    ...lines,
  ].join('\n');
}

function quoteAll(subjects: readonly string[]): string {
  return subjects.map((subject) => `"${subject}"`).join(', ');
}

function fold(subject: string): string {
  return makeVisible(subject).normalize('NFKC').trim().replace(/\s+/g, ' ').toLowerCase();
}
