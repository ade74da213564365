import { expect, it } from 'vitest';
import { createFakeRecord, createFakeTest } from '../../grader/verdict/testing/fake-record.ts';
import { classifyVerdict } from './classify-verdict.ts';

it('only says that a file timed out if that is the first failure', () => {
  const wrong = createFakeTest('A', 'counts', { status: 'failed' });
  const slow = createFakeTest('A', 'ends', { status: 'timed-out' });
  const classify = (...tests: (typeof slow)[]) =>
    classifyVerdict(createFakeRecord({ status: 'timed-out', tests }));
  expect(classify(wrong, slow)).toBe('failed');
  expect(classify(slow, wrong)).toBe('timed-out');
});
