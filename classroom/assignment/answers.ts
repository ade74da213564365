import { distance } from 'fastest-levenshtein';
import { quoteShellArg } from '../../platform/index.ts';
import { escapeControlChars } from '../../text/index.ts';
import { ClassInputError } from './class-input-error.ts';

/**
 * The valid answers to a question, each with a description of its effect:
 * `{ ignore: 'it changes no grade' }`.
 */
export type Choices<Meaning extends string = string> = Readonly<Record<Meaning, string>>;

/**
 * Answers by subject, in their stored form. A subject can have one general answer, plus answers for
 * specific values.
 */
export type StoredAnswers = Readonly<Record<string, string | readonly string[]>>;

/** Matches an answer that only applies to specific values: `excused:withdrawn,assistant`. */
const valueListPattern = /^([a-z]+):(.*)$/s;
const maxQuotedLength = 60;

/**
 * The teacher's `--answer SUBJECT=MEANING` options, which explain input that class grading can't
 * interpret on its own. A subject is a roster column, a file type, a time zone abbreviation or the
 * like, and its answers apply to the whole class.
 *
 * An answer is either general (`Status=ignore`) or limited to listed values
 * (`Status=excused:withdrawn`). A listed value wins over the general answer, which wins over
 * `*=ignore`. Lookups are recorded, so that `rejectUnused` can catch misspelled answers.
 */
export class Answers {
  readonly #queried = new Map<string, string>();
  /** The value-specific answers that have matched at least one value. */
  readonly #matched = new Set<string>();

  constructor(readonly bySubject: StoredAnswers = {}) {}

  /**
   * Returns the answer for a subject, or undefined if there is none. Throws ClassInputError if it
   * isn't one of `choices`.
   */
  getChoice<Meaning extends string>(
    subject: string,
    choices: Choices<Meaning>,
  ): Meaning | undefined {
    const answer = this.getText(subject) ?? ('ignore' in choices ? this.#getWildcard() : undefined);
    return answer === undefined ? undefined : validateChoice(subject, answer, choices);
  }

  /** Returns the subject's general answer as free text, such as a time zone. */
  getText(subject: string): string | undefined {
    return this.#getAll(subject).findLast((answer) => !valueListPattern.test(answer));
  }

  has(subject: string): boolean {
    return this.#getAll(subject).length > 0;
  }

  /**
   * Lists the answers that could apply to a value, most specific first. Throws ClassInputError if
   * one isn't in `choices`.
   */
  listForValue<Meaning extends string>(
    subject: string,
    value: string,
    choices?: Choices<Meaning>,
  ): { meaning: Meaning; isListed: boolean }[] {
    const listed = this.#getAll(subject).flatMap((answer) => {
      const [, meaning, values] = valueListPattern.exec(answer) ?? [];
      const keys = meaning ? [value, abbreviate(value)] : [];
      if (!keys.some((key) => normalizeList(values!).includes(normalizeList(key)))) return [];
      this.#matched.add(`${normalize(subject)}=${answer}`);
      return meaning!;
    });
    const general = [this.getText(subject), this.#getWildcard()].filter(
      (answer) => answer !== undefined,
    );
    return [...listed.reverse(), ...general].map((answer, index) => ({
      meaning: choices ? validateChoice(subject, answer, choices) : (answer as Meaning),
      isListed: index < listed.length,
    }));
  }

  /**
   * Returns the answer to suggest to the teacher for giving these values this `meaning`. It lists
   * the values if a general answer would overwrite an earlier one.
   */
  suggest(subject: string, meaning: string, values: readonly string[]): string {
    const earlier = this.#getAll(subject);
    const wouldReplace = meaning === 'ignore' ? earlier.length > 0 : this.getText(subject);
    // `excused` always lists its values, because only some values of a status mean that a student
    // gets no grade.
    if (meaning !== 'excused' && !wouldReplace) return meaning;
    const excusedAnswer = earlier.find(
      (answer) => meaning === 'excused' && answer.startsWith('excused:'),
    );
    return `${excusedAnswer ? `${excusedAnswer},` : `${meaning}:`}${[...new Set(values.map(abbreviate))].join()}`;
  }

  /**
   * Returns whether anything has looked up this subject. Answers for other subjects have no effect.
   */
  wasQueried(subject: string): boolean {
    return this.#queried.has(normalize(subject));
  }

  #getAll(subject: string): string[] {
    const key = Object.keys(this.bySubject).findLast(
      (candidate) => normalize(candidate) === normalize(subject),
    );
    this.#queried.set(normalize(subject), subject);
    return key === undefined ? [] : [this.bySubject[key]!].flat();
  }

  /** `*=ignore` is meant for scripts, which can't answer questions. */
  #getWildcard(): 'ignore' | undefined {
    return this.bySubject['*'] === 'ignore' ? 'ignore' : undefined;
  }

  /**
   * Returns a copy with `newer` merged in and the `forgotten` subjects removed. Throws
   * ClassInputError if a forgotten subject has no answer.
   */
  withChanges(newer: StoredAnswers, forgotten: readonly string[]): Answers {
    const subjects = Object.keys(this.bySubject);
    const unknown = forgotten.find(
      (subject) => !subjects.map(normalize).includes(normalize(subject)),
    );
    if (unknown !== undefined)
      throw new ClassInputError(
        `There is no saved answer for "${unknown}".`,
        subjects.length > 0
          ? `There are saved answers for ${quoteAll(subjects)}.`
          : 'Remove --forget.',
      );
    const without = (removed: readonly string[]) =>
      subjects.filter((subject) => !removed.map(normalize).includes(normalize(subject)));
    const pick = (keys: string[]) =>
      Object.fromEntries(keys.map((subject) => [subject, this.bySubject[subject]!]));
    const remaining = new Answers(pick(without(forgotten)));
    const changed = Object.entries(newer).map(([subject, answers]) => {
      const merged = [answers].flat().reduce(addAnswer, remaining.#getAll(subject));
      return [subject, merged.length === 1 ? merged[0] : merged];
    });
    const unchanged = pick(without([...forgotten, ...Object.keys(newer)]));
    return new Answers({ ...unchanged, ...Object.fromEntries(changed) });
  }

  /** Lists every answer as the teacher typed it. */
  list(): [subject: string, answer: string][] {
    return Object.entries(this.bySubject).flatMap(([subject, answers]) =>
      [answers].flat().map((answer): [string, string] => [subject, answer]),
    );
  }

  /**
   * Throws ClassInputError if an answer had no effect, unless it's also in `previous`. Call this
   * after all input has been read.
   */
  rejectUnused(previous: Answers): void {
    for (const [subject, answer] of this.list()) {
      if (subject === '*' || previous.#getAll(subject).includes(answer)) continue;
      if (!this.wasQueried(subject)) throw this.#unknownSubjectError(subject);
      const [, , values] = valueListPattern.exec(answer) ?? [];
      if (values !== undefined && !this.#matched.has(`${normalize(subject)}=${answer}`))
        throw new ClassInputError(
          `No student has "${values}" in "${subject}".`,
          'Copy the values from the question, and separate them with commas.',
        );
    }
  }

  #unknownSubjectError(subject: string): ClassInputError {
    const distanceTo = (other: string) => distance(normalize(other), normalize(subject));
    const queried = [...this.#queried.values()].sort(
      (a, other) => distanceTo(a) - distanceTo(other),
    );
    return new ClassInputError(
      `The answer for "${subject}" has no effect, because there is no question about it.`,
      queried.length > 0
        ? `Spell the subject as it appears in the question. Closest matches: ${quoteAll(queried.slice(0, 3))}.`
        : 'Remove this --answer.',
    );
  }
}

/**
 * Merges in an answer. Value lists accumulate, except that a new `excused` list replaces the old
 * one. A plain `ignore` replaces everything.
 */
function addAnswer(earlier: string[], answer: string): string[] {
  const getSlot = (text: string) =>
    text.startsWith('excused:') ? 'excused' : valueListPattern.test(text) ? text : 'general';
  return [
    ...earlier.filter((existing) => answer !== 'ignore' && getSlot(existing) !== getSlot(answer)),
    answer,
  ];
}

function validateChoice<Meaning extends string>(
  subject: string,
  answer: string,
  choices: Choices<Meaning>,
): Meaning {
  if (Object.hasOwn(choices, answer)) return answer as Meaning;
  throw new ClassInputError(
    `"${answer}" isn't a valid answer for "${subject}".`,
    formatAnswerInstructions(subject, choices),
  );
}

/**
 * Shortens a value to one line for use in questions and answers. Removes `=`, which separates an
 * answer from its subject.
 */
export function abbreviate(value: string): string {
  const line = escapeControlChars(value.replace(/[\s=]+/g, ' ').trim());
  const characters = [...line];
  return characters.length > maxQuotedLength
    ? `${characters.slice(0, maxQuotedLength).join('')}…`
    : line;
}

/** Normalizes a list for substring search. It can't be split, because values may contain commas. */
function normalizeList(values: string): string {
  return `,${normalize(values).replace(/ ?, ?/g, ',')},`;
}

/** Formats the instructions for answering a question, with one `--answer` line per choice. */
export function formatAnswerInstructions(
  subject: string,
  choices: Choices,
  command = 'grade',
): string {
  const lines = Object.entries(choices).map(
    ([meaning, effect]) =>
      `  --answer ${quoteShellArg(escapeControlChars(`${subject}=${meaning}`))}  ${effect}`,
  );
  return [
    `Run \`class ${command}\` again with one of these. Your answer will be remembered.`,
    ...lines,
  ].join('\n');
}

/** Compares two subjects, ignoring case and spacing. */
export function isSameSubject(a: string, b: string): boolean {
  return normalize(a) === normalize(b);
}

function quoteAll(subjects: readonly string[]): string {
  return subjects.map((subject) => `"${subject}"`).join(', ');
}

function normalize(subject: string): string {
  return escapeControlChars(subject).normalize('NFKC').trim().replace(/\s+/g, ' ').toLowerCase();
}
