import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { layerNames } from '../import-rules.ts';

/** A process keeps the modules that it has loaded, and the course remembers which programs it found. */
const lastingChangePattern = /^\s*vi\.(mock|doMock|resetModules)\(|^\s+vi\.stubEnv\('PATH'/m;

it('a test that mocks a module or replaces PATH is named *.isolated.test.ts', () => {
  const files = globSync(`{${layerNames},bench,scripts,test}/**/*.test.{ts,tsx}`);
  const shared = files.filter((file) => !file.includes('.isolated.'));
  expect(shared.length).toBeGreaterThan(0);
  expect(shared.filter((file) => lastingChangePattern.test(readFileSync(file, 'utf8')))).toEqual(
    [],
  );
});
