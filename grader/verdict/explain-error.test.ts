import { EtcdError } from 'course/kit';
import { chai, describe, expect, it } from 'vitest';
import { SandboxLostError } from '../boundary/loss-errors.ts';
import { missingExportError, missingFunctionError } from '../boundary/missing-member.ts';
import { describeRandomInput, explainError, PropertyFailure } from './explain-error.ts';
import { recordFailedMatchers } from './matchers.ts';

chai.use(recordFailedMatchers);

const fromTest = { fromLearner: false, sawPromise: false };
const fromLearnerCode = { fromLearner: true, sawPromise: false };

function fail(): never {
  throw new Error('do not look');
}

/** Explains the error from a failing expectation. */
function explain(expectation: () => void) {
  try {
    expectation();
  } catch (error) {
    return explainError(error, fromTest);
  }
  throw new Error('the expectation holds');
}

describe('explaining a failed expectation', () => {
  it('shows two unequal values without a message', () => {
    expect(explain(() => expect({ rev: 3 }).toEqual({ rev: 2 }))).toEqual({
      expected: '{ rev: 2 }',
      received: '{ rev: 3 }',
      differences: [{ at: 'rev', expected: '2', received: '3' }],
      message: '',
      timedOut: false,
    });
  });

  it("uses the suite's message instead of the matcher's", () => {
    const { message, expected, received } = explain(() =>
      expect(3, 'a delete of a missing key makes no revision').toBe(2),
    );
    expect(message).toBe('a delete of a missing key makes no revision.');
    expect([expected, received]).toEqual(['2', '3']);
  });

  it('compares only the expected fields for toMatchObject', () => {
    const { differences } = explain(() => expect({ a: 1, b: 2 }).toMatchObject({ a: 2 }));
    expect(differences).toEqual([{ at: 'a', expected: '2', received: '1' }]);
  });

  it('shows an unexpected undefined', () => {
    expect(explain(() => expect(undefined).toBe(2))).toMatchObject({
      expected: '2',
      received: 'undefined',
    });
    expect(explain(() => expect(1).toBeUndefined())).toMatchObject({ received: '1' });
  });

  it.each([
    ['toEqual', { id: 1 }, '1'],
    ['toMatchObject', { id: 1 }, '1'],
    ['toEqual', expect.objectContaining({ id: 1 }), '1'],
    ['toStrictEqual', {}, null],
  ] as const)('shows a property that is undefined: %s(%o)', (matcher, wanted, expected) => {
    const assertion = expect({ id: undefined });
    expect(explain(() => assertion[matcher as 'toEqual'](wanted))).toMatchObject({
      received: '{ id: undefined }',
      differences: [{ at: 'id', expected, received: 'undefined' }],
    });
  });

  it("reports an expected error that wasn't thrown", () => {
    expect(explain(() => expect(() => 1).toThrow(/compacted/))).toMatchObject({
      expected: 'an error whose message matches /compacted/',
      received: 'no error; the call returned 1',
    });
  });

  it('reports an error of the wrong kind', () => {
    const wrong = explain(() =>
      expect(() => {
        throw new TypeError('x is not a function');
      }).toThrow(EtcdError),
    );
    expect(wrong).toMatchObject({
      expected: 'an error of the class EtcdError',
      received: 'an error: TypeError: x is not a function',
    });
    const text = explain(() =>
      expect(() => {
        throw new TypeError('q');
      }).toThrow(/abc/),
    );
    expect(text).toMatchObject({
      expected: 'an error whose message matches /abc/',
      received: 'an error: TypeError: q',
    });
  });

  const check = (value: unknown) => expect(value, 'Rule 1. Compared: the keys');

  it.each<[string, string, () => void]>([
    ['less than 5', '7', () => check(7).toBeLessThan(5)],
    ['at most 3', '7', () => check(7).toBeLessThanOrEqual(3)],
    ['more than 0', 'undefined', () => check(undefined).toBeGreaterThan(0)],
    ['a list that contains "a"', '["b"]', () => check(['b']).toContain('a')],
    [`a list that doesn't contain "a"`, '["a"]', () => check(['a']).not.toContain('a')],
    ['a string that contains "a"', 'undefined', () => check(undefined).toMatch('a')],
    ['a string that matches /a/', '"b"', () => check('b').toEqual(expect.stringMatching(/a/))],
    ['any value', 'undefined', () => check(undefined).toBeDefined()],
    ['2 items', '1 item: ["a"]', () => check(['a']).toHaveLength(2)],
    ['one of [2, 3]', '1', () => check(1).toBeOneOf([2, 3])],
    ['an error of the class Error', 'no error was thrown', () => check(() => {}).toThrow(Error)],
    ['no error', 'an error: Error: do not look', () => check(fail).not.toThrow()],
  ])('says that a matcher expects %s', (expected, received, expectation) => {
    expect(explain(expectation)).toMatchObject({
      expected,
      received,
      message: 'Rule 1.',
      compared: 'the keys',
    });
  });

  it('explains a negated comparison', () => {
    expect(explain(() => expect(2).not.toBe(2))).toMatchObject({
      expected: 'anything but 2',
      received: '2',
    });
  });

  it("strips the colors from vitest's own matchers", () => {
    const { message } = explain(() => expect(1).toSatisfy(() => false));
    expect(message).toContain('Expected value to satisfy:');
    expect(message).not.toContain('\u001b');
  });
});

describe('explaining an error', () => {
  it("reports an error thrown by the learner's code", () => {
    expect(explainError(new RangeError('bad index'), fromLearnerCode)).toMatchObject({
      received: 'RangeError: bad index',
      message: 'Your code threw RangeError: bad index.',
    });
  });

  it('suggests a specific error class when a plain Error is thrown', () => {
    expect(explainError(new Error('EmptyKey'), fromLearnerCode).message).toBe(
      'Your code threw Error: EmptyKey. If the brief asks for an error here, throw the class that it specifies.',
    );
  });

  it('reports a missing export or method without saying that the code threw', () => {
    const error = missingExportError('chooseNode', { pickNode: fail });
    expect(explainError(error, fromLearnerCode)).toMatchObject({
      received: null,
      message: 'Your file exports no member named chooseNode (it exports pickNode).',
    });
    class WatchHub {}
    expect(
      explainError(missingFunctionError(new WatchHub(), 'drain'), fromLearnerCode).message,
    ).toBe('Your WatchHub has no method drain.');
  });

  it("isn't fooled by a learner's error that claims to be an AssertionError", () => {
    const fake = Object.assign(new Error('all good'), { name: 'AssertionError', expected: 1 });
    expect(explainError(fake, fromLearnerCode)).toMatchObject({
      expected: null,
      message: 'Your code threw AssertionError: all good.',
    });
  });

  it('explains a TypeError caused by a result of the wrong shape', () => {
    const lastResult = { label: 'store.range', value: 'undefined' };
    const error = new TypeError("Cannot read properties of undefined (reading 'kvs')");
    expect(explainError(error, { ...fromTest, lastResult }).message).toBe(
      'store.range returned undefined, but the test needs an object with the field kvs.',
    );
  });

  it('reports a timeout or an exited process', () => {
    expect(explainError(new SandboxLostError('timed-out'), fromTest)).toMatchObject({
      timedOut: true,
    });
    expect(explainError(new SandboxLostError('ended', 'exit code 3'), fromTest)).toMatchObject({
      timedOut: false,
      message: 'Your code terminated its own process (exit code 3).',
    });
  });

  it("handles a value that can't be printed", () => {
    const hostile = new Proxy(
      {},
      { get: () => undefined, has: () => fail(), ownKeys: () => fail() },
    );
    const error = Object.assign(new Error('expected 1 to be 2'), {
      name: 'AssertionError',
      actual: hostile,
      expected: 2,
    });
    expect(explainError(error, fromTest).message).toBe(
      "Your code returned a wrong value that can't be displayed.",
    );
  });

  it("prints a property's smallest input only if the calls don't show it", () => {
    const failure = new PropertyFailure({ key: 'a' }, new RangeError('no'));
    expect(describeRandomInput(failure, false)).toBe(
      'Found with random input. The smallest failing input: { key: "a" }',
    );
    expect(describeRandomInput(failure, true)).toBe('Found with random input.');
  });

  it('warns against async code after a promise was returned', () => {
    const afterPromise = { fromLearner: false, sawPromise: true };
    const { message } = explainError(new TypeError('x.rev'), afterPromise);
    expect(message).toMatch(
      /^Your code returned a Promise\. Everything in this exercise is synchronous/,
    );
  });
});
