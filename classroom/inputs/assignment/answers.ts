import { distance } from 'fastest-levenshtein';
import { quoteShellArg } from '../../../platform/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { ClassInputError } from '../common/class-input-error.ts';
import {
  addAnswer,
  getValues,
  listOtherValues,
  listsValue,
  normalize,
  valueListPattern,
} from './answer-syntax.ts';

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

/** What became of an answer while the input was read. */
interface Usage {
  /** True if it was applied anywhere, or else the reason why the first attempt failed. */
  outcome?: true | ClassInputError;
  /** The values that it has matched, if it lists any. */
  readonly matched: Set<string>;
}

/** Separates a remembered answer from what it meant at the time: `cy → Cy Cole (1003)`. */
const meaningMark = ' → ';
const maxQuotedLength = 60;
const wildcardChoice = { ignore: 'ignore everything that has no other answer' };

/**
 * The teacher's `--answer SUBJECT=MEANING` options, which explain input that class grading can't
 * interpret on its own. A subject is a roster column, a file type, a time zone abbreviation or the
 * like, and its answers apply to the whole class.
 *
 * An answer is either general (`Status=ignore`) or limited to listed values
 * (`Status=excused:withdrawn`). A listed value wins over the general answer, which wins over
 * `*=ignore`. Its use is recorded, so that `rejectUnused` can catch an answer that has no effect.
 */
export class Answers {
  readonly #queried = new Map<string, string>();
  /** Only has the answers that were returned to a caller. */
  readonly #usage = new Map<string, Usage>();

  readonly #restated = new Map<string, string>();

  constructor(public bySubject: StoredAnswers = {}) {}

  /** Whether the teacher has answered `*=ignore`. */
  get ignoresRest(): boolean {
    return this.#getWildcard() !== undefined;
  }

  /** Takes out an answer that's applied elsewhere, and goes back to the `earlier` one, if any. */
  withdraw(subject: string, earlier: Answers = new Answers()): void {
    const restored = earlier.#getAll(subject);
    const others = this.#without([subject]).bySubject;
    this.bySubject = restored.length > 0 ? { ...others, [subject]: restored } : others;
  }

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
    const answer = this.#getGeneral(subject);
    if (answer !== undefined) this.#use(subject, answer);
    return answer;
  }

  /**
   * Parses the subject's general answer. If `parse` throws ClassInputError or returns undefined,
   * there is no answer, because it may be an old one or be meant for a column of the same name.
   */
  tryParse<T>(subject: string, parse: (answer: string) => T | undefined): T | undefined {
    const answer = this.#getGeneral(subject);
    if (answer === undefined) return undefined;
    try {
      const result = parse(answer.split(meaningMark).at(-1)!);
      if (result !== undefined) this.recordOutcome(subject, answer, true);
      return result;
    } catch (error) {
      if (!(error instanceof ClassInputError)) throw error;
      this.recordOutcome(subject, answer, error);
      return undefined;
    }
  }

  /** Records that an answer was applied, or why it couldn't be. One success is enough. */
  recordOutcome(subject: string, answer: string, outcome: true | ClassInputError): void {
    const usage = this.#use(subject, answer);
    if (outcome === true || !usage.outcome) usage.outcome = outcome;
  }

  /** Has the subject's general answer remembered along with what it means, in exact words. */
  restate(subject: string, meaning: string): void {
    const [typed] = this.#getGeneral(subject)!.split(meaningMark);
    this.remember(subject, `${typed}${meaningMark}${meaning}`);
  }

  /** Returns whether the subject's general answer was restated in an earlier run. */
  isRestated(subject: string): boolean {
    return this.#getGeneral(subject)?.includes(meaningMark) ?? false;
  }

  /** Has this answer remembered instead of the subject's present ones. */
  remember(subject: string, answer: string): void {
    this.#restated.set(normalize(subject), answer);
  }

  /** Returns the subject's last answer as it was typed or stored, without counting it as used. */
  peek(subject: string): string | undefined {
    return this.#getAll(subject).at(-1);
  }

  /** Returns the answers to remember for later runs. */
  toStored(): StoredAnswers {
    return Object.fromEntries(
      Object.entries(this.bySubject).map(([subject, answers]) => [
        subject,
        this.#restated.get(normalize(subject)) ?? answers,
      ]),
    );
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
  ): { answer: string; meaning: Meaning; isListed: boolean }[] {
    const listed = this.#getAll(subject).filter((answer) => {
      if (!valueListPattern.test(answer)) return false;
      const key = [value, abbreviate(value)].find((one) => listsValue(getValues(answer), one));
      if (key !== undefined) this.#use(subject, answer).matched.add(key);
      return key !== undefined;
    });
    const wildcard = !choices || 'ignore' in choices ? this.#getWildcard() : undefined;
    const general = [this.getText(subject), wildcard].filter((answer) => answer !== undefined);
    return [...listed.reverse(), ...general].map((answer, index) => {
      const meaning = valueListPattern.exec(answer)?.[1] ?? answer;
      return {
        answer,
        meaning: choices ? validateChoice(subject, meaning, choices) : (meaning as Meaning),
        isListed: index < listed.length,
      };
    });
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
    const key = Object.keys(this.bySubject).findLast((one) => isSameSubject(one, subject));
    this.#queried.set(normalize(subject), subject);
    return key === undefined ? [] : [this.bySubject[key]!].flat();
  }

  #getGeneral(subject: string): string | undefined {
    return this.#getAll(subject).findLast((answer) => !valueListPattern.test(answer));
  }

  #use(subject: string, answer: string): Usage {
    const key = `${normalize(subject)}=${answer}`;
    if (!this.#usage.has(key)) this.#usage.set(key, { matched: new Set() });
    return this.#usage.get(key)!;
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
    const unknown = forgotten.find((one) => !subjects.some((other) => isSameSubject(one, other)));
    if (unknown !== undefined)
      throw new ClassInputError(
        `There is no saved answer for "${unknown}".`,
        subjects.length > 0
          ? `There are saved answers for ${quoteAll(subjects)}.`
          : 'Remove --forget.',
      );
    const remaining = this.#without(forgotten);
    const bySubject = Map.groupBy(new Answers(newer).list(), ([subject]) => normalize(subject));
    const changed = [...bySubject.values()].map((given) => {
      const [subject] = given[0]!;
      const merged = given
        .map(([, answer]) => answer)
        .reduce(addAnswer, remaining.#getAll(subject));
      return [subject, merged.length === 1 ? merged[0] : merged];
    });
    const unchanged = remaining.#without(Object.keys(newer)).bySubject;
    return new Answers({ ...unchanged, ...Object.fromEntries(changed) });
  }

  #without(subjects: readonly string[]): Answers {
    const isKept = ([key]: [string, unknown]) => !subjects.some((one) => isSameSubject(one, key));
    return new Answers(Object.fromEntries(Object.entries(this.bySubject).filter(isKept)));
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
      const earlier = previous.#getAll(subject);
      if (earlier.some((one) => [one, one.split(meaningMark)[0]].includes(answer))) continue;
      if (subject === '*') validateChoice(subject, answer, wildcardChoice);
      else this.#rejectIfUnused(subject, answer, earlier);
    }
  }

  #rejectIfUnused(subject: string, answer: string, earlier: readonly string[]): void {
    if (!this.wasQueried(subject)) throw this.#unknownSubjectError(subject);
    const usage = this.#usage.get(`${normalize(subject)}=${answer}`);
    // A suggested list repeats the earlier one, whose values may be gone by now.
    const known = [...(usage?.matched ?? []), ...earlier.map(getValues)];
    const unmatched = listOtherValues(getValues(answer), known);
    if (unmatched.length > 0)
      throw new ClassInputError(
        `No student has "${unmatched.join()}" in "${subject}".`,
        'Copy the values from the question, and separate them with commas.',
      );
    if (usage?.outcome instanceof ClassInputError) throw usage.outcome;
    if (!usage && answer !== 'ignore')
      throw new ClassInputError(
        `The answer "${subject}=${answer}" has no effect, because nothing in "${subject}" has that meaning.`,
        'Remove this --answer, or copy one from a question.',
      );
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
