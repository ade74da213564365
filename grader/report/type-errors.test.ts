import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { type CheckedFiles, findTypeErrors } from '../type-check.ts';
import type { Failure } from '../verdict/symptoms.ts';
import { findLikelyTypeError } from './type-errors.ts';

const differs = (at: string, expected: string, received: string | null) => ({
  differences: [{ at, expected, received }],
});
const threw = (error: string) => ({ message: `Your code threw ${error}.` });
const read = (field: string) =>
  threw(`TypeError: Cannot read properties of undefined (reading '${field}')`);

const harmless = [
  'const total = {}; total[key] = 1;',
  'const total = {}; total.pods = 1; return total.pods;',
  'const best = { row: null }; best.row = row;',
  "let kind = 'PUT'; row.kind = kind;",
  'const all: Row[] = [row] as readonly Row[];',
  'return row.spec.size;',
  'const { size } = row.spec;',
  'return (x) => x;',
  'row.seen = true; return row.seen;',
  'type Op = Row | { id: 1 }; return (op: Op) => op.pods;',
  'function add(a, b) { return a + (b ?? 0); } return add(1);',
  'return key.trim(1);',
];
const bugs = [
  'return row.podCount;',
  'return row.Pods;',
  'return key.startsWith();',
  'return Math.abs(Date.now);',
];
const withSymptom: [string, Partial<Failure>][] = [
  ['return row.spec.size + 1;', read('size')],
  ['return key.strip();', threw('TypeError: key.strip is not a function')],
  ['return total;', threw('ReferenceError: total is not defined')],
  ["row = { kind: 'PUT' };", differs('[0].pods', '1', null)],
  ['row = { ...row, pods: row.spec?.size };', differs('pods', '0', 'undefined')],
  ['row = { ...row, pods: key };', differs('pods', '1', '"1"')],
  ['return { pods: row.spec?.size + 1 };', differs('pods', '1', 'NaN')],
  ["return row.kind === 'Put';", { did: ['run({ kind: "PUT" })'] }],
];

const snippets = [...harmless, ...bugs, ...withSymptom.map(([code]) => code)];
const getFile = (code: string) => `${snippets.indexOf(code)}.ts`;
const wrap = (code: string) => `function helper(row: Row, key: string) {
  ${code}
}
export const run = (row: Row) => helper(row, '');
interface Row { pods: number; kind: 'PUT' | 'DELETE'; spec?: { size: number } }`;
let checked: CheckedFiles | null;

beforeAll(async () => {
  const root = mkdtempSync(join(tmpdir(), 'course types '));
  for (const code of snippets) writeFileSync(join(root, getFile(code)), wrap(code));
  checked = await findTypeErrors(root, snippets.map(getFile));
  rmSync(root, { recursive: true, force: true });
});

function isBlamed(code: string, failure: Partial<Failure>): boolean {
  const file = getFile(code);
  const errors = checked!.get(file)!;
  expect(errors).not.toEqual([]);
  const at = failure.message ? { file, line: 2, column: 1 } : null;
  return !!findLikelyTypeError({ message: '', did: ['run(row)'], at, code, ...failure }, errors);
}

it.each(harmless)("doesn't blame the loose types in %s", (code) => {
  for (const failure of [
    differs('pods', '1', '2'),
    differs('pods', '1', 'NaN'),
    differs('kind', '"DELETE"', '"PUT"'),
    read('name'),
  ])
    expect(isBlamed(code, failure)).toBe(false);
});

it.each(bugs)('blames %s only if the test could have run it', (code) => {
  expect(isBlamed(code, {})).toBe(true);
  expect(isBlamed(code, { did: ['other()'] })).toBe(false);
});

it.each(withSymptom)('blames %s only if the failure shows its effect', (code, failure) => {
  expect(isBlamed(code, failure)).toBe(true);
  expect(isBlamed(code, differs('pods', '1', '2'))).toBe(false);
});

it("blames a return value's type for a wrong result, but not the type of one of its fields", () => {
  const failure = { message: '', at: null, did: ['run()'], ...differs('', '"a"', 'undefined') };
  const isBlamedAt = (code: string, column: number) =>
    !!findLikelyTypeError(failure, [
      {
        at: { file: 'a.ts', line: 1, column },
        message: "TS2322: Type 'string | undefined' is not assignable to type 'string'.",
        code,
        within: 'run',
      },
    ]);
  expect(isBlamedAt('return name;', 1)).toBe(true);
  expect(isBlamedAt('return { name: name };', 10)).toBe(false);
});
