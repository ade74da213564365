import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readMutants } from './read-mutants.ts';

const validMutant = {
  name: 'counts-twice',
  find: 'a',
  replace: 'b',
  fails: ['Votes > one vote each'],
};
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'course-mutants-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function writeAndRead(mutants: unknown): Promise<unknown> {
  const path = join(folder, 'mutants.ts');
  writeFileSync(path, `export const mutants: unknown = ${JSON.stringify(mutants)};\n`);
  return readMutants(path);
}

it('reads mutants from a TypeScript file', async () => {
  expect(await writeAndRead([validMutant])).toEqual([validMutant]);
});

it.each([
  ['0.name', [{ ...validMutant, name: 'Counts Twice' }], 'lowercase words'],
  ['0.find', [{ ...validMutant, find: '' }], 'find'],
  ['0.equivalent', [{ ...validMutant, equivalent: 'same' }], 'a convincing reason'],
  ['0.because', [{ ...validMutant, because: 'x' }], 'never'],
  ['"counts-twice".fails', [{ ...validMutant, fails: [] }], 'name the test that must fail'],
  ['"counts-twice"', [validMutant, validMutant], 'give each mutant a unique name'],
])('reports an invalid %s and suggests a fix', async (field, mutants, fix) => {
  await expect(writeAndRead(mutants)).rejects.toMatchObject({ name: 'AuthorError', field });
  await expect(writeAndRead(mutants)).rejects.toThrow(fix);
});
