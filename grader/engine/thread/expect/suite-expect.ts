import {
  ASYMMETRIC_MATCHERS_OBJECT,
  chai,
  customMatchers,
  type ExpectStatic,
  GLOBAL_EXPECT,
  getState,
  JestAsymmetricMatchers,
  JestChaiExpect,
  JestExtend,
  setState,
} from '@vitest/expect';
import { recordFailedMatchers } from '../../../verdict/matchers.ts';
import { guardAssertion } from './guard-assertion.ts';

type Globals = Record<symbol, unknown>;

/** Creates vitest's `expect` outside vitest, from chai and the matchers of @vitest/expect. */
export function createSuiteExpect(): ExpectStatic {
  for (const plugin of [JestExtend, JestChaiExpect, JestAsymmetricMatchers]) chai.use(plugin);
  const expect = ((value: unknown, message?: string) =>
    guardAssertion(chai.expect(value, message))) as unknown as ExpectStatic;
  const globals = globalThis as unknown as Globals;
  Object.assign(expect, chai.expect, globals[ASYMMETRIC_MATCHERS_OBJECT]);
  Object.assign(expect, {
    extend: (matchers: object) =>
      (chai.expect as unknown as { extend(e: unknown, m: object): void }).extend(expect, matchers),
    getState: () => getState(expect),
    setState: (state: object) => setState(state, expect),
    assert: chai.assert,
    unreachable: (message?: string) =>
      chai.assert.fail(message ?? 'this code should be unreachable'),
  });
  Object.defineProperty(globals, GLOBAL_EXPECT, {
    value: expect,
    writable: true,
    configurable: true,
  });
  expect.extend(customMatchers);
  chai.use(recordFailedMatchers);
  setState(
    { assertionCalls: 0, isExpectingAssertions: false, expectedAssertionsNumber: null },
    expect,
  );
  return expect;
}
