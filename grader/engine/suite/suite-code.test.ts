import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../course-root.ts';
import { compileSuite, loadSuiteCode } from './suite-code.ts';

it("prefers a school's custom suite to the prebuilt one", async () => {
  const exercise = readCatalog(courseRoot).find(({ id }) => id === 'scheduler/node-affinity')!;
  const shipped = await loadSuiteCode(exercise.id, exercise.answerKey);
  const customDir = mkdtempSync(join(tmpdir(), 'own-answer-key-'));
  cpSync(exercise.answerKey, customDir, { recursive: true });
  const suite = join(customDir, 'suite.test.ts');
  writeFileSync(
    suite,
    `${readFileSync(suite, 'utf8')}\nimport { it } from 'vitest';\ndescribe('Ours', () => { it('is ours', () => {}); });\n`,
  );
  const custom = await loadSuiteCode(exercise.id, customDir);
  rmSync(customDir, { recursive: true });
  expect(custom.tests).toEqual([...shipped.tests, 'Ours > is ours']);
  expect(custom.hash).not.toBe(shipped.hash);
});

it('compiles an answer key to the same hash in any directory, so random tests get the same input', async () => {
  const { id, answerKey } = readCatalog(courseRoot).find(
    (exercise) => exercise.id === 'scheduler/node-affinity',
  )!;
  const copy = mkdtempSync(join(tmpdir(), 'own-answer-key-'));
  cpSync(answerKey, copy, { recursive: true });
  const original = await loadSuiteCode(id, answerKey);
  const copied = await loadSuiteCode(id, copy);
  rmSync(copy, { recursive: true });
  expect(copied.hash).toBe(original.hash);
});

it("keeps the libraries' directory out of the hash, so that stored grades stay current", async () => {
  const { id, answerKey } = readCatalog(courseRoot).find(({ id }) => id === 'proxy/nftables')!;
  const { code } = await compileSuite(join(answerKey, 'suite.test.ts'), id);
  expect(code).toContain('\n// exercises/nftables/apply.ts\n');
  expect(code).not.toContain('libraries/');
});
