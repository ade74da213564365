// A learner's file must see the same environment on every machine. If it can't, the record must say
// why.
import { afterAll, expect, it } from 'vitest';
import { portableExpressions } from '../boundary/realm/testing/built-ins.ts';
import { SandboxPool } from '../sandbox/sandbox-pool.ts';
import { Grader } from './grader.ts';
import { notebook, readReferenceSource } from './testing/exercises.ts';
import { Workspace } from './testing/workspace.ts';

const grader = Grader.open();
const workspace = new Workspace();
afterAll(async () => {
  await grader.close();
  workspace.remove();
});

const gradeWith = (code: string) =>
  workspace.grade(grader, `${readReferenceSource(notebook)}\n${code}`, {
    wallClockFactor: 200,
    owner: 'one',
  });

async function getOutput(code: string): Promise<string | undefined> {
  return (await gradeWith(`${code}; throw new Error('enough');`)).problem?.output;
}

it('passes a file that uses recent syntax', async () => {
  const code = `let closed = false;
    { using _ = { [Symbol.dispose]() { closed = true; } }; }
    const { odd } = Object.groupBy(new Set([1]).union(new Set([3])).values().map((n) => n), () => 'odd');
    if (!closed || odd.length !== 2 || !/[\\p{L}--b]/v.test('a')) throw new Error('wrong');`;
  expect(await gradeWith(code)).toMatchObject({ status: 'passed', problem: null });
});

it('passes a file that uses every newer feature that the type checker accepts', async () => {
  const record = await gradeWith(portableExpressions.map((code) => `;${code}`).join('\n'));
  expect(record).toMatchObject({ status: 'passed', problem: null });
});

it.each([
  'JSON.rawJSON("1")',
  'new ArrayBuffer(1).transfer()',
  '/(?i:a)b/.test("Ab")',
  '/(?<n>a)|(?<n>b)/.test("b")',
  'new DisposableStack().dispose()',
  'new Float16Array(1).fill(1)',
  'new Uint8Array(1).toHex()',
  'Temporal.Duration.from("PT1S")',
])('passes a file that uses a rare feature: %s', async (code) => {
  expect(await gradeWith(code)).toMatchObject({ status: 'passed', problem: null });
});

it.each([
  [
    'console.dir({ a: { b: { c: { d: 1 } } } }, { depth: null, compact: true })',
    '{ a: { b: { c: { d: 1 } } } }\n',
  ],
  ['console.group("a"); console.log("b"); console.groupEnd(); console.log("c")', 'a\n  b\nc\n'],
  [
    'console.count(); console.count(); console.countReset(); console.count()',
    'default: 1\ndefault: 2\ndefault: 1\n',
  ],
  ['console.assert(true, "no"); console.assert(false, "yes")', 'Assertion failed: yes\n'],
  ['console.time("t"); console.timeEnd("t")', expect.stringMatching(/^t: [\d.]+m?s\n$/)],
  [
    'console.table([{ pods: 3 }])',
    expect.stringMatching(/│ \(index\) │ pods │\n.*\n│ +0 +│ +3 +│/),
  ],
])('%s prints the same as in Node', async (code, printed) => {
  expect(await getOutput(code)).toEqual(printed);
});

it("the console never calls custom inspect functions, which would expose Node's objects", async () => {
  const code = `const called = () => { console.log('called'); return ''; };
    const value = { [Symbol.for('nodejs.util.inspect.custom')]: called };
    console.dir(value, { customInspect: true, stylize: called }); console.table([{ value }]); console.log(value)`;
  expect(await getOutput(code)).not.toMatch(/^called$/m);
});

it("doesn't blame the file if the sandbox's channel has no file descriptors", async () => {
  class BrokenChannelPool extends SandboxPool {
    override take() {
      return Object.assign(super.take(), { descriptors: { read: -1, write: -1 } });
    }
  }
  const brokenGrader = Grader.open('none', new BrokenChannelPool('none'));
  const record = await workspace.grade(brokenGrader, readReferenceSource(notebook));
  await brokenGrader.close();
  expect(record).toMatchObject({ status: 'not-gradable', problem: { kind: 'no-box' } });
});
