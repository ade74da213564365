import { describe, expect, it } from 'vitest';
import { createFakeRecord, fakeExercise as exercise } from '../verdict/testing/fake-record.ts';
import { formatExerciseMarkdown } from './exercise-markdown.ts';
import { toExercismResults } from './exercism.ts';
import { formatGithubAnnotations, formatGithubSummary } from './github.ts';
import { toGradescopeResults } from './gradescope.ts';
import { formatJunitXml } from './junit.ts';

const hostile =
  '<script>alert(1)</script>"]]>\n::error::x\n| `````\n[a](http://x) @all &amp; \u001b[2J\u0000';
const [good, bad] = createFakeRecord().tests;
const record = createFakeRecord({
  tests: [good!, { ...bad!, message: hostile, output: hostile, received: hostile, did: [hostile] }],
});
const graded = { exercise, record };
const graderFailure = {
  exercise,
  record: createFakeRecord({
    status: 'error' as const,
    points: 0,
    tests: [],
    problem: { kind: 'engine', message: 'it broke', at: null },
  }),
};

describe('Gradescope', () => {
  it('reports one test case per group, with its points', () => {
    expect(toGradescopeResults([graded])).toMatchObject({
      tests: [
        { name: 'A', score: 60, max_score: 60, status: 'passed' },
        {
          name: 'B',
          score: 0,
          max_score: 40,
          status: 'failed',
          output: expect.stringContaining('two'),
        },
      ],
      output_format: 'text',
      test_output_format: 'text',
    });
  });

  it('reports no score if the grader failed', () => {
    const results = toGradescopeResults([graded, graderFailure]);
    expect(results).not.toHaveProperty('tests');
    expect(results).not.toHaveProperty('score');
    expect(results).toMatchObject({ output: expect.stringContaining('it broke') });
  });
});

describe('JUnit', () => {
  it('counts tests, failures and errors', () => {
    const xml = formatJunitXml([{ name: 'ada', graded: [graded, graderFailure] }]);
    expect(xml).toContain(
      '<testsuite name="ada: etcd/watch" tests="2" failures="1" errors="0" skipped="0"',
    );
    expect(xml).toContain('tests="1" failures="0" errors="1"');
  });

  it("escapes the learner's text and contains no characters that XML forbids", () => {
    const xml = formatJunitXml([{ name: '<ada>', graded: [graded] }]);
    expect(xml).not.toContain('<script>');
    expect(xml).not.toContain('<ada>');
    // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what we're checking for
    expect(xml).not.toMatch(/[\u0000-\u0008\u000b\u000c\u000e-\u001f]/);
    const names = [...xml.matchAll(/<\/?([a-zA-Z]+)/g)].map(([, name]) => name);
    expect(new Set(names)).toEqual(
      new Set(['testsuites', 'testsuite', 'properties', 'property', 'testcase', 'failure']),
    );
  });
});

describe('GitHub', () => {
  it('annotates a failure with a single one-line command', () => {
    const lines = formatGithubAnnotations([graded]).trimEnd().split('\n');
    expect(lines).toHaveLength(1);
    expect(lines[0]).toMatch(/^::error file=etcd\/watch\.ts,line=1,title=B%3A two::/);
  });

  it("stays within GitHub's annotation limit and covers every exercise", () => {
    const failure = graded.record.tests.at(-1)!;
    const withManyFailures = (exercise: string) => ({
      ...graded,
      record: { ...graded.record, exercise, tests: Array.from({ length: 8 }, () => failure) },
    });
    const text = formatGithubAnnotations(
      [withManyFailures('etcd/watch'), graded, withManyFailures('etcd/lease')],
      'week 1/',
    );
    expect(text.match(/^::error file=week 1\/etcd/gm)).toHaveLength(10);
    expect(text).toMatch(/\nSee this step's summary for 7 more\.\n$/);
  });

  it('summarizes the verdict, points and groups', () => {
    const text = formatGithubSummary([graded]);
    expect(text).toContain('| etcd/watch | ✗ not passing yet | 60 of 100 |');
    expect(text).toContain('| ✓ A | 1 of 1 | 60 of 60 |');
  });

  it("keeps the learner's text inside its code block", () => {
    const text = formatExerciseMarkdown(graded);
    const fences = text.split('\n').filter((line) => /^`{3,}/.test(line));
    expect(fences).toEqual(['``````text', '``````']);
    expect(text.slice(0, text.indexOf('``````'))).not.toMatch(/<script>|\]\(|@all/);
  });
});

describe('Exercism', () => {
  it('reports every test', () => {
    expect(toExercismResults(graded)).toMatchObject({
      version: 2,
      status: 'fail',
      tests: [
        { name: 'A > one', status: 'pass' },
        { name: 'B > two', status: 'fail', message: expect.stringContaining('two') },
      ],
    });
  });

  it('reports an error if no test ran', () => {
    expect(toExercismResults(graderFailure)).toMatchObject({
      status: 'error',
      message: expect.stringContaining('it broke'),
    });
  });
});
