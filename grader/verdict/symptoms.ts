import type { Difference, SourceLocation, TestResult } from './record.ts';

/** A failed test, or the problem that stopped a whole grading. */
export type Failure = Pick<TestResult, 'message' | 'at'> & Partial<TestResult>;

/** What a failure reveals about its cause. Traps are checked against this. */
export interface Symptoms {
  /** The test's name and message. */
  readonly description: string;
  /** The errors that JavaScript itself threw, even if the suite caught them, or ''. */
  readonly error: string;
  readonly at: SourceLocation | null;
  /** The source at that location, or ''. */
  readonly code: string;
  readonly expected: string;
  readonly received: string;
  /** Never empty: values that weren't compared field by field make up one difference. */
  readonly differences: readonly Difference[];
  /** The call log, on one line. */
  readonly calls: string;
  /** The names of the functions, classes and methods that the test called, in order. */
  readonly called: readonly string[];
  readonly hasNaN: boolean;
  /** True if the message names a cause that a wrong value from another line can't explain. */
  readonly hasOwnCause: boolean;
}

export function getSymptoms(failure: Failure): Symptoms {
  const { name = '', message, at, code = '', did = [], differences } = failure;
  const expected = failure.expected ?? '';
  const received = failure.received ?? '';
  const shown = [message, received, ...did].join('\n');
  return {
    description: `${name} ${message}`,
    error: shown.match(/\b(Type|Reference|Range)Error\b.*/g)?.join('\n') ?? '',
    at,
    code,
    expected,
    received,
    differences: differences?.length ? differences : [{ at: '', expected, received }],
    calls: did.join(' ').replace(/\s+/g, ' '),
    called: did.flatMap((call) => /^(?!\s)[^("'{\n]*?(\w+)(?:\(| ->)/.exec(call)?.[1] ?? []),
    hasNaN: /\bNaN/.test(shown) && !expected.includes('NaN'),
    hasOwnCause: /ReferenceError|changed its argument|Assignment to constant/.test(message),
  };
}
