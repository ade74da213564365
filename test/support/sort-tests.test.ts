import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { players, sortTest } from './sort-tests.ts';

it('each file that plays something whole exists', () => {
  const root = join(import.meta.dirname, '../..');
  const files = Object.values(players).flat();
  expect(files.filter((file) => !existsSync(join(root, file)))).toEqual([]);
});

it.each([
  ['integration', 'import { Class }', '../class.ts'],
  ['integration', 'import {\n  Class,\n}', '../class.ts'],
  ['unit', 'import type { Class }', '../class.ts'],
  ['unit', 'import { Class }', './class.ts'],
])('a test is of the kind %s with %j of %s', (kind, names, file) => {
  const text = `${names} from '${file}';\n`;
  expect(sortTest('classroom/pages/page.test.ts', text).kind).toBe(kind);
});
