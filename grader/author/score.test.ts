import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readCatalog, StaleError } from '../../exercises/index.ts';
import { nightly } from '../../test/support/nightly.ts';
import { courseRoot } from '../course-root.ts';
import { checkScore, hashScoreInputs, writeScore } from './score.ts';

const catalog = readCatalog(courseRoot);
const files = {
  'shared.ts': 'export const limit = 10;',
  'moved.ts': 'export const limit = 10;',
  'key/cases.ts': "import { limit } from '../shared.ts';\nexport const cases = [limit, 'a b'];",
  'key/reference.ts': '// Doubles.\nexport const next = (n: number) => (n + 1) * 2;',
  'key/suite.test.ts': `// @seed 7
import { describe, it } from 'vitest';
import { cases } from './cases.ts';
describe('Group', () => it.each(cases)('runs %s', () => {})); // All cases.`,
};

it.each([
  ['Doubles', 'Doubles the successor', []],
  ['All cases', 'Every case', []],
  ["'a b']", "\n  'a b',\n]", []],
  ['limit = 10', 'limit = 20', []],
  ['../shared.ts', '../moved.ts', []],
  ['a b', 'ab', ['suite']],
  ['@seed 7', '@seed 8', ['suite']],
  ['(n + 1)', 'n + 1', ['reference']],
])('after changing %j to %j, the stale parts of a score are %j', async (from, to, fields) => {
  const dir = mkdtempSync(join(tmpdir(), 'course-score-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const exercise = { ...catalog[0]!, answerKey: join(dir, 'key') };
  mkdirSync(exercise.answerKey);
  for (const [path, text] of Object.entries(files)) writeFileSync(join(dir, path), text);
  const counts = { score: 100, killed: 1, all: 1, equivalent: 0, survivors: [] };
  writeScore(exercise, { ...counts, ...(await hashScoreInputs(exercise)) });
  for (const [path, text] of Object.entries(files))
    writeFileSync(join(dir, path), text.replace(from, to));
  const findings = await checkScore(exercise);
  expect(findings.map((finding) => finding instanceof StaleError && finding.field)).toEqual(fields);
});

it.for(catalog.filter(({ open }) => !open))(
  '$id has an up-to-date score',
  nightly,
  async (exercise) => {
    expect((await checkScore(exercise)).map(({ message }) => message)).toEqual([]);
  },
);
