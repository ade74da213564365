import { formatAsSentence, SandboxLostError } from '../boundary/loss-errors.ts';
import { isMissingMemberError } from '../boundary/missing-member.ts';
import { NonError } from '../boundary/non-error.ts';
import { describeDifferences } from './difference/describe-differences.ts';
import { describeMatcher } from './matchers.ts';
import { printValue } from './print-value.ts';
import type { Difference } from './record.ts';
import { type CallResult, describeUnusableResult } from './unusable-result.ts';

/** The learner-facing explanation of a failed test. */
export interface Explanation {
  /** What the two values are. */
  readonly compared?: string;
  readonly expected: string | null;
  readonly received: string | null;
  /** Where the two values differ. Absent if they weren't compared field by field. */
  readonly differences?: readonly Difference[];
  readonly message: string;
  readonly timedOut: boolean;
}

/**
 * A failed fast-check property, with the smallest counterexample found and the error that it
 * caused.
 */
export class PropertyFailure extends Error {
  override readonly name = 'PropertyFailure';
  constructor(
    readonly counterexample: unknown,
    override readonly cause: unknown,
  ) {
    super("a property doesn't hold");
  }

  /** The counterexample's custom description, if it defines fast-check's `toStringMethod`. */
  get description(): string | null {
    const { counterexample: input } = this;
    if (typeof input !== 'object' || input === null || !(toStringMethod in input)) return null;
    return (input as { [toStringMethod]: () => string })[toStringMethod]();
  }
}

/** Declared here because fast-check is only loaded for suites that use it. */
const toStringMethod: unique symbol = Symbol.for('fast-check/toStringMethod');

interface Assertion extends Error {
  readonly expected?: unknown;
  readonly actual?: unknown;
}

const noValues = { expected: null, received: null, timedOut: false };
const printOptions = { width: 72, limit: 3000 };

/** What is known about a failure apart from its error. */
export interface FailureContext {
  /** True if the error came out of the learner's code. */
  readonly fromLearner: boolean;
  /** The suite object that actually threw it, if the learner's code called one. */
  readonly thrower?: string | undefined;
  /** The last value that the learner's code returned. */
  readonly lastResult?: CallResult | undefined;
  /** The suite's compiled code. */
  readonly suite?: string;
  /** True if the learner's code returned a promise during this test. */
  readonly sawPromise: boolean;
}

/** Turns the error that failed a test into an explanation for the learner. */
export function explainError(error: unknown, context: FailureContext): Explanation {
  const { fromLearner, sawPromise } = context;
  const explanation = explainSafely(error, context);
  if (!sawPromise || fromLearner) return explanation;
  return {
    ...explanation,
    message: explanation.message ? `${promiseWarning}\n${explanation.message}` : promiseWarning,
  };
}

const promiseWarning =
  "Your code returned a Promise. Everything in this exercise is synchronous, so don't use async or await.";

/** Catches errors, so an unprintable value fails only its own test, not the whole grading. */
function explainSafely(error: unknown, context: FailureContext): Explanation {
  try {
    return explainByType(error, context);
  } catch {
    return { ...noValues, message: "Your code returned a wrong value that can't be displayed." };
  }
}

/**
 * Picks the first case that applies: a lost sandbox, a thrown non-error, an error from the
 * learner's code, or a failed assertion. Any other error means that the test couldn't use what the
 * learner's code returned.
 */
function explainByType(error: unknown, context: FailureContext): Explanation {
  if (error instanceof SandboxLostError)
    return {
      ...noValues,
      message: formatAsSentence(error),
      timedOut: error.reason === 'timed-out',
    };
  if (!(error instanceof Error))
    return { ...noValues, message: `the test threw ${printValue(error, printOptions)}` };
  // The kit throws a failure that the learner's method returns, which is a Promise if it's async.
  if (context.fromLearner && error instanceof NonError && error.message.startsWith('a Promise'))
    return { ...noValues, message: promiseWarning };
  if (context.fromLearner) return explainLearnerError(error, context.thrower);
  const matcher = describeMatcher(error);
  if (matcher)
    return extractCompared({ ...noValues, ...matcher, message: toSentence(matcher.message) });
  if (isAssertion(error)) return extractCompared(explainAssertion(error));
  const { lastResult } = context;
  return {
    ...noValues,
    received: lastResult?.value ?? `${error.name}: ${error.message}`,
    message: describeUnusableResult(error, lastResult, context.suite ?? ''),
  };
}

function explainLearnerError(error: Error, thrower: string | undefined): Explanation {
  if (isMissingMemberError(error)) return { ...noValues, message: formatAsSentence(error) };
  if (error.name === 'WireError')
    return {
      ...noValues,
      message: `The test can't read a value from your code: ${error.message}.`,
    };
  const received = `${error.name}: ${error.message}`;
  const subject = thrower === undefined ? 'Your code' : `Your code called ${thrower}, which`;
  const message = toSentence(`${subject} threw ${received}`);
  // Runtime crashes never throw a plain Error, so the learner threw this one on purpose.
  const isDeliberate =
    (error.name === 'Error' || error instanceof NonError) && thrower === undefined;
  return {
    ...noValues,
    received,
    message: isDeliberate ? `${message} ${errorClassHint}` : message,
  };
}

const errorClassHint = 'If the brief asks for an error here, throw the class that it specifies.';

/** Recognizes chai's errors and those of the matchers that vitest adds. */
function isAssertion(error: Error): error is Assertion {
  return error.name === 'AssertionError' || '__vitest_error_context__' in error;
}

function stripColors(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: vitest's matchers color their messages
  return text.replace(/\u001b\[\d+m/g, '');
}

/**
 * Says that a failure was found with random input. The generator's raw value means little to a
 * learner, so it's only printed if the calls don't show the input, and if it fits in full.
 */
export function describeRandomInput({ counterexample }: PropertyFailure, isShown: boolean): string {
  const input = isShown ? '' : printValue(counterexample, { limit: 2 * maxInputChars });
  return input && input.length <= maxInputChars
    ? `Found with random input. The smallest failing input: ${input}`
    : 'Found with random input.';
}

const maxInputChars = 160;

/** A suite says what it compares at the end of its message: `Compared: the deleted Pods`. */
function extractCompared(explanation: Explanation): Explanation {
  const [, message, compared] = /^(.*?)\s*\bCompared: (.+?)\.?$/s.exec(explanation.message) ?? [];
  return compared ? { ...explanation, message: message!, compared } : explanation;
}

/**
 * Explains a failed test for equality. `operator` is chai's own part of the message, such as
 * `expected 3 to be 2`.
 */
function explainAssertion(error: Assertion): Explanation {
  const { message, operator } = splitMessage(stripColors(error.message));
  const base = { ...noValues, message: message || toSentence(operator) };
  if (!('expected' in error && 'actual' in error)) return base;
  if (error.expected === undefined && !/ undefined\b/.test(operator))
    return { ...base, received: printValue(error.actual, printOptions) };
  const compared = { ...base, message };
  if (!/ (not to|to not) /.test(operator))
    return { ...compared, ...describeBothValues(error, operator) };
  const expected = `anything but ${printValue(error.expected, printOptions)}`;
  return { ...compared, expected, received: printValue(error.actual, printOptions) };
}

/**
 * Prints both values, and their differences. `assertionText` is chai's own message, such as
 * `expected 3 to be 2`.
 */
function describeBothValues(
  { expected, actual }: Assertion,
  assertionText: string,
): Partial<Explanation> {
  const isPartial = /\bto match object /.test(assertionText);
  const differences = describeDifferences(expected, actual, isPartial);
  // Aligned printing omits a field that is undefined in one value and missing in the other. Skip it
  // if that is the difference.
  const isUnsetField = differences.some((each) => [each.expected, each.received].every(isUnset));
  const print = (value: unknown, comparedWith: unknown) =>
    printValue(value, isUnsetField ? printOptions : { ...printOptions, comparedWith });
  return {
    expected: print(expected, actual),
    received: print(actual, expected),
    ...(differences.length > 0 && { differences }),
  };
}

function isUnset(printed: string | null): boolean {
  return printed === null || printed === 'undefined';
}

/** Splits the suite's custom message from chai's: `no new revision: expected 3 to be 2`. */
function splitMessage(text: string): { message: string; operator: string } {
  const at = text.search(/(^|: )expected /);
  if (at < 0) return { message: text, operator: '' };
  return {
    message: at === 0 ? '' : toSentence(text.slice(0, at)),
    operator: text.slice(at).replace(/^: /, ''),
  };
}

function toSentence(text: string): string {
  const trimmed = text.trim();
  return trimmed && !/[.!?:]$/.test(trimmed) ? `${trimmed}.` : trimmed;
}
