import { describe, expect, it } from 'vitest';
import { BoxRefused } from '../../boundary/lost.ts';
import type { Session } from '../../boundary/session.ts';
import { hashText } from '../../bundle/hash.ts';
import { runSuite } from './run-suite.ts';
import { suiteModules } from './suite-modules.ts';

/** A session whose learner's code throws what `call` throws, and is otherwise not there. */
function makeSession(): Session {
  const nothing = () => undefined;
  const log = { read: () => [], readAll: () => [], readLastAnswer: nothing, findThrower: nothing };
  const session = { log, losses: 0, printed: '', open() {}, startTest() {}, stackOf() {} };
  return session as unknown as Session;
}

/** Runs a suite that throws by calling what the graded file exports as `refuse`; gives how each test ended. */
async function run(text: string, untilFailed?: readonly string[], pointsOnly?: boolean) {
  const refuse = () => {
    throw new BoxRefused('no box is left', 'no-box');
  };
  const code = `const { refuse } = require('#exercise/x');
    const { afterAll, beforeAll, describe, expect, it } = require('vitest');
    const fail = () => { throw new Error('a hook failed'); };
    ${text}`;
  const suite = { code, hash: hashText(code), tests: [], externals: [], inputs: {} };
  const { tests, problem } = await runSuite({
    suite,
    session: makeSession(),
    trace: false,
    untilFailed,
    pointsOnly,
    testStarts: () => {},
    require: await suiteModules({ refuse }, suite, 1),
  });
  return { ended: Object.fromEntries(tests.map(({ id, status }) => [id, status])), tests, problem };
}

describe('hooks that all tests of a group share', () => {
  it('fail the tests that they keep from running, and no others', async () => {
    const { ended, tests } = await run(`
      it('before', () => {});
      describe('group', () => {
        beforeAll(fail);
        it('a', () => {});
        it.skip('b', () => {});
        it('c', () => {});
      });
      it('after', () => {});`);
    expect(ended).toEqual({
      before: 'passed',
      'group > a': 'failed',
      'group > b': 'not-run',
      'group > c': 'failed',
      after: 'passed',
    });
    expect(tests[1]?.received).toBe('Error: a hook failed');
  });

  it('fail the last test when they fail after all, because a suite that fails must not pass', async () => {
    const { ended } = await run(`
      afterAll(fail);
      it('a', () => {});
      it('b', () => {});`);
    expect(ended).toEqual({ a: 'passed', b: 'failed' });
  });

  it('that find no box are trouble of ours, and no failure', async () => {
    const { ended, problem } = await run(`
      beforeAll(() => refuse());
      it('a', () => {});`);
    expect(ended).toEqual({ a: 'not-run' });
    expect(problem).toMatchObject({ kind: 'no-box', message: 'no box is left' });
  });
});

it('no test runs once those have failed whose failure is waited for', async () => {
  const suite = `for (const name of ['a', 'b', 'c']) it(name, () => expect(1).toBe(2));`;
  expect((await run(suite, ['b'])).ended).toEqual({ a: 'failed', b: 'failed', c: 'not-run' });
});

it('a suite that cannot be collected says why', async () => {
  await expect(run(`describe('empty', () => {});`)).rejects.toThrow(
    'the suite failed to load: there are no tests in empty',
  );
});

it('who asks only for points gets no other test of a group whose first one has failed', async () => {
  const groups = `
    describe('lost', () => { it('a', fail); it('b', () => {}); });
    describe('begun', () => { it('a', () => {}); it('b', fail); it('c', () => {}); });`;
  expect((await run(groups, undefined, true)).ended).toEqual({
    'lost > a': 'failed',
    'lost > b': 'not-run',
    'begun > a': 'passed',
    'begun > b': 'failed',
    'begun > c': 'passed',
  });
});
