import { describe, expect, it } from 'vitest';
import { collectTests } from './collect-tests.ts';
import { runCoroutine } from './coroutine.ts';
import * as suite from './define-tests.ts';
import { flattenTests } from './group.ts';

const collect = async (define: () => void) =>
  flattenTests(await runCoroutine(collectTests(define)));

it("derives a test's id from its titles", async () => {
  const [first, second] = await collect(() => {
    suite.describe('a', () => {
      suite.describe('b', () => suite.it('c', () => {}));
    });
    suite.it(
      function named() {},
      () => {},
    );
  });
  expect(first).toMatchObject({ id: 'a > b > c', group: 'a', name: 'c' });
  expect(second).toMatchObject({ id: 'named', group: 'named', name: 'named' });
});

it('supports an async describe callback', async () => {
  const tests = await collect(() => {
    suite.describe('a', async () => {
      await null;
      suite.it('late', () => {});
    });
  });
  expect(tests.map(({ id }) => id)).toEqual(['a > late']);
});

describe('rejects a suite', () => {
  const invalidSuites: readonly (readonly [string, () => void, string])[] = [
    ['without a test', () => {}, 'there are no tests in it'],
    [
      'with an empty group',
      () => suite.describe('a', () => suite.describe('b', () => {})),
      'there are no tests in a > b',
    ],
    [
      'that uses the test context or fixtures',
      () => suite.it('a', (context) => context),
      'a suite may not use the test context: set up fixtures in beforeEach or in a helper function',
    ],
    [
      'whose hook uses the test context',
      () => suite.beforeEach((context) => context),
      'a suite may not use the test context',
    ],
    [
      'that uses the test context in it.for',
      () => suite.it.for([1])('%i', (_, context) => context),
      'a suite may not use the test context',
    ],
    [
      'that retries a test',
      () => suite.it('a', { retry: 2 }, () => {}),
      'a suite may not use retry: a test runs once, so make it pass reliably',
    ],
    [
      'with options after the function, as vitest does',
      () => suite.it('a', () => {}, { skip: true } as never),
      'options go before the function, not after it',
    ],
  ];
  it.each(invalidSuites)('%s', async (_, define, message) => {
    await expect(collect(define)).rejects.toThrow(message);
  });
});

it('throws immediately when a test is defined inside a test', () => {
  expect(() => suite.it('a', () => {})).toThrow("it can't be called inside a test or a hook");
});
