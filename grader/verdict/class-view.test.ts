import { describe, expect, it } from 'vitest';
import { redactForClass } from './class-view.ts';
import { getAwaitedStep } from './rules/test-state.ts';
import { createFakeRecord, createFakeTest } from './testing/fake-record.ts';

const failed = createFakeTest('Put', 'the second put makes revision 2', {
  status: 'failed',
  did: ['store.put("SECRET")'],
  expected: 'SECRET',
  received: 'SECRET too',
  message: 'SECRET in words.',
  at: { file: 'store.ts', line: 3, column: 1 },
  output: 'what I printed',
  seed: 7,
});
const record = createFakeRecord({
  tests: [failed, { ...failed, id: 'Get > b', group: 'Get', name: 'b' }],
});

describe('a record redacted for a class', () => {
  it("shows by default which tests failed, where, and the learner's own output", () => {
    const [test] = redactForClass(record).tests;
    expect(test).toEqual({
      ...failed,
      did: [],
      expected: null,
      received: null,
      message: '',
      seed: null,
    });
    expect(JSON.stringify(redactForClass(record))).not.toContain('SECRET');
  });

  it("shows which step a test needs, but none of the suite's values around it", () => {
    const step = 'NotImplemented: not implemented yet: step 4: #podAdded and range';
    const viewFailed = (received: string | null, did: string[] = []) =>
      redactForClass({ ...record, tests: [{ ...failed, received, did }] }).tests[0];
    for (const test of [
      viewFailed(step),
      viewFailed(`{ error: ${step}, revision: "SECRET" }`.replace('range,', 'range, 7,')),
      viewFailed(null, ['put("SECRET") -> 1', `range("SECRET") -> threw ${step}`]),
    ]) {
      expect(test).toMatchObject({ did: [], message: '' });
      expect(getAwaitedStep(test!)).toMatch(/^step 4: #podAdded and range(?:, revision)?$/);
    }
    expect(viewFailed('NotImplemented: not implemented yet: SECRET')).toMatchObject({
      received: 'NotImplemented: not implemented yet: one of your own steps',
    });
    expect(viewFailed('"SECRET"')).toMatchObject({ received: null });
  });

  it('can be limited to group names', () => {
    const view = redactForClass(record, () => 'group');
    expect(view.tests.map(({ id, name }) => [id, name])).toEqual([
      ['Put > test 1', 'test 1'],
      ['Get > test 1', 'test 1'],
    ]);
    expect(JSON.stringify(view)).not.toContain('revision 2');
  });

  it('shows everything for a group that the author makes visible', () => {
    const view = redactForClass(record, (group) => (group === 'Put' ? 'values' : undefined));
    expect(view.tests[0]).toEqual(failed);
    expect(view.tests[1]).toMatchObject({ expected: null, did: [] });
  });

  it('keeps the verdict and points', () => {
    const { status, points, maxPoints } = redactForClass(record);
    expect({ status, points, maxPoints }).toEqual({ status: 'failed', points: 60, maxPoints: 100 });
  });

  it("hides an engine error's message, which may quote the suite", () => {
    const problem = { kind: 'engine', message: 'suite.test.ts: SECRET', at: null };
    expect(JSON.stringify(redactForClass({ ...record, problem }))).not.toContain('SECRET');
  });

  it("shows a syntax error in the learner's file in full", () => {
    const problem = { kind: 'syntax', message: 'store.ts:1:1: expected )', at: null };
    expect(redactForClass({ ...record, problem }).problem).toEqual(problem);
  });
});
