import { describe, expect, it } from 'vitest';
import { getExerciseSteps } from '../verdict/rules/steps.ts';
import { createFakeRecord, createFakeTest } from '../verdict/testing/fake-record.ts';
import { formatStepReport } from './step-report.ts';

const exercise = {
  minutes: 50,
  points: { Replay: 60, Live: 30, Stories: 10 },
  steps: { 'Tell the past': ['Replay'], 'Go on live': ['Live', 'Stories'] },
};
const steps = getExerciseSteps(exercise);
const failing = { status: 'failed', message: 'The event of the put.', received: '[]' } as const;
const notImplemented = {
  status: 'failed',
  received: 'NotImplemented: not implemented yet: step 2: drain',
  at: { file: 'etcd/watch.ts', line: 12, column: 5 },
} as const;

const report = (tests: ReturnType<typeof createFakeTest>[], passedBefore: string[] = []) =>
  formatStepReport(createFakeRecord({ tests }), { exercise, steps, passedBefore });

describe('formatStepReport', () => {
  it('shows the output of the first test after a pass, and of every test when unfolded', () => {
    const tests = ['Replay', 'Live', 'Stories'].map((group) =>
      createFakeTest(group, 'a', { output: `logged in ${group}\n` }),
    );
    expect(report(tests)).toMatch(/logged in Replay\nUse --unfold/);
    const record = createFakeRecord({ tests, status: 'passed' });
    expect(
      formatStepReport(record, { exercise, steps, unfold: true }).match(/logged in/g),
    ).toHaveLength(3);
  });

  it('says when unfolded that tests were skipped after a timeout', () => {
    const tests = [
      createFakeTest('Replay', 'a', { status: 'timed-out', message: 'Timed out.' }),
      createFakeTest('Replay', 'b', { status: 'not-run' }),
      createFakeTest('Live', 'c'),
    ];
    const text = formatStepReport(createFakeRecord({ tests }), { exercise, steps, unfold: true });
    expect(text).toContain('1 test was skipped because your code crashed or ran out of time');
  });

  it('shows what passes, then where to continue', () => {
    const text = report([
      createFakeTest('Replay', 'a'),
      createFakeTest('Live', 'b', notImplemented),
      createFakeTest('Stories', 'c', notImplemented),
    ]);
    expect(text).toContain('✓ Step 1 of 2 passes: Tell the past.');
    expect(text).toContain(
      'This is a good place to stop.\nNext: step 2, Go on live, about 20 minutes (etcd/watch.ts:12).',
    );
    expect(text).not.toContain('✗');
  });

  it("shows the current step's first failure and none from later steps", () => {
    const text = report([
      createFakeTest('Replay', 'a', failing),
      createFakeTest('Replay', 'b', failing),
      createFakeTest('Live', 'c', failing),
    ]);
    expect(text).toContain('Step 1 of 2: Tell the past.');
    expect(text).toContain('✗ Replay: a');
    expect(text).toContain('1 more test failed');
    expect(text).not.toContain('Live: c');
  });

  it('mentions a later step that used to pass, but leads with the same failure as the UI', () => {
    const tests = [createFakeTest('Replay', 'a', failing), createFakeTest('Live', 'b', failing)];
    const text = report(tests, ['Go on live']);
    expect(text).toContain('Step 2 used to pass but now fails too. Fix step 1 first.');
    expect(text).toContain('✗ Replay: a');
  });

  it.each([23, 40])("keeps a long failure's title within the last %i rows", (rows) => {
    const long = (text: string) => Array.from({ length: 30 }, (_, i) => `${text} ${i}`);
    const test = createFakeTest('Replay', 'a', {
      ...failing,
      expected: long('expected').join('\n'),
      received: long('received').join('\n'),
      did: [...long('put()'), long('drain()').join('\n')],
      output: long('printed').join('\n'),
    });
    const text = formatStepReport(createFakeRecord({ tests: [test] }), {
      exercise,
      steps,
      rows,
      summary: 'Week 1: 0 of 2 exercises\nDue on Friday',
    });
    expect(text).toContain('Due on Friday');
    const screen = text.trimEnd().split('\n').slice(-rows).join('\n');
    expect(screen).toMatch(/✗ Replay: a.*expected 0.*received 0.*drain\(\) 0.*course trace/s);
  });

  it('shortens a long argument rather than drop the ones after it', () => {
    const images = Array.from({ length: 30 }, (_, i) => `    image ${i},`);
    const did = [['collect(images, disk)', '  images: [', ...images, '  disk: 100'].join('\n')];
    const text = report([createFakeTest('Replay', 'a', { ...failing, did })]);
    expect(text).toMatch(/image 0,.* …\n +disk: 100/s);
  });

  it('explains what prevented the tests from running', () => {
    const problem = { kind: 'timed-out', message: 'an endless loop', at: null } as const;
    const tests = [createFakeTest('Replay', 'a', { status: 'not-run' })];
    const text = formatStepReport(createFakeRecord({ tests, problem }), { exercise, steps });
    expect(text).toContain(
      'Your file timed out while loading, so no tests ran.\n  an endless loop',
    );
  });

  it('reports that all steps pass', () => {
    const text = report([createFakeTest('Replay', 'a'), createFakeTest('Live', 'b')]);
    expect(text).toContain('All 2 steps pass');
  });
});
