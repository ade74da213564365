import { describe, expect, it } from 'vitest';
import { collectTests } from './collect-tests.ts';
import * as suite from './define-tests.ts';
import { testsOf } from './group.ts';
import { takeSteps } from './steps.ts';

const collect = async (define: () => void) => testsOf(await takeSteps(collectTests(define)));

it('a test is known by its titles', async () => {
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

it('a group may be defined by an async function', async () => {
  const tests = await collect(() => {
    suite.describe('a', async () => {
      await null;
      suite.it('late', () => {});
    });
  });
  expect(tests.map(({ id }) => id)).toEqual(['a > late']);
});

describe('a suite is refused', () => {
  const refused: readonly (readonly [string, () => void, string])[] = [
    ['without a test', () => {}, 'there are no tests in it'],
    [
      'with an empty group',
      () => suite.describe('a', () => suite.describe('b', () => {})),
      'there are no tests in a > b',
    ],
    [
      'that asks for a test context or fixtures',
      () => suite.it('a', (context) => context),
      'a suite may not use the test context: set up fixtures in beforeEach or in a helper function',
    ],
    [
      'whose hook asks for a test context',
      () => suite.beforeEach((context) => context),
      'a suite may not use the test context',
    ],
    [
      'that asks for a test context beside a case',
      () => suite.it.for([1])('%i', (_, context) => context),
      'a suite may not use the test context',
    ],
    [
      'that retries a test',
      () => suite.it('a', { retry: 2 }, () => {}),
      'a suite may not use retry: a test runs once, so make it pass reliably',
    ],
    [
      'with options behind the function, as vitest refuses it',
      () => suite.it('a', () => {}, { skip: true } as never),
      'options go before the function, not after it',
    ],
  ];
  it.each(refused)('%s', async (_, define, message) => {
    await expect(collect(define)).rejects.toThrow(message);
  });
});

it('a test defined inside a test is refused where it stands', () => {
  expect(() => suite.it('a', () => {})).toThrow("it can't be called inside a test or a hook");
});
