// A failed matcher's error doesn't say enough: `toHaveLength` reports only two numbers, and
// `toContain` no values at all. So the engine records how the matcher was called.
import type { ChaiPlugin } from '@vitest/expect';
import { printBriefly } from './print-briefly.ts';

/** A failed `expect(subject, message).name(argument)`. */
export interface MatcherCall {
  readonly name: string;
  readonly subject: unknown;
  readonly argument: unknown;
  readonly isNegated: boolean;
  readonly message: string;
  /** For `toThrow`: what the function did. */
  outcome?: { readonly value: unknown } | { readonly threw: unknown };
}

const print = (value: unknown) => printBriefly(value, 400);

/** What each matcher that doesn't test for equality expects. */
const expectations: Readonly<Record<string, (argument: unknown, subject: unknown) => string>> = {
  toBeLessThan: (limit) => `less than ${limit}`,
  toBeLessThanOrEqual: (limit) => `at most ${limit}`,
  toBeGreaterThan: (limit) => `more than ${limit}`,
  toBeGreaterThanOrEqual: (limit) => `at least ${limit}`,
  toBeCloseTo: (number) => `about ${number}`,
  toBeDefined: () => 'any value',
  toBeTruthy: () => 'a truthy value',
  toBeFalsy: () => 'a falsy value',
  toBeTypeOf: (type) => `a value of type ${type}`,
  toBeInstanceOf: (type) => `an instance of ${(type as () => void).name}`,
  toBeOneOf: (values) => `one of ${print(values)}`,
  toContain: (item, subject) => `${describeContainer(subject)} that contains ${print(item)}`,
  toContainEqual: (item) => `a list that contains ${print(item)}`,
  toHaveLength: formatLength,
  toMatch: (pattern) => `a string that ${describePattern(pattern)}`,
  toThrow: describeExpectedError,
};

const failedCalls = new WeakMap<object, MatcherCall>();

/** A chai plugin that remembers the call behind each error from these matchers. */
export const recordFailedMatchers: ChaiPlugin = ({ Assertion }, { flag }) => {
  // `toMatchObject` reports a partial copy of its subject.
  for (const name of [...Object.keys(expectations), 'toMatchObject']) {
    const matcher = Reflect.get(Assertion.prototype, name);
    Reflect.set(Assertion.prototype, name, function (this: object, ...args: unknown[]) {
      const call: MatcherCall = {
        name,
        subject: flag(this, 'object'),
        argument: args[0],
        isNegated: flag(this, 'negate') === true,
        message: flag(this, 'message') ?? '',
      };
      if (name === 'toThrow' && typeof call.subject === 'function' && !flag(this, 'promise'))
        flag(this, 'object', () => callSubject(call));
      try {
        return Reflect.apply(matcher, this, args);
      } catch (error) {
        if (error instanceof Error) failedCalls.set(error, call);
        throw error;
      }
    });
  }
};

function callSubject(call: MatcherCall): void {
  try {
    call.outcome = { value: (call.subject as () => unknown)() };
  } catch (error) {
    call.outcome = { threw: error };
    throw error;
  }
}

/** Returns the value that was passed to the `expect` that threw this error, if it's known. */
export function getSubject(error: unknown): { readonly value: unknown } | undefined {
  if (!(error instanceof Error)) return undefined;
  const call = failedCalls.get(error);
  if (call) return { value: call.subject };
  return 'actual' in error ? { value: error.actual } : undefined;
}

/** Puts a failed matcher into words. Returns undefined for equality matchers and other errors. */
export function describeMatcher(
  error: Error,
): { expected: string; received: string; message: string } | undefined {
  const call = failedCalls.get(error);
  const wanted = call && expectations[call.name]?.(call.argument, call.subject);
  if (!call || !wanted) return undefined;
  const expected = call.isNegated ? negate(wanted) : wanted;
  return { expected, received: describeReceived(call), message: call.message };
}

function negate(expected: string): string {
  if (expected === 'an error') return 'no error';
  if (expected === 'any value') return 'undefined';
  const negated = expected.replace(/^(a \w+ that) (contain|match)e?s/, "$1 doesn't $2");
  return negated === expected ? `anything but ${expected}` : negated;
}

function describeReceived({ name, subject, outcome }: MatcherCall): string {
  if (outcome && 'threw' in outcome) return `an error: ${print(outcome.threw)}`;
  if (outcome?.value !== undefined) return `no error; the call returned ${print(outcome.value)}`;
  if (outcome) return 'no error was thrown';
  return name === 'toHaveLength' && (Array.isArray(subject) || typeof subject === 'string')
    ? `${formatLength(subject.length, subject)}: ${print(subject)}`
    : print(subject);
}

function describeContainer(subject: unknown): string {
  if (typeof subject === 'string') return 'a string';
  return Array.isArray(subject) ? 'a list' : 'a value';
}

function formatLength(length: unknown, subject: unknown): string {
  return `${length} ${typeof subject === 'string' ? 'character' : 'item'}${length === 1 ? '' : 's'}`;
}

function describePattern(pattern: unknown): string {
  return `${pattern instanceof RegExp ? 'matches' : 'contains'} ${print(pattern)}`;
}

function describeExpectedError(expected: unknown): string {
  if (expected === undefined) return 'an error';
  if (typeof expected === 'function') return `an error of the class ${expected.name}`;
  return typeof expected === 'string' || expected instanceof RegExp
    ? `an error whose message ${describePattern(expected)}`
    : `an error: ${print(expected)}`;
}
