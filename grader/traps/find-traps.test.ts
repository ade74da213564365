// @module-tag slow
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/index.ts';
import { t } from '../../text/messages.ts';
import { courseRoot } from '../course-root.ts';
import { formatTextReport } from '../report/text.ts';
import { createFakeRecord, createFakeTest, fakeExercise } from '../verdict/testing/fake-record.ts';
import { addTraps, createTrapFinder } from './find-traps.ts';

const wrongValue = { message: '', at: null };

function explain(code: string, message = ''): string | undefined {
  const source = `async function run(xs: number[], map: Map<number, number>, counts: Record<string, number>, pod: Pod, key: string) {\n${code}\n}`;
  const trap = createTrapFinder(source, '')({ message, at: null, code });
  return trap && t(trap.message, trap.values);
}

it.each([
  ['for (const x in xs) use(x);', 'indexes as strings'],
  ['for (const c in pod.spec.containers ?? []) use(c);', 'indexes as strings'],
  ['for (const x in map) use(x);', 'never runs'],
  ['for (const x of counts) use(x);', "isn't iterable"],
  ['for (const x of map) use(x);', 'pairs'],
  ['for (const [i, x] of xs) use(x);', 'entries()'],
  ["return key in ['a'];", 'includes'],
  ['return key in map;', 'has(key)'],
  ['map[key] = 1;', 'Brackets'],
  ['return Object.keys(map);', 'empty object'],
  ['return map.keys()[0];', 'iterator'],
  ['return xs[-1];', 'at(-1)'],
  ['return map.has([1, 2]);', 'contents'],
  ['delete xs[0];', 'hole'],
  ['for (const x of xs) xs.splice(0, 1);', 'skips'],
  ['if (!xs.filter(Boolean)) return;', 'truthy'],
  ['return xs + xs;', '[...a, ...b]'],
  ['return xs === [];', 'very same'],
  ['return pod.metadata.labels === counts;', 'very same'],
  ['return [1, 2] < xs;', 'as strings'],
  ['return { key: 1 };', '[key]: value'],
  ['const sums = {}; sums[key] += 1;', 'NaN'],
  ['const sums = new Map(); sums.set(key, sums.get(key)! + 1);', 'NaN'],
  ['return [...xs].sort();', '10 comes before 9'],
  ['return [...map.keys()].sort();', '10 comes before 9'],
  ['xs.sort((x) => -x);', 'key function'],
  ['xs.sort((a, b) => a > b);', 'never negative'],
  ['return xs.filter((x) => { x > 1; });', 'braces'],
  ['xs.forEach((x) => { return x; });', 'only leaves'],
  ['xs.forEach(async (x) => { await x; });', "doesn't wait"],
  ['map.forEach((k, v) => use(k, v));', 'value first'],
  ['return Math.max(xs);', 'Spread'],
  ['xs.concat([1]);', 'x = x.concat'],
  ['xs = xs.push(1);', 'new length'],
  ['xs.push(xs.slice(1));', 'one element'],
  ['if (xs.indexOf(1)) return;', '-1'],
  ['xs.pop(0);', 'shift()'],
  ['xs.splice(i);', 'everything from'],
  ['return map.get(1, 0);', 'fallback'],
  ['const [x, ok] = map.get(1);', 'just the value'],
  ['return Array(3).fill([]);', 'every position'],
  ['return xs.map(parseInt);', 'base'],
  ["return key.split('=', 1);", 'split once'],
  ['if (run) return;', 'run(...)'],
  ['if (run()) return;', 'await'],
  ['client.delete(pod);', 'await'],
  ['return Set();', 'new Set'],
  ['use(reverse=true);', 'keyword'],
  ['const half = xs.length // 2;', 'comment'],
  ['return xs[xs.length / 2];', 'never rounds'],
  ['return 0 <= key.length <= 3;', 'chain'],
  ['return 0 < key.length < 3;', 'chain'],
  ['const x = map.get(1); return x === null;', '== null'],
  ['let x: string | null = null; return x === undefined;', 'Compare with `null`'],
  ["return pod.spec.nodeName === '';", 'zero values'],
  ['return pod.spec.replicas || 1;', 'keep 0'],
  ['return counts[key] ?? 0 + 1;', 'applied last'],
  ['return !key in counts;', 'left side'],
  ['return xs[0] === NaN;', 'isNaN'],
  ['return key - key;', 'on text'],
  ['return key + 1;', 'Number(text)'],
  ['return Number.MIN_VALUE;', '-Infinity'],
  ["if (key = 'a') return;", 'assigns'],
  ['return xs[1, 2];', 'tuple'],
  ['return key, xs;', 'tuple'],
  ['a, b = b, a;', 'tuple'],
  ['let a, b = use();', 'unpack'],
  ["switch (key) { case 'a', 'b': return; }", 'one value'],
  ["switch (key) { case 'a': use(); default: use(); }", 'falls through'],
  ["return 'pod {key}';", 'backticks'],
  ['new Error(key);', 'throw'],
  ['return len(xs);', 'items.length'],
  ['let n = 0; if (key) { const n = 1; }', 'second `n`'],
  ['return a.resourceVersion < b.resourceVersion;', 'by character'],
  ['return None;', '`null`'],
  ['return map.length;', '`.size`'],
  ['return xs.size();', '`.length`'],
  ['return counts.length;', 'Object.keys'],
  ['return options.revision === 0 ? 1 : options.revision;', 'not `0`'],
  ['const { limit } = options; return limit !== 0;', 'not `0`'],
  ["return pod.spec.nodeName !== '' && pod.spec.nodeName !== key;", 'zero values'],
  ['const { kvs } = use(); if (kvs) return;', 'truthy'],
  ['const { initContainers = [] } = pod.spec; if (!initContainers) return;', 'truthy'],
  ['const twice = () => xs.map(use); return twice() + twice();', '[...a, ...b]'],
  ['const next = pod; next.status = {};', 'also changes `pod`'],
  ['const stored: Stored<Pod> = use(); return stored === pod;', 'deepEqual'],
  ['delete(map, key);', 'map.delete(key)'],
  ['if (!new Set().add(key)) return;', 'Call `has`'],
  ['return new Array(xs);', 'one element'],
  ['return new Set(key);', 'per character'],
  ['return Math.min(...xs, (x) => -x);', 'no key function'],
  ['const [result, err] = use();', 'throws its error'],
  ['return informers.every((each) => each.hasSynced);', 'hasSynced(...)'],
  ["return key === 'a' || 'b';", 'on its own'],
  ['if (key)\n  use();\n  use();', 'Indentation'],
  ['class A { #id = 0; next() { return this.id++; } }', 'this.#id'],
  ['return String.valueOf(1);', 'String(x)'],
])('explains %s', (code, expected) => {
  expect(explain(code)).toContain(expected);
});

it.each([
  ['return counts[key] + 1;', 'NaN', 'not 0'],
  ['return find()?.version + 1;', 'NaN', 'not 0'],
  ['return pod.status.phase;', "undefined (reading 'phase')", 'pod.status?.phase'],
  ['return controllerOf(pod) === null;', "undefined (reading 'uid')", '== null'],
  ['return new Pod();', 'Pod is not defined', 'only a type'],
  ['return store.revision();', 'store.revision is not a function', 'Remove the parentheses'],
  ['pod.equals(pod);', 'pod.equals is not a function', 'deepEqual'],
  ['xs.append(1);', 'xs.append is not a function', 'push'],
  ['key.equals(key);', 'key.equals is not a function', 'a === b'],
  ['counts.get(key);', 'counts.get is not a function', 'object[key]'],
  ['if (!pod.spec.tolerations) return;', '{ tolerations: [] }', 'truthy'],
  ['if (!pod.spec.priority) return;', '{ priority: 0 }', 'treats 0'],
  ['total += 1;', 'total is not defined', 'let total'],
  ['map.get(1).push(1);', "undefined (reading 'push')", '?? []'],
])('explains %s only if the failure says %s', (code, message, expected) => {
  expect(explain(code, message)).toContain(expected);
  expect(explain(code)).toBeUndefined();
});

it.each([
  ['for _, x := range xs {', 'of items'],
  ['for (Pod pod : pods) {', 'of items'],
  ['if (a and b) {', 'a && b'],
  ['if a > b {', '(condition) { ... } else'],
  ['return xs[1:];', 'slice'],
  ['return [x for x in xs];', 'filter'],
  ['int total = 0;', 'let name'],
  ['return Watcher{key: key};', '{ field:'],
  ['defer queue.done(key);', 'finally'],
])('translates the syntax of %s', (code, expected) => {
  const at = { file: 'etcd/watch.ts', line: 1, column: 1 };
  const record = createFakeRecord({ problem: { kind: 'syntax', message: '', at } });
  expect(formatTextReport(addTraps(record, code, ''), fakeExercise)).toContain(expected);
});

it.each([
  'return options.limit === undefined || options.limit === 0;',
  "return key === 'a' && 'b';",
  'const taken = xs; xs = []; taken.push(1);',
  'if (key)\n  use();\nuse();',
])("doesn't flag %s", (code) => {
  expect(explain(code)).toBeUndefined();
});

it('points at the line of the last link in a chain', () => {
  expect(createTrapFinder('use(\n  xs,\n)[-1];', '')(wrongValue)?.line).toBe(3);
});

const functions = [
  'export function other(xs) { return xs[-1]; }',
  'function helper(xs) { return xs[-2]; }',
  'export function step(xs) { return helper(xs); }',
];

it("looks at the failing function's helpers, but not at other functions or the stub's lines", () => {
  const find = (stub: string) =>
    createTrapFinder(functions.join('\n'), stub)({ ...wrongValue, did: ['step([1])'] });
  expect(find('')?.line).toBe(2);
  expect(find(functions[1]!)).toBeUndefined();
});

it("prints the trap, the type error and the output before a failure's values", () => {
  const test = createFakeTest('A', 'works', { status: 'failed', expected: '1', output: 'hello' });
  const at = { file: 'etcd/watch.ts', line: 3, column: 1 };
  const record = createFakeRecord({ tests: [test], typeErrors: [{ at, message: 'TS2339: No.' }] });
  expect(formatTextReport(addTraps(record, functions[0]!, ''), fakeExercise)).toMatch(
    /works\n {2}Check line 1: .*course\/typescript.*Type error on line 3.*hello.*expected/s,
  );
});

it('points at an undeclared variable whose error was caught', () => {
  expect(explain('try { for (x of xs) use(x); } catch {}')).toContain('`let x`');
  expect(explain('try { total = 1; } catch {}')).toContain('`let total`');
  expect(explain('let { total } = counts; total = 1; key = "a";')).toBeUndefined();
  expect(explain('{ var total; } total = 1;')).toBeUndefined();
});

it('flags no stub, and at most 1% of the correct solutions', () => {
  const catalog = readCatalog(courseRoot);
  const isFlagged = (path: string) => createTrapFinder(readFileSync(path, 'utf8'), '')(wrongValue);
  const solutions = catalog.flatMap(({ answerKey }) => {
    const dir = join(answerKey, 'accepted');
    const accepted = existsSync(dir) ? readdirSync(dir) : [];
    return [join(answerKey, 'reference.ts'), ...accepted.map((name) => join(dir, name))];
  });
  const flagged = solutions.filter(isFlagged);
  expect(flagged.length / solutions.length, flagged.join('\n')).toBeLessThanOrEqual(0.01);
  expect(catalog.map(({ dir }) => join(dir, 'stub.ts')).filter(isFlagged)).toEqual([]);
});

it("doesn't take the commit subject in a git conflict marker for another language", () => {
  const at = { file: 'etcd/watch.ts', line: 1, column: 1 };
  const record = createFakeRecord({ problem: { kind: 'syntax', message: '', at } });
  expect(addTraps(record, '>>>>>>> 1a2b3c4 (Sort and filter)', '')).toEqual(record);
});
