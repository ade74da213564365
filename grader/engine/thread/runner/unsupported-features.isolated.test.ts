import { expect, it } from 'vitest';
import { getSuiteVitest } from '../suite-require.ts';
import { rejectUnsupportedFeatures } from './unsupported-features.ts';

const vitest = getSuiteVitest();

it.each([
  ['it.only', 'a suite may not use it.only: every test counts, so remove it'],
  ['describe.concurrent', 'a suite may not use describe.concurrent: tests run one at a time'],
  ['it.fails', 'a suite may not use it.fails: use toThrow on the call that should throw'],
  ['it.extend', 'a suite may not use it.extend: set up fixtures in beforeEach'],
  ['vi.fn', 'a suite may not use vi: write a plain function or object'],
  ['expect.soft', 'a suite may not use expect.soft: a test stops at its first failure'],
  ['bench', 'a suite may not use bench: write it with describe, it, hooks and expect'],
])('rejects the unsupported %s by name', (feature, message) => {
  expect(() => rejectUnsupportedFeatures(`(0, import_vitest2.${feature})("a")`, vitest)).toThrow(
    message,
  );
});

it('accepts supported features', () => {
  const code =
    'import_vitest.it.skip.each; import_vitest.expect.objectContaining; import_vitest.test';
  expect(() => rejectUnsupportedFeatures(code, vitest)).not.toThrow();
});
