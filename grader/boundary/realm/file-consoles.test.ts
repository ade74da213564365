import { compileFunction } from 'node:vm';
import { afterAll, expect, it, vi } from 'vitest';
import type { FileOutputMessage } from '../protocol.ts';
import { createHostConsole } from './host-console.ts';
import type { CompiledFunction } from './realm-host.ts';

// The module captures `Date.now` when it loads.
vi.useFakeTimers({ toFake: ['Date'] });
const { FileConsoles } = await import('./file-consoles.ts');
afterAll(() => vi.useRealTimers());

function createConsoles() {
  const sent: FileOutputMessage[] = [];
  const format = vi.fn(createHostConsole());
  const compile = (code: string, filename: string, names: readonly string[]) =>
    compileFunction(code, [...names], { filename }) as CompiledFunction;
  const consoles = new FileConsoles({ format, compile }, (message) => sent.push(message));
  const run = (file: string, code: string) =>
    consoles.compile(code, file, ['shared'])(consoles.createConsole());
  const linesOf = (name: string) =>
    sent.filter(({ file }) => file === name).flatMap(({ lines }) => lines);
  return { consoles, sent, format, run, linesOf };
}

it('names the file that printed, and keeps repeated and empty lines', () => {
  const { run, linesOf } = createConsoles();
  run('a.ts', 'console.log("}\\n}\\n"); console.trace({ n: 1 }); shared.error("global")');
  run('b.ts', 'const console = shared; console.log("declared")');
  expect(linesOf('a.ts')).toEqual(['}', '}', '', '{ n: 1 }', 'global']);
  expect(linesOf('b.ts')).toEqual(['declared']);
});

it('pauses only the busy file, stops formatting for it, and counts the calls it left out', () => {
  const { consoles, sent, format, run, linesOf } = createConsoles();
  run('busy.ts', 'for (let i = 0; i < 10000; i++) console.log(i)');
  expect(linesOf('busy.ts')).toHaveLength(500);
  expect(sent.filter(({ isPaused }) => isPaused)).toHaveLength(1);
  expect(format).toHaveBeenCalledTimes(501);
  run('quiet.ts', 'console.log("still here")');
  expect(linesOf('quiet.ts')).toEqual(['still here']);
  vi.advanceTimersByTime(10_000);
  consoles.renewIfDue();
  expect(sent.at(-1)).toEqual({ file: 'busy.ts', lines: [], skippedCalls: 9500 });
  run('busy.ts', 'console.log("again")');
  expect(linesOf('busy.ts').at(-1)).toBe('again');
});

it('cuts one huge call short', () => {
  const { sent, run } = createConsoles();
  run('a.ts', 'console.log(("x".repeat(5000) + "\\n").repeat(600))');
  expect(sent).toEqual([
    { file: 'a.ts', lines: Array(500).fill('x'.repeat(1001)), isPaused: true },
  ]);
});

it('keeps counters and groups right during a pause', () => {
  const { consoles, run, linesOf } = createConsoles();
  run('a.ts', 'console.group(); for (let i = 0; i < 600; i++) console.count(); console.groupEnd()');
  vi.advanceTimersByTime(10_000);
  consoles.renewIfDue();
  run('a.ts', 'console.count()');
  expect(linesOf('a.ts').at(-1)).toBe('default: 601');
});

it.each([
  ['console.assert(true, "fine")', []],
  ['console.assert(false, "wrong")', ['Assertion failed: wrong']],
  ['console.groupEnd()', []],
])('prints for %s what Node would', (code, lines) => {
  const { run, linesOf } = createConsoles();
  run('a.ts', code);
  expect(linesOf('a.ts')).toEqual(lines);
});

it("doesn't count an assertion that holds as output that was left out", () => {
  const { consoles, sent, run } = createConsoles();
  run('a.ts', 'console.log("\\n".repeat(600)); console.assert(true); console.assert(false)');
  vi.advanceTimersByTime(10_000);
  consoles.renewIfDue();
  expect(sent.at(-1)).toMatchObject({ skippedCalls: 1 });
});

it('lets a file print exactly 500 lines without a notice', () => {
  const { consoles, sent, run } = createConsoles();
  run('a.ts', 'for (let i = 0; i < 500; i++) console.log(i)');
  vi.advanceTimersByTime(10_000);
  consoles.renewIfDue();
  expect(sent.filter(({ isPaused, lines }) => isPaused || lines.length === 0)).toEqual([]);
});

it('keeps a file paused for ten seconds, even if it is loaded again', () => {
  const { consoles, run, linesOf } = createConsoles();
  run('a.ts', 'console.log("\\n".repeat(600))');
  vi.advanceTimersByTime(9999);
  consoles.renewIfDue();
  run('a.ts', 'console.log("too early"); console.count()');
  expect(linesOf('a.ts')).toHaveLength(500);
});

it("attributes the shared console's output to the file that called it, not the first one", () => {
  const { run, linesOf } = createConsoles();
  run('first.ts', '');
  run('second.ts', 'shared.log("mine")');
  expect(linesOf('second.ts')).toEqual(['mine']);
});
