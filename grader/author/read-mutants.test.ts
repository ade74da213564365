import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readMutants } from './read-mutants.ts';

const good = { name: 'counts-twice', find: 'a', replace: 'b', fails: ['Votes > one vote each'] };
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

it('reads mutants from TypeScript', async () => {
  expect(await writeAndRead([good])).toEqual([good]);
});

it.each([
  ['0.name', [{ ...good, name: 'Counts Twice' }], 'lowercase words'],
  ['0.find', [{ ...good, find: '' }], 'find'],
  ['0.equivalent', [{ ...good, equivalent: 'same' }], 'a convincing reason'],
  ['0.because', [{ ...good, because: 'x' }], 'never'],
  ['"counts-twice".fails', [{ ...good, fails: [] }], 'name the test that must fail'],
  ['"counts-twice"', [good, good], 'give each mutant a unique name'],
])('a wrong %s is named with the fix', async (field, mutants, fix) => {
  await expect(writeAndRead(mutants)).rejects.toMatchObject({ name: 'AuthorError', field });
  await expect(writeAndRead(mutants)).rejects.toThrow(fix);
});
