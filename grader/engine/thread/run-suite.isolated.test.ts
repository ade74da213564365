import { describe, expect, it } from 'vitest';
import { SandboxLostError, SandboxUnavailableError } from '../../boundary/loss-errors.ts';
import type { Session } from '../../boundary/session.ts';
import { hashText } from '../../bundle/hash.ts';
import type { RawRun } from './raw-run.ts';
import { runSuite } from './run-suite.ts';
import { createSuiteRequire } from './suite-require.ts';
import type { SuiteRunOptions } from './suite-run-options.ts';

const timeLimitMs = 3000;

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
  const startTest = () => Object.assign(session, { lost: undefined });
  const session: object = { log, losses: 0, printed: '', open() {}, startTest, stackOf() {} };
  return session as unknown as Session;
}

/**
 * Runs a suite and returns each test's status. The suite can call `failToStart` to simulate an
 * unavailable sandbox, and `work`, `loop` or `crash` to simulate the learner's code.
 */
async function run(source: string, options: Partial<SuiteRunOptions> = {}) {
  const session = createFakeSession();
  let usedMs = 0;
  const work = (ms: number) => {
    usedMs += ms;
  };
  const lose = (reason: SandboxLostError['reason'], ms: number) => () => {
    work(ms);
    session.lost = new SandboxLostError(reason);
    throw session.lost;
  };
  const learner = { work, loop: lose('timed-out', timeLimitMs), crash: lose('ended', 0) };
  const failToStart = () => {
    throw new SandboxUnavailableError('no box is left', 'no-box');
  };
  const code = `const { crash, failToStart, loop, work } = require('#exercise/x');
    const { afterAll, beforeAll, describe, expect, it } = require('vitest');
    const fc = require('fast-check');
    const fail = () => { throw new Error('a hook failed'); };
    const pass = () => {};
    const group = (name, ...tests) =>
      describe(name, () => tests.forEach((test, i) => it('test ' + i, test)));
    ${source}`;
  const suite = { code, hash: hashText(code), tests: [], externals: ['fast-check'], inputs: {} };
  const { tests, problem } = await runSuite({
    suite,
    session,
    timeLimitMs,
    trace: false,
    onTestStart: () => {},
    getUsedMs: () => usedMs,
    require: await createSuiteRequire({ failToStart, ...learner }, suite, 1),
    ...options,
  });
  return {
    statuses: Object.fromEntries(tests.map(({ id, status }) => [id, status])),
    tests,
    problem,
    usedMs,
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

it('stops at the first failure when bail is set', async () => {
  const suite = `for (const name of ['a', 'b', 'c']) it(name, () => expect(name).toBe('a'));`;
  expect((await run(suite, { bail: true })).statuses).toEqual({
    a: 'passed',
    b: 'failed',
    c: 'not-run',
  });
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
  expect((await run(groups, { pointsOnly: true })).statuses).toEqual({
    'lost > a': 'failed',
    'lost > b': 'not-run',
    'begun > a': 'passed',
    'begun > b': 'failed',
    'begun > c': 'passed',
  });
});

describe('a property', () => {
  const properties = `
    const holds = fc.property(fc.nat(), () => true);
    const fails = fc.property(fc.nat(), (n) => n < 7);
    const failsLater = fc.property(fc.nat(), async (n) => n < 7);`;

  it('decides the result of a test that awaits or returns it', async () => {
    const { statuses } = await run(`${properties}
      it('holds', async () => { await fc.assert(holds); });
      it('fails', async () => { await fc.assert(fails); });
      it('returned', () => fc.assert(fails));
      it('async', () => fc.assert(failsLater).finally(pass));
      it('no valid input', () => fc.assert(fc.property(fc.nat(), () => fc.pre(false))));`);
    expect(statuses).toEqual({
      holds: 'passed',
      fails: 'failed',
      returned: 'failed',
      async: 'failed',
      'no valid input': 'failed',
    });
  });

  it.each([
    ['holds', `it('a', () => { fc.assert(holds); });`],
    ['fails', `it('a', () => { fc.assert(fails); });`],
    ['is async', `it('a', async () => { fc.assert(failsLater); });`],
    ['is in a helper', `it('a', () => { (async () => await fc.assert(holds))(); });`],
    ['is in beforeAll', `beforeAll(() => { fc.assert(fails); }); it('a', pass);`],
    ['is outside a test', `fc.assert(fails); it('a', pass);`],
  ])("is a suite error if it isn't awaited and %s", async (_, source) => {
    await expect(run(properties + source)).rejects.toThrow(
      `the suite doesn't await fc.assert() in or before the test "a". Add "await"`,
    );
  });

  it("isn't a suite error if the test fails before it can await it", async () => {
    const source = `it('a', async () => { const done = fc.assert(holds); fail(); await done; });`;
    expect((await run(properties + source)).statuses).toEqual({ a: 'failed' });
  });

  it("is a suite error if afterAll doesn't await it", async () => {
    const source = `${properties} it('a', pass); afterAll(() => { fc.assert(fails); });`;
    await expect(run(source)).rejects.toThrow("doesn't await fc.assert() in or before a hook");
  });

  it("doesn't affect the next run if its suite failed to load", async () => {
    await expect(run(`${properties} fc.assert(fails); fail();`)).rejects.toThrow('failed to load');
    expect((await run(`it('a', pass);`)).statuses).toEqual({ a: 'passed' });
  });
});

it("blames the suite, not the learner, for a sample that isn't awaited", async () => {
  await expect(run(`it('a', () => { const [n] = fc.sample(fc.nat()); });`)).rejects.toThrow(
    "the suite doesn't await fc.sample()",
  );
});

describe('a loop or a crash', () => {
  /** Returns the statuses of each group's tests, in order. */
  async function runGroups(source: string, options?: Partial<SuiteRunOptions>) {
    const { tests } = await run(source, options);
    const groups: Record<string, string[]> = {};
    for (const { group, status } of tests) groups[group] = [...(groups[group] ?? []), status];
    return groups;
  }

  it('costs only its own test, in every group', async () => {
    const tests = 'pass, loop, loop, crash, crash, crash, loop, loop, pass';
    const loops = Array(2).fill('timed-out');
    const crashes = Array(3).fill('failed');
    const statuses = ['passed', ...loops, ...crashes, ...loops, 'passed'];
    expect(await runGroups(`group('a', ${tests}); group('b', ${tests});`)).toEqual({
      a: statuses,
      b: statuses,
    });
  });

  it('ends its group at the fifth timeout, and no other group', async () => {
    const source = `group('a', pass, ...Array(6).fill(loop)); group('b', pass);`;
    expect(await runGroups(source)).toEqual({
      a: ['passed', ...Array(5).fill('timed-out'), 'not-run'],
      b: ['passed'],
    });
  });

  it("ends a group that can't earn points, unlike an ordinary failure", async () => {
    const source = `group('a', crash, pass); group('b', fail, pass, loop, pass); group('c', pass);`;
    expect(await runGroups(source)).toEqual({
      a: ['failed', 'not-run'],
      b: ['failed', 'passed', 'timed-out', 'not-run'],
      c: ['passed'],
    });
  });

  it('in every test and hook takes one time limit per group', async () => {
    const { usedMs } = await run(`
      group('a', loop, loop, loop);
      describe('b', () => {
        for (const name of ['x', 'y']) describe(name, () => { beforeAll(loop); it('z', loop); });
      });`);
    expect(usedMs).toBe(2 * timeLimitMs);
  });

  it('in a hook is charged once, however many tests it fails', async () => {
    const { statuses } = await run(`describe('a', () => {
      it('first', pass);
      describe('hooked', () => { beforeAll(loop); group('many', ...Array(6).fill(pass)); });
      it('last', pass);
    });`);
    expect(statuses['a > last']).toBe('passed');
  });

  it.each(['loop', 'crash'])('is reported before the next test runs: %s', async (mistake) => {
    const early: RawRun[] = [];
    await run(`group('a', fail); group('b', pass, ${mistake}, ${mistake});`, {
      onEarlyResult: (run) => early.push(run),
    });
    const hasRun = early.map(({ tests }) => tests.map(({ status }) => status !== 'not-run'));
    expect(hasRun).toEqual([[true, true, true, false]]);
  });

  it('has the same effect if a second worker continues the run', async () => {
    const source = `group('a', pass, ...Array(6).fill(loop)); group('b', loop, pass);`;
    const whole = await run(source);
    const continued = await run(source, { finished: whole.tests.slice(0, 4) });
    expect(continued.statuses).toEqual(whole.statuses);
    expect(continued.usedMs).toBe(whole.usedMs - 3 * timeLimitMs);
  });
});

it('gives each group five times the time limit, even if no test times out', async () => {
  const { tests } = await run(`
    const slow = () => work(2500);
    group('a', ...Array(7).fill(slow));
    group('b', slow);`);
  expect(tests.map(({ status }) => status)).toEqual([
    ...Array(6).fill('passed'),
    'not-run',
    'passed',
  ]);
});
