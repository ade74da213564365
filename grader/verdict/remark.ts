import { formatAsSentence, SandboxLostError } from '../boundary/loss-errors.ts';
import { isMissingMemberError } from '../boundary/missing-member.ts';
import { type ToldDifference, tellDifferences } from './difference/tell-differences.ts';
import { printBriefly } from './print-briefly.ts';
import { printValue } from './print-value.ts';
import { type Answer, tellUnusable } from './tell-unusable.ts';

/** What is said about a failed test. */
export interface Remark {
  readonly expected: string | null;
  readonly received: string | null;
  /** Where the two differ; not there when they are not compared part by part. */
  readonly differences?: readonly ToldDifference[];
  readonly message: string;
  readonly timedOut: boolean;
}

/** A property that does not hold: the smallest input found that breaks it, and the failure that it caused. */
export class PropertyFailure extends Error {
  override readonly name = 'PropertyFailure';
  constructor(
    readonly counterexample: unknown,
    override readonly cause: unknown,
    readonly runs: number,
  ) {
    super("a property doesn't hold");
  }

  /** The input in its own words, if it has some: by the method with which fast-check lets a value say how it reads. */
  get story(): string | null {
    const { counterexample: input } = this;
    if (typeof input !== 'object' || input === null || !(toStringMethod in input)) return null;
    return (input as { [toStringMethod]: () => string })[toStringMethod]();
  }
}

/** fast-check's own symbol; it is loaded only for suites that use it. */
const toStringMethod: unique symbol = Symbol.for('fast-check/toStringMethod');

interface Assertion extends Error {
  readonly expected?: unknown;
  readonly actual?: unknown;
}

const none = { expected: null, received: null, timedOut: false };
const shown = { width: 72, limit: 3000 };

/** What is known of a failure besides its error. */
export interface Circumstances {
  /** The error came out of the learner's code. */
  readonly fromLearner: boolean;
  /** What threw it instead, a part of the suite's that the learner's code had called. */
  readonly thrower?: string | undefined;
  /** What the learner's code gave last. */
  readonly answer?: Answer | undefined;
  /** The compiled text of the suite. */
  readonly suite?: string;
  /** The learner's code gave a promise in this test. */
  readonly sawPromise: boolean;
}

/** Turns what made a test fail into a remark. */
export function remarkOn(error: unknown, circumstances: Circumstances): Remark {
  const { fromLearner, sawPromise } = circumstances;
  const remark = remarkOnAnything(error, circumstances);
  if (!sawPromise || fromLearner) return remark;
  return {
    ...remark,
    message: remark.message ? `${asynchronous}\n${remark.message}` : asynchronous,
  };
}

const asynchronous =
  "Your code returned a Promise. Everything in this exercise is synchronous, so don't use async or await.";

/** A value that cannot even be shown fails its test like any other, not the whole grading. */
function remarkOnAnything(error: unknown, circumstances: Circumstances): Remark {
  try {
    return remarkOnError(error, circumstances);
  } catch {
    return { ...none, message: "Your code returned a wrong value that can't be displayed." };
  }
}

function remarkOnError(error: unknown, circumstances: Circumstances): Remark {
  if (error instanceof PropertyFailure) return onProperty(error, circumstances);
  if (error instanceof SandboxLostError)
    return { ...none, message: formatAsSentence(error), timedOut: error.reason === 'timed-out' };
  if (!(error instanceof Error))
    return { ...none, message: `the test threw ${printValue(error, shown)}` };
  if (circumstances.fromLearner) return onThrown(error, circumstances.thrower);
  if (isAssertion(error)) return onAssertion(error);
  return {
    ...none,
    received: circumstances.answer?.value ?? `${error.name}: ${error.message}`,
    message: tellUnusable(error, circumstances.answer, circumstances.suite ?? ''),
  };
}

function onThrown(error: Error, thrower: string | undefined): Remark {
  if (isMissingMemberError(error)) return { ...none, message: formatAsSentence(error) };
  const received = `${error.name}: ${error.message}`;
  const who = thrower === undefined ? 'Your code' : `Your code called ${thrower}, which`;
  const message = sentence(`${who} threw ${received}`);
  // No crash gives a plain Error, so somebody wrote it.
  const isMeant = error.name === 'Error' && thrower === undefined;
  return { ...none, received, message: isMeant ? `${message} ${namedErrors}` : message };
}

const namedErrors = 'If the brief asks for an error here, throw the class that it specifies.';

/** chai's own errors, and those of matchers that vitest adds to them. */
function isAssertion(error: Error): error is Assertion {
  return error.name === 'AssertionError' || '__vitest_error_context__' in error;
}

function withoutColors(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: vitest's own matchers color their words
  return text.replace(/\u001b\[\d+m/g, '');
}

function onProperty(failure: PropertyFailure, circumstances: Circumstances): Remark {
  const remark = remarkOnError(failure.cause, circumstances);
  const smallest =
    failure.story === null ? `: ${printBriefly(failure.counterexample)}` : ' is below.';
  const found = `Found with random input. The smallest failing input${smallest}`;
  return { ...remark, message: remark.message ? `${remark.message}\n${found}` : found };
}

function onAssertion(error: Assertion): Remark {
  const { message, operator } = splitMessage(withoutColors(error.message));
  if (/\bto (not )?throw\b|^expected error /.test(operator))
    return onThrow(error, operator, message);
  const told = { ...none, message: message || sentence(operator) };
  if (!('expected' in error && 'actual' in error)) return told;
  if (error.expected === undefined && !/ undefined\b/.test(operator))
    return { ...told, received: printValue(error.actual, shown) };
  const compared = { ...told, message: message || comparisonText(operator) };
  if (!/ (not to|to not) /.test(operator)) return { ...compared, ...compareBoth(error, operator) };
  const expected = `anything but ${printValue(error.expected, shown)}`;
  return { ...compared, expected, received: printValue(error.actual, shown) };
}

/** Both values, and where they differ if they should be equal. */
function compareBoth({ expected, actual }: Assertion, operator: string): Partial<Remark> {
  const isPart = /\bto match object /.test(operator);
  const differences = otherComparison.test(operator)
    ? []
    : tellDifferences(expected, actual, isPart);
  // Side by side, a field that is undefined in one value and missing in the other is left out. Here it is the difference.
  const isUnsetField = differences.some((each) => [each.expected, each.received].every(isUnset));
  const print = (value: unknown, beside: unknown) =>
    printValue(value, isUnsetField ? shown : { ...shown, beside });
  return {
    expected: print(expected, actual),
    received: print(actual, expected),
    ...(differences.length > 0 && { differences }),
  };
}

function isUnset(printed: string | null): boolean {
  return printed === null || printed === 'undefined';
}

/** Two values that should be equal speak for themselves; of other comparisons the matcher's own sentence is given. */
function comparisonText(operator: string): string {
  return otherComparison.test(operator) ? sentence(operator) : '';
}

const otherComparison =
  /\bto (not )?(be (greater|less|close|defined|truthy|falsy|nullish|NaN|type of|an instance)|include|contain|match \/|have a length|deep equally contain|deeply contain)/;

function onThrow(error: Assertion, operator: string, message: string): Remark {
  const negated = /\bto not throw\b|\bnot to throw\b/.test(operator);
  const threw =
    error.actual instanceof Error ? `${error.actual.name}: ${error.actual.message}` : error.actual;
  const nothing = threw === undefined || threw === null || typeof threw === 'function';
  return {
    expected: negated ? 'no error' : thrownText(error.expected),
    received: nothing ? 'no error was thrown' : thrownText(threw),
    message,
    timedOut: false,
  };
}

function thrownText(value: unknown): string {
  if (value instanceof RegExp) return `an error whose message matches ${value}`;
  if (value === undefined || value === null) return 'an error';
  if (typeof value === 'function') return `an instance of ${value.name}`;
  return typeof value === 'string' ? `an error: ${value}` : printValue(value, shown);
}

/** The suite's own words stand before chai's: `no new revision: expected 3 to be 2`. */
function splitMessage(text: string): { message: string; operator: string } {
  const at = text.search(/(^|: )expected /);
  if (at < 0) return { message: text, operator: '' };
  return {
    message: at === 0 ? '' : sentence(text.slice(0, at)),
    operator: text.slice(at).replace(/^: /, ''),
  };
}

function sentence(text: string): string {
  const trimmed = text.trim();
  return trimmed && !/[.!?:]$/.test(trimmed) ? `${trimmed}.` : trimmed;
}
