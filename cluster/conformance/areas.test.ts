import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { conformanceAreas } from './areas.ts';

it('every conformance test has either a check or a reason for being left out', () => {
  const upstreamTests = readFileSync(
    new URL('./testing/conformance-tests.txt', import.meta.url),
    'utf8',
  );
  const covered = conformanceAreas.flatMap(({ name, checks, leftOut }) =>
    [...checks.map((check) => check.name), ...leftOut.map(({ test }) => test)].map(
      (test) => `[${name}] ${test}`,
    ),
  );
  expect(covered.sort()).toEqual(upstreamTests.trim().split('\n').sort());
});
