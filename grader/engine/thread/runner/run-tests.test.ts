import { describe, expect, it } from 'vitest';
import { collectTests } from './collect-tests.ts';
import { runCoroutine } from './coroutine.ts';
import * as suite from './define-tests.ts';
import { type Failure, type RunListener, runTests } from './run-tests.ts';

/** Runs a suite and returns its events in order. The suite must be synchronous. */
function runAndLog(define: (log: (event: string) => void) => void, maxTests = 99): string[] {
  const events: string[] = [];
  const log = (event: string) => void events.push(event);
  const formatOutcome = (failure: Failure | null) =>
    failure ? `failed with ${failure.error}` : 'passed';
  let started = 0;
  const listener: RunListener = {
    get stopped() {
      return started >= maxTests;
    },
    onTestStart: () => {
      started += 1;
    },
    onTestEnd: ({ name }, failure) => log(`${name} ${formatOutcome(failure)}`),
    onGroupFailure: ({ titles }, failure) => log(`group ${titles} ${formatOutcome(failure)}`),
  };
  const file = runCoroutine(collectTests(() => define(log)));
  if (file instanceof Promise) throw new Error('collection was not synchronous');
  expect(runCoroutine(runTests(file, listener))).toBeUndefined();
  return events;
}

const fail = (error: unknown) => () => {
  throw error;
};

describe('a test fails', () => {
  it('with whatever it throws, even undefined', () => {
    expect(runAndLog(() => suite.it('a', fail(undefined)))).toEqual(['a failed with undefined']);
  });

  it('without running if beforeEach throws, but afterEach still runs', () => {
    const events = runAndLog((log) => {
      suite.beforeEach(fail('before'));
      suite.beforeEach(() => log('never'));
      suite.afterEach(() => log('after each'));
      suite.it('a', () => log('never'));
    });
    expect(events).toEqual(['after each', 'a failed with before']);
  });

  it('if afterEach throws, but its own failure takes precedence', () => {
    const events = runAndLog(() => {
      suite.afterEach(fail('after'));
      suite.it('a', () => {});
      suite.it('b', fail('b itself'));
    });
    expect(events).toEqual(['a failed with after', 'b failed with b itself']);
  });
});

describe('a group', () => {
  it('skips its tests if beforeAll throws, but still runs afterAll', () => {
    const events = runAndLog((log) => {
      suite.describe('g', () => {
        suite.beforeAll(fail('before'));
        suite.afterAll(() => log('after all'));
        suite.it('a', () => log('never'));
      });
      suite.it('b', () => {});
    });
    expect(events).toEqual(['after all', 'group g failed with before', 'b passed']);
  });

  it('fails if afterAll throws', () => {
    const events = runAndLog(() => {
      suite.describe('g', () => {
        suite.afterAll(fail('after'));
        suite.it('a', () => {});
      });
    });
    expect(events).toEqual(['a passed', 'group g failed with after']);
  });
});

it('starts no further test or group once stopped, but still cleans up', () => {
  const events = runAndLog((log) => {
    suite.afterAll(() => log('after all'));
    suite.it('a', () => {});
    suite.it('b', () => {});
    suite.describe('g', () => {
      suite.beforeAll(() => log('never'));
      suite.it('c', () => {});
    });
  }, 1);
  expect(events).toEqual(['a passed', 'after all']);
});
