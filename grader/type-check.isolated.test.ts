import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { findTypeErrors, parseTypeErrors } from './type-check.ts';

vi.mock('node:child_process', { spy: true });

it('parses the errors for the graded file and ignores other output', () => {
  const text =
    "etcd/store.ts(3,7): error TS2322: Type 'string' is not assignable to type 'number'.\netcd/other.ts(1,1): error TS1: no\nnoise\n";
  expect(parseTypeErrors(text, 'etcd/store.ts')).toEqual([
    {
      at: { file: 'etcd/store.ts', line: 3, column: 7 },
      message: "TS2322: Type 'string' is not assignable to type 'number'.",
    },
  ]);
});

it("checks a file against the kit in strict mode, ignoring the workspace's tsconfig.json", async () => {
  const root = mkdtempSync(join(tmpdir(), 'course types 集群 '));
  mkdirSync(join(root, 'etcd'));
  writeFileSync(join(root, 'tsconfig.json'), '{ "compilerOptions": { "strict": false } }');
  writeFileSync(
    join(root, 'etcd', 'store.ts'),
    "import { EtcdError } from 'course/kit';\nexport const wrong: number = new EtcdError('EmptyKey');\nexport function f(x) {}\n",
  );
  const errors = await findTypeErrors(root, ['etcd/store.ts']);
  expect(
    errors?.get('etcd/store.ts')?.map(({ at, message }) => [at.line, message.slice(0, 6)]),
  ).toEqual([
    [2, 'TS2322'],
    [3, 'TS7006'],
  ]);
  rmSync(root, { recursive: true, force: true });
});

it('reports the function or method that contains an error', async () => {
  const root = mkdtempSync(join(tmpdir(), 'course types '));
  const inside = '\n    if (a) {\n      a.x;\n    }\n';
  const text = `export function f(a: 1) {${inside}}\nclass C {\n  put(a: 1): void {${inside}  }\n}`;
  writeFileSync(join(root, 'a.ts'), text);
  const errors = (await findTypeErrors(root, ['a.ts']))?.get('a.ts');
  expect(errors?.map(({ within }) => within)).toEqual(['f', 'put']);
  rmSync(root, { recursive: true, force: true });
});

it("declares console and import.meta even in a file that doesn't import the kit", async () => {
  const root = mkdtempSync(join(tmpdir(), 'course types '));
  const text =
    'console.log(import.meta.main); console.dir({}, { depth: null }); console.table([]);';
  writeFileSync(join(root, 'a.ts'), text);
  expect(await findTypeErrors(root, ['a.ts'])).toEqual(new Map([['a.ts', []]]));
  rmSync(root, { recursive: true, force: true });
});

it('skips a file that exceeds the size limit', async () => {
  const root = mkdtempSync(join(tmpdir(), 'course types '));
  writeFileSync(join(root, 'store.ts'), `const wrong: number = '';//${'a'.repeat(70_000)}`);
  expect(await findTypeErrors(root, ['store.ts'])).toEqual(new Map());
  rmSync(root, { recursive: true, force: true });
});

it('returns null if the compiler is killed before it prints anything', async () => {
  const root = mkdtempSync(join(tmpdir(), 'course types '));
  writeFileSync(join(root, 'a.ts'), "const wrong: number = '';");
  const spawnAndKill = (_program: string, _args: unknown, options: object, done: () => void) =>
    execFile(process.execPath, ['-e', 'process.kill(process.pid, "SIGKILL")'], options, done);
  vi.mocked(execFile).mockImplementationOnce(spawnAndKill as typeof execFile);
  expect(await findTypeErrors(root, ['a.ts'])).toBeNull();
  rmSync(root, { recursive: true, force: true });
});

it('checks several files in one run without their names clashing', async () => {
  const root = mkdtempSync(join(tmpdir(), 'course types '));
  for (const name of ['a.ts', 'b.ts']) writeFileSync(join(root, name), 'const same: number = 1;\n');
  writeFileSync(join(root, 'c.ts'), 'export const wrong: number = null;\n');
  const errors = await findTypeErrors(root, ['a.ts', 'b.ts', 'c.ts']);
  expect([...errors!].map(([file, { length }]) => [file, length])).toEqual([
    ['a.ts', 0],
    ['b.ts', 0],
    ['c.ts', 1],
  ]);
  rmSync(root, { recursive: true, force: true });
});

it.each(['broken.ts', 'importer.ts'])(
  "finds a file's type errors although %s doesn't parse",
  async (other) => {
    const root = mkdtempSync(join(tmpdir(), 'course types '));
    writeFileSync(join(root, 'broken.ts'), 'export const a = (;');
    writeFileSync(join(root, 'importer.ts'), "export { a } from './broken.ts';");
    writeFileSync(join(root, 'a.ts'), "const wrong: number = '';");
    expect((await findTypeErrors(root, [other, 'a.ts']))?.get('a.ts')).toHaveLength(1);
    rmSync(root, { recursive: true, force: true });
  },
);
