import { describe, expect, it } from 'vitest';
import { stepsOf } from '../verdict/rules/steps.ts';
import { madeRecord, madeTest } from '../verdict/testing/made-record.ts';
import { stepReport } from './step-report.ts';

const steps = stepsOf({
  points: { Replay: 60, Live: 30, Stories: 10 },
  steps: { 'Tell the past': ['Replay'], 'Go on live': ['Live', 'Stories'] },
});
const wrong = { status: 'failed', message: 'The event of the put.', received: '[]' } as const;
const notWritten = {
  status: 'failed',
  received: 'NotImplemented: not implemented yet: step 2: drain',
  at: { file: 'etcd/watch.ts', line: 12, column: 5 },
} as const;

const report = (tests: ReturnType<typeof madeTest>[], worked: string[] = []) =>
  stepReport(madeRecord({ tests }), { steps, worked });

describe('a report by steps', () => {
  it('says first what works, then where to go on', () => {
    const text = report([
      madeTest('Replay', 'a'),
      madeTest('Live', 'b', notWritten),
      madeTest('Stories', 'c', notWritten),
    ]);
    expect(text).toContain('✓ Step 1 of 2 passes: Tell the past.');
    expect(text).toContain('Next: step 2, Go on live (etcd/watch.ts:12).');
    expect(text).not.toContain('✗');
  });

  it('tells the first failure of the step at hand, and none of later ones', () => {
    const text = report([
      madeTest('Replay', 'a', wrong),
      madeTest('Replay', 'b', wrong),
      madeTest('Live', 'c', wrong),
    ]);
    expect(text).toContain('Step 1 of 2: Tell the past.');
    expect(text).toContain('✗ Replay: a');
    expect(text).toContain('1 more test failed');
    expect(text).not.toContain('Live: c');
  });

  it('tells what worked before and is broken now in the first place', () => {
    const tests = [madeTest('Replay', 'a', wrong), madeTest('Live', 'b', wrong)];
    const text = report(tests, ['Go on live']);
    expect(text).toContain('✗ Step 2 used to pass but now fails: Go on live.');
    expect(text).toContain('✗ Live: b');
  });

  it('says what kept the tests from running', () => {
    const problem = { kind: 'timed-out', message: 'an endless loop', at: null } as const;
    const tests = [madeTest('Replay', 'a', { status: 'not-run' })];
    const text = stepReport(madeRecord({ tests, problem }), { steps });
    expect(text).toContain(
      'Your file timed out while loading, so no tests ran.\n  an endless loop',
    );
  });

  it('says that all is done', () => {
    const text = report([madeTest('Replay', 'a'), madeTest('Live', 'b')]);
    expect(text).toContain('All 2 steps pass');
  });
});
