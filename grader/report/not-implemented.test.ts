import { describe, expect, it } from 'vitest';
import { redactForClass } from '../verdict/class-view.ts';
import { createFakeRecord, fakeExercise as exercise } from '../verdict/testing/fake-record.ts';
import { formatExerciseMarkdown } from './exercise-markdown.ts';
import { toExercismResults } from './exercism.ts';
import { formatGithubAnnotations, formatGithubSummary } from './github.ts';
import type { GradedExercise } from './graded-exercise.ts';
import { toGradescopeResults } from './gradescope.ts';
import { formatJunitXml } from './junit.ts';

const [good, bad] = createFakeRecord().tests;
const waiting = ['three', 'four'].map((name) => ({
  ...bad!,
  id: `B > ${name}`,
  name,
  at: { file: 'etcd/watch.ts', line: 9, column: 3 },
  message: 'Your code threw NotImplemented: not implemented yet: step 2: drain.',
  received: 'NotImplemented: not implemented yet: step 2: drain',
}));
const createGraded = (tests: GradedExercise['record']['tests']): GradedExercise => ({
  exercise,
  record: createFakeRecord({ tests }),
});
/**
 * Three cases: correct so far, with a failing test as well, and the first one in its class view.
 */
const inProgress = createGraded([good!, ...waiting]);
const mixed = createGraded([good!, bad!, ...waiting]);
const inClassView: GradedExercise = { exercise, record: redactForClass(inProgress.record) };

const sentence =
  "2 tests need code that you haven't written yet. Next: step 2: drain (etcd/watch.ts:9).";
const step = 'Not implemented yet: step 2: drain';
/** Decodes the numeric entities that escape Markdown's special characters. */
const decodeEntities = (markdown: string) =>
  markdown.replace(/&#(\d+);/g, (_, code: string) => String.fromCharCode(Number(code)));

describe.each([
  ['full record', inProgress],
  ['class view', inClassView],
])('a correct but unfinished solution (%s)', (_, graded) => {
  it('is shown as in progress in Markdown, without failures', () => {
    const text = decodeEntities(formatExerciseMarkdown(graded));
    expect(text).toContain('○ **in progress**, 60 of 100 points');
    expect(text).toContain('| ○ B | 0 of 2 | 0 of 40 |');
    expect(text).toContain(sentence);
    expect(text).not.toMatch(/✗|```/);
    expect(formatGithubSummary([graded])).toContain('| etcd/watch | ○ in progress | 60 of 100 |');
  });

  it('is explained in Gradescope and earns the same points', () => {
    expect(toGradescopeResults([graded])).toMatchObject({
      tests: [
        { name: 'A', score: 60, status: 'passed' },
        { name: 'B', score: 0, max_score: 40, status: 'failed', output: sentence },
      ],
    });
  });

  it('still fails in JUnit, with its own failure type', () => {
    const xml = formatJunitXml([{ name: '', graded: [graded] }]);
    expect(xml).toContain('tests="3" failures="2" errors="0" skipped="0"');
    expect(xml.match(/<failure type="not-written-yet" message="([^"]*)"\/>/g)).toHaveLength(2);
    expect(xml).toContain(`message="${step}"`);
  });

  it('gets one GitHub notice per step', () => {
    expect(formatGithubAnnotations([graded])).toBe(
      `::notice file=etcd/watch.ts,line=9,title=etcd/watch::${step}\n`,
    );
  });

  it('is explained in Exercism', () => {
    expect(toExercismResults(graded)).toMatchObject({
      status: 'fail',
      tests: [{ status: 'pass' }, { status: 'fail', message: step }, { message: step }],
    });
  });
});

describe('a solution that is partly wrong and partly unimplemented', () => {
  it('is shown as not passing, with the two kinds of test reported separately', () => {
    const text = decodeEntities(formatExerciseMarkdown(mixed));
    expect(text).toContain('✗ **not passing yet**');
    expect(text).toContain('✗ B: two');
    expect(text).not.toContain('B: three');
    expect(text).toContain(sentence);
    const [, b] = (toGradescopeResults([mixed]) as { tests: { output: string }[] }).tests;
    expect(b!.output).toMatch(/^✗ B: two[^✗]*\n\n2 tests need/);
    const xml = formatJunitXml([{ name: '', graded: [mixed] }]);
    expect(xml).toContain('failures="3"');
    expect(xml).toContain('<failure type="failed" message="No event.">');
    expect(formatGithubAnnotations([mixed]).match(/^::\w+/gm)).toEqual(['::error', '::notice']);
  });
});

it("counts tests that didn't run instead of reporting them as failures", () => {
  const graded = createGraded([good!, { ...bad!, status: 'not-run', message: '' }]);
  const notRun = '1 test was skipped because';
  expect(formatExerciseMarkdown(graded)).toContain(notRun);
  expect(toGradescopeResults([graded])).toMatchObject({
    tests: [{}, { output: expect.stringMatching(new RegExp(`^${notRun}`)) }],
  });
});

it("escapes a step name that comes from the learner's code", () => {
  const received = 'NotImplemented: not implemented yet: step 1: <script>`[a](x)\u001b[2J';
  const graded = createGraded([good!, { ...waiting[0]!, received }]);
  const markdown = formatExerciseMarkdown(graded);
  expect(markdown).not.toContain('](');
  for (const text of [markdown, formatJunitXml([{ name: '', graded: [graded] }])]) {
    expect(text).not.toContain('<script>');
    expect(text).not.toContain('\u001b');
  }
});
