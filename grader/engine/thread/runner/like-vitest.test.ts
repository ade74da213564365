// @module-tag skips-on-purpose
import * as vitest from 'vitest';
import { expect } from 'vitest';
import { collectTests } from './collect-tests.ts';
import { runCoroutine } from './coroutine.ts';
import * as ours from './define-tests.ts';
import { runTests } from './run-tests.ts';

type TestFunctions = Pick<
  typeof vitest,
  'describe' | 'it' | 'beforeAll' | 'beforeEach' | 'afterEach' | 'afterAll'
>;

/** Defines a suite that uses every supported feature and logs what happens. */
function defineExample(functions: TestFunctions, log: (event: unknown) => void): void {
  const { describe, it, beforeAll, beforeEach, afterEach, afterAll } = functions;
  const logLater = (event: string) =>
    new Promise<void>((done) => setTimeout(done, 1)).then(() => log(event));

  describe('hooks', () => {
    for (const n of [1, 2]) {
      beforeAll(() => {
        log(`before all ${n}`);
        return () => log(`undo before all ${n}`);
      });
      beforeEach(() => {
        log(`before each ${n}`);
        return () => logLater(`undo before each ${n}`);
      });
      afterEach(() => logLater(`after each ${n}`));
      afterAll(() => log(`after all ${n}`));
    }
    it('first', () => log('first'));
    describe('nested', () => {
      afterEach(() => log('inner after each'));
      beforeEach(() => logLater('inner before each'));
      beforeAll(() => logLater('inner before all'));
      it('async', () => logLater('waited'));
      it('sync', () => log('did not wait'));
    });
    it('last', () => log('last'));
  });

  describe('groups', () => {
    let text = 'too early';
    describe('are collected after the enclosing code', () => {
      it(text, () => {});
    });
    text = 'in time';
    beforeEach(() => log('a hook below its test'));
  });

  describe('tables', () => {
    it.each([1, 'b', null])('%# %$ %s', (...args) => log(args));
    it.each([
      [1, [2]],
      [3, [4]],
    ])('%i and %j', (...args) => log(args));
    it.each([[1], 2])('%o', (...args) => log(args));
    it.each([{ id: 7, at: { line: 3 } }])('$id at $at.line of $at', (...args) => log(args));
    it.each`
      a    | b
      ${1} | ${true}
      ${2} | ${false}
    `('$a is $b', (...args) => log(args));
    it.for([[1, 2], 3])('for %s', (args) => log(args));
    describe.each([['x', 1]])('group %s', (...args) => {
      it('of a table', () => log(args));
    });
    describe.for([['x', 1]])('group for %s', (args) => {
      it('of a table', () => log(args));
    });
  });

  describe('skipped tests', () => {
    const never = () => log('never');
    it.skip('skipped', never);
    it.todo('to do');
    it('without a function');
    it.skipIf(true)('skipped if', never);
    it.runIf(false)('not run if', never);
    it.skip.each([1, 2])('skipped %i', never);
    it('skipped via options', { skip: true }, never);
    describe.skip('a skipped group', () => {
      beforeAll(never);
      it('with one test', never);
      describe('and a nested group', () => {
        it('with another test', never);
      });
    });
    describe.todo('a group to do');
    describe.skipIf(true)('a group skipped if', () => {
      it('with a test', never);
    });
    describe('a group with nothing to run', () => {
      beforeAll(never);
      it.skip('skipped', never);
    });
    it.skipIf(false)('not skipped', () => log('not skipped'));
    it.runIf(true)('run', { timeout: 10_000 }, () => log('run'));
    it('with a trailing timeout', () => log('run'), 10_000);
  });
}

const vitestEvents: unknown[] = [];
const vitestNames: unknown[] = [];
vitest.afterEach(() => void vitestNames.push(expect.getState().currentTestName));
// Also runs the example on the real vitest, as part of this file.
defineExample(vitest, (event) => vitestEvents.push(event));

vitest.it(
  'runs a suite like vitest does, in the same order and with the same test names',
  async () => {
    const ourEvents: unknown[] = [];
    const ourNames: unknown[] = [];
    const suite = await runCoroutine(
      collectTests(() =>
        defineExample(ours as unknown as TestFunctions, (event) => ourEvents.push(event)),
      ),
    );
    await runCoroutine(
      runTests(suite, {
        stopped: false,
        onTestStart: () => {},
        onTestEnd: ({ id }, failure) => ourNames.push(failure ?? id),
        onGroupFailure: (_, failure) => ourNames.push(failure),
      }),
    );
    expect(ourEvents).toEqual(vitestEvents);
    expect(ourNames).toEqual(vitestNames);
    expect(vitestEvents).toContain('undo before all 2');
  },
);
