import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import type { Exercise } from '../../exercises/catalog.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { createFakeRecord, createFakeTest } from '../verdict/testing/fake-record.ts';
import { withIssuesUrl } from './bug-report.ts';
import { formatFailure } from './format-failure.ts';
import { formatTextReport } from './text.ts';

const exercise = { id: 'etcd/watch', points: { Replay: 60, Live: 40 } } as unknown as Exercise;

const failed = createFakeTest('Live', 'a watcher misses nothing', {
  status: 'failed',
  did: ['new WatchHub()', 'watchHub.drain(1) -> []'],
  expected: '[{ type: "PUT" }]',
  received: '[]',
  message: 'The event of the put.',
  at: { file: 'etcd/watch.ts', line: 12, column: 5 },
  output: 'hello\n',
  seed: 7,
});

const createRecord = (overrides: Partial<ResultRecord>): ResultRecord =>
  createFakeRecord({
    tests: [
      createFakeTest('Replay', 'the past comes first'),
      failed,
      ...['b', 'c'].map((name) => ({ ...failed, name, id: `Live > ${name}` })),
    ],
    ...overrides,
  });

const waiting = ['b', 'c'].map((name) => ({
  ...failed,
  name,
  id: `Live > ${name}`,
  message: 'Your code threw NotImplemented: not implemented yet: step 2: drain.',
  received: 'NotImplemented: not implemented yet: step 2: drain',
}));

const typeErrors = [
  {
    at: { file: 'etcd/watch.ts', line: 3, column: 9 },
    message: "TS2322: Type 'string' is not assignable to type 'number'.",
  },
  {
    at: { file: 'etcd/watch.ts', line: 7, column: 1 },
    message: "TS7006: Parameter 'x' has no type.",
  },
];
const noTests = { tests: [], points: 0 };

describe('the text report', () => {
  it('shows the received value even if the message happens to contain it, but a thrown error only once', () => {
    const showsReceived = (message: string, received: string) =>
      formatFailure({ ...failed, message, received }).includes('received');
    expect(showsReceived('Revision after 3 puts.', '3')).toBe(true);
    expect(showsReceived('Your code threw RangeError: no.', 'RangeError: no')).toBe(false);
  });

  it('keeps a space between a long label and its value', () => {
    const differences = [{ at: '[0]', expected: '"b"', received: '"a"' }];
    const text = formatFailure({ ...failed, expected: '["b"]', received: '["a"]', differences });
    expect(text).toContain('  expected, in full ["b"]\n');
  });

  it("keeps every heading when it shortens a suite's description", () => {
    const headings = ['The input:', 'Your result:', 'The packet was checked against:'];
    const did = [headings.map((text) => text + '\n  chain: a rule'.repeat(20)).join('\n')];
    const text = formatFailure({ ...failed, did }, { fold: true });
    for (const heading of headings) expect(text).toContain(heading);
  });

  it('indents every line of a multi-line call', () => {
    const did = ['drain(1) gives\n  a\n  b'];
    expect(formatFailure({ ...failed, did })).toContain('\n    drain(1) gives\n      a\n      b\n');
  });

  it.each([
    [
      'passed',
      createRecord({
        status: 'passed',
        points: 100,
        tests: [createFakeTest('Replay', 'a'), createFakeTest('Live', 'b')],
      }),
    ],
    ['failed', createRecord({ typeErrors })],
    [
      'begun',
      createRecord({ tests: [createFakeTest('Replay', 'the past comes first'), ...waiting] }),
    ],
    ['half-written', createRecord({ tests: [failed, ...waiting] })],
    [
      'syntax-error',
      createRecord({
        ...noTests,
        problem: { kind: 'syntax', message: 'etcd/watch.ts:3:1: Expected ";"', at: null },
      }),
    ],
    [
      'missing-file',
      createRecord({
        ...noTests,
        problem: { kind: 'missing', message: 'etcd/watch.ts is not there', at: null },
      }),
    ],
    [
      'our-fault',
      createRecord({
        ...noTests,
        status: 'error',
        problem: { kind: 'engine', message: 'it broke', at: null },
      }),
    ],
  ])('%s matches its golden file (RECORD=1 updates it)', (name, result) => {
    const path = join(import.meta.dirname, 'golden', `${name}.txt`);
    // The golden files don't depend on the repository's URL.
    const text = formatTextReport(result, exercise).replace(withIssuesUrl(''), '');
    if (process.env.RECORD) writeFileSync(path, text);
    expect(text).toBe(readFileSync(path, 'utf8'));
  });

  it('unfolds only the first failure unless unfold is set', () => {
    expect(formatTextReport(createRecord({}), exercise)).toContain('2 more tests failed:');
    expect(formatTextReport(createRecord({}), exercise, { unfold: true })).not.toContain(
      'more tests fail',
    );
  });

  it("counts tests that didn't run", () => {
    const tests = [failed, createFakeTest('Live', 'b', { status: 'not-run' })];
    expect(formatTextReport(createRecord({ tests }), exercise)).toContain(
      '1 test was skipped because',
    );
  });

  it('names only some of many failures and counts the rest', () => {
    const many = Array.from({ length: 20 }, (_, index) => ({
      ...failed,
      name: `test ${index}`,
      id: `Live > ${index}`,
    }));
    expect(formatTextReport(createRecord({ tests: many }), exercise)).toContain(
      '... and 11 more (use --unfold to see all)',
    );
  });

  it('prints the same text with and without colors', () => {
    const uncolored = stripVTControlCharacters(
      formatTextReport(createRecord({}), exercise, {
        paint: (_, text) => `\u001b[1m${text}\u001b[0m`,
      }),
    );
    expect(uncolored).toBe(formatTextReport(createRecord({}), exercise));
  });
});
