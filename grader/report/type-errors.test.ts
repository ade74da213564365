import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { type CheckedFiles, findTypeErrors } from '../type-check.ts';
import type { TestResult } from '../verdict/record.ts';
import { createFakeRecord, createFakeTest, fakeExercise } from '../verdict/testing/fake-record.ts';
import { formatTextReport } from './text.ts';

/** Mistakes that have no trap, because the compiler explains them. */
const mistakes = [
  ['const row: { readonly id: number } = { id: 1 }; row.id = 2;', 'read-only property'],
  ['class A { id = 0; next() { return id; } }', "the instance member 'this.id'"],
  ['Set();', "Did you mean to include 'new'?"],
  ['interface Pod {} new Pod();', 'only refers to a type'],
  ["const counts = new Map(); counts['a'] = 1;", "Did you mean to call 'counts.set'?"],
  ['try { total = 1; } catch {}', "Cannot find name 'total'"],
  ["'25%' * 2;", 'arithmetic operation'],
  ['new Date([]);', "Argument of type 'never[]'"],
] as const;

const sources = {
  ...Object.fromEntries(mistakes.map(([code], i) => [`${i}.ts`, code])),
  'untyped.ts': `${[...'abcdef'].map((name) => `function ${name}(x) {}\n`).join('')}missing;`,
  'several.ts': [...'abcde'].map((name) => `function ${name}() { no; }\n`).join(''),
};
let checked: CheckedFiles | null;

beforeAll(async () => {
  const root = mkdtempSync(join(tmpdir(), 'course types '));
  for (const [file, code] of Object.entries(sources)) writeFileSync(join(root, file), code);
  checked = await findTypeErrors(root, Object.keys(sources));
  rmSync(root, { recursive: true, force: true });
});

/** Returns the folded report of a failure in that file, on one line. */
function report(file: string, failure: Partial<TestResult> = {}): string {
  const tests = [createFakeTest('A', 'works', { status: 'failed', expected: '1', ...failure })];
  const record = createFakeRecord({ tests, typeErrors: checked!.get(file)! });
  const submission = { ...record.submission, file };
  return formatTextReport({ ...record, submission }, fakeExercise).replace(/\s+/g, ' ');
}

it.each([...mistakes.entries()])('quotes type error %i with any failure', (i, [, message]) => {
  expect(report(`${i}.ts`)).toContain('Type error on line 1: ');
  expect(report(`${i}.ts`)).toContain(message);
});

it("doesn't let missing annotations crowd out another error", () => {
  expect(report('untyped.ts')).toContain(
    "line 7: Cannot find name 'missing'. More type errors on lines 1, 2, 3, 4, …",
  );
});

it('starts with the line that threw and the function that was called, and names the rest', () => {
  const at = { file: 'several.ts', line: 5, column: 1 };
  expect(report('several.ts', { at, did: ['d()'] })).toMatch(
    /line 5: .*line 4: .*line 1: .*More type errors on lines 2, 3\. Use --unfold/,
  );
});
