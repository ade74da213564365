import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { conformanceAreas } from './areas.ts';

it('each official test has a check, or the reason why it has none', () => {
  const list = readFileSync(new URL('./testing/conformance-tests.txt', import.meta.url), 'utf8');
  const here = conformanceAreas.flatMap(({ name, checks, leftOut }) =>
    [...checks.map((check) => check.name), ...leftOut.map(({ test }) => test)].map(
      (test) => `[${name}] ${test}`,
    ),
  );
  expect(here.sort()).toEqual(list.trim().split('\n').sort());
});
