import { describe, expect, it } from 'vitest';
import { SandboxUnavailableError } from '../../boundary/loss-errors.ts';
import type { Session } from '../../boundary/session.ts';
import { hashText } from '../../bundle/hash.ts';
import { runSuite } from './run-suite.ts';
import { createSuiteRequire } from './suite-require.ts';

/** Creates a fake session that does nothing. */
function createFakeSession(): Session {
  const noop = () => undefined;
  const log = {
    read: () => [],
    readAll: () => [],
    expandCalls: () => [],
    readLastResult: noop,
    findThrower: noop,
  };
  const session = { log, losses: 0, printed: '', open() {}, startTest() {}, stackOf() {} };
  return session as unknown as Session;
}

/**
 * Runs a suite and returns each test's status. The suite can call `failToStart` to simulate an
 * unavailable sandbox.
 */
async function run(source: string, untilFailed?: readonly string[], pointsOnly?: boolean) {
  const failToStart = () => {
    throw new SandboxUnavailableError('no box is left', 'no-box');
  };
  const code = `const { failToStart } = require('#exercise/x');
    const { afterAll, beforeAll, describe, expect, it } = require('vitest');
    const fail = () => { throw new Error('a hook failed'); };
    ${source}`;
  const suite = { code, hash: hashText(code), tests: [], externals: [], inputs: {} };
  const { tests, problem } = await runSuite({
    suite,
    session: createFakeSession(),
    trace: false,
    untilFailed,
    pointsOnly,
    onTestStart: () => {},
    require: await createSuiteRequire({ failToStart }, suite, 1),
  });
  return {
    statuses: Object.fromEntries(tests.map(({ id, status }) => [id, status])),
    tests,
    problem,
  };
}

describe('beforeAll and afterAll hooks', () => {
  it('fail only the tests that they prevent from running', async () => {
    const { statuses, tests } = await run(`
      it('before', () => {});
      describe('group', () => {
        beforeAll(fail);
        it('a', () => {});
        it.skip('b', () => {});
        it('c', () => {});
      });
      it('after', () => {});`);
    expect(statuses).toEqual({
      before: 'passed',
      'group > a': 'failed',
      'group > b': 'not-run',
      'group > c': 'failed',
      after: 'passed',
    });
    expect(tests[1]?.received).toBe('Error: a hook failed');
  });

  it("fail the last test if afterAll throws, so that the suite can't pass", async () => {
    const { statuses } = await run(`
      afterAll(fail);
      it('a', () => {});
      it('b', () => {});`);
    expect(statuses).toEqual({ a: 'passed', b: 'failed' });
  });

  it('report a grader problem instead of a failure when no sandbox is available', async () => {
    const { statuses, problem } = await run(`
      beforeAll(() => failToStart());
      it('a', () => {});`);
    expect(statuses).toEqual({ a: 'not-run' });
    expect(problem).toMatchObject({ kind: 'no-box', message: 'no box is left' });
  });
});

it('stops once all tests in untilFailed have failed', async () => {
  const suite = `for (const name of ['a', 'b', 'c']) it(name, () => expect(1).toBe(2));`;
  expect((await run(suite, ['b'])).statuses).toEqual({ a: 'failed', b: 'failed', c: 'not-run' });
});

it("explains why a suite can't be collected", async () => {
  await expect(run(`describe('empty', () => {});`)).rejects.toThrow(
    'the suite failed to load: there are no tests in empty',
  );
});

it('skips the rest of a group after its first test fails when pointsOnly is set', async () => {
  const groups = `
    describe('lost', () => { it('a', fail); it('b', () => {}); });
    describe('begun', () => { it('a', () => {}); it('b', fail); it('c', () => {}); });`;
  expect((await run(groups, undefined, true)).statuses).toEqual({
    'lost > a': 'failed',
    'lost > b': 'not-run',
    'begun > a': 'passed',
    'begun > b': 'failed',
    'begun > c': 'passed',
  });
});
