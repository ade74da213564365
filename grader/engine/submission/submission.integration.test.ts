import { execFileSync } from 'node:child_process';
import { linkSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { Submission } from './submission.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-submission-'));
const root = join(folder, 'workspace');

beforeEach(() => {
  rmSync(root, { recursive: true, force: true });
  mkdirSync(join(root, 'etcd'), { recursive: true });
  write('etcd/store.ts', 'export const a = 1;');
  writeFileSync(join(folder, 'secret.ts'), 'export const secret = 1;');
});
afterAll(() => rmSync(folder, { recursive: true }));

const write = (file: string, text: string | Buffer) => writeFileSync(join(root, file), text);
const getReadError = async (file: string) => {
  try {
    await new Submission(root, file).readEntry();
  } catch (error) {
    return error;
  }
  return undefined;
};

describe('the graded file', () => {
  it('is read and compiled to JavaScript', async () => {
    const submission = new Submission(root, 'etcd/store.ts');
    const { file, code } = await submission.readEntry();
    expect(file).toBe('etcd/store.ts');
    expect(code).toContain('exports');
    expect(submission.hash).toMatch(/^[0-9a-f]{16}$/);
  });

  it('can be encoded as UTF-16', async () => {
    const text = Buffer.from("\ufeffexport const name = 'Zoë';", 'utf16le');
    for (const bytes of [text, Buffer.from(text).swap16()]) {
      write('etcd/store.ts', bytes);
      expect((await new Submission(root, 'etcd/store.ts').readEntry()).code).toMatch(/Zo(ë|\\xEB)/);
    }
  });

  it.each([
    ['\nawait 1;', 2, '`await` only works inside an async function'],
    ['const a = 1;\nexport = a;', 2, 'put `export` before each function or class'],
  ])(
    "gets an explanation for valid TypeScript that the tests can't load: %j",
    async (text, line, message) => {
      write('etcd/store.ts', text);
      expect(await getReadError('etcd/store.ts')).toMatchObject({
        kind: 'syntax',
        at: { line },
        message: expect.stringContaining(message),
      });
    },
  );

  it('can import a directory with an index.ts, and gets an explanation for importing JSON', async () => {
    write('etcd/store.ts', "import './parts'; import './data.json';");
    mkdirSync(join(root, 'etcd/parts'));
    write('etcd/parts/index.ts', 'export const b = 2;');
    write('etcd/data.json', '{}');
    const submission = new Submission(root, 'etcd/store.ts');
    await submission.readEntry();
    expect(await submission.importModule('etcd/store.ts', './parts')).toMatchObject({
      file: 'etcd/parts/index.ts',
    });
    expect(await submission.importModule('etcd/store.ts', './data.json')).toEqual({
      rejected: expect.stringContaining('put the data in one'),
    });
  });

  it('can be empty', async () => {
    write('etcd/store.ts', '');
    expect(await getReadError('etcd/store.ts')).toBeUndefined();
  });

  it('counts as missing unless it is a regular file', async () => {
    execFileSync('mkfifo', [join(root, 'pipe.ts')]);
    symlinkSync(join(folder, 'secret.ts'), join(root, 'link.ts'));
    symlinkSync('/dev/zero', join(root, 'zero.ts'));
    mkdirSync(join(root, 'folder.ts'));
    const files = ['none.ts', 'folder.ts', 'link.ts', 'pipe.ts', 'zero.ts', 'a\u0000b.ts'];
    for (const file of files)
      expect(await getReadError(file), file).toMatchObject({ kind: 'missing' });
  });

  it('must be inside the workspace, however its path is written', async () => {
    symlinkSync(folder, join(root, 'out'));
    for (const file of ['../secret.ts', 'etcd/../../secret.ts', 'out/secret.ts'])
      expect(await getReadError(file), file).toMatchObject({ kind: 'unreadable' });
    expect(await getReadError(join(folder, 'secret.ts'))).toMatchObject({ kind: 'missing' });
  });

  it('is rejected if it exceeds the size limit', async () => {
    write('etcd/store.ts', Buffer.alloc(70_000, 0x20));
    expect(await getReadError('etcd/store.ts')).toMatchObject({
      kind: 'unreadable',
      message: 'etcd/store.ts is 70000 bytes; the limit is 65536',
    });
  });

  it('has its syntax error reported with a location', async () => {
    write('etcd/store.ts', 'const a = 1;\nfunction (');
    expect(await getReadError('etcd/store.ts')).toMatchObject({
      kind: 'syntax',
      message: expect.stringMatching(
        /^etcd\/store.ts:2:10: .*\n {2}2 │ function \(\n {4}│ {10}\^$/,
      ),
      at: { file: 'etcd/store.ts', line: 2, column: 10 },
    });
  });

  it('has a git conflict in an imported file reported there, even if it starts in a comment', async () => {
    write('etcd/store.ts', "import './keys.ts';");
    write('etcd/keys.ts', '/**\n<<<<<<< HEAD\n */\n=======\n */\n>>>>>>> main\n');
    const submission = new Submission(root, 'etcd/store.ts');
    await submission.readEntry();
    expect(await submission.importModule('etcd/store.ts', './keys.ts')).toEqual({
      rejected: expect.stringMatching(/^etcd\/keys.ts:4:1: unresolved git conflict: .* delete/),
    });
  });

  it('has its columns counted in characters, not bytes', async () => {
    write('etcd/store.ts', "const a = 'é集'; function (");
    expect(await getReadError('etcd/store.ts')).toMatchObject({ at: { column: 26 } });
  });

  it('causes a syntax error if it is binary', async () => {
    write('etcd/store.ts', Buffer.from([0, 1, 2, 255, 254]));
    expect(await getReadError('etcd/store.ts')).toMatchObject({ kind: 'syntax' });
  });

  it('is rejected if it hangs the parser, without affecting the next file', async () => {
    write('etcd/store.ts', `${'x=>'.repeat(20_000)}1`);
    expect(await getReadError('etcd/store.ts')).toMatchObject({ kind: 'unreadable' });
    write('etcd/store.ts', 'export const a = 1;');
    expect(await getReadError('etcd/store.ts')).toBeUndefined();
  });

  it('must be in a directory that exists', () => {
    expect(() => new Submission(join(root, 'none'), 'a.ts')).toThrow(
      /the directory .* doesn't exist/,
    );
  });
});

describe('imports in the graded code', () => {
  const importModule = async (specifier: string, from = 'etcd/store.ts') => {
    write('etcd/store.ts', `import ${JSON.stringify(specifier)};`);
    const submission = new Submission(root, 'etcd/store.ts');
    await submission.readEntry();
    return submission.importModule(from, specifier);
  };

  it('resolve to workspace files, with or without an extension', async () => {
    write('etcd/keys.ts', 'export const k = 1;');
    write('shared.ts', 'export const s = 1;');
    for (const name of ['./keys', './keys.ts', './keys.js', '../shared.ts', './../etcd/keys'])
      expect(await importModule(name), name).toHaveProperty('code');
  });

  it.each([
    ['node:fs'],
    ['vitest'],
    ['fs'],
    ['#suite'],
    ['#exercise/etcd/store'],
    ['/etc/passwd'],
    ['file:///etc/passwd.ts'],
    ['data:text/javascript,1'],
    ['../../secret.ts'],
    ['./../../workspace/../secret.ts'],
    ['./none'],
    ['.'],
    ['..'],
    ['./'],
    [''],
    ['./a\u0000.ts'],
    [`./${'x'.repeat(50_000)}`],
  ])('are rejected for %s', async (specifier) => {
    const response = await importModule(specifier);
    expect(response).toHaveProperty('rejected');
    expect(JSON.stringify(response).length).toBeLessThan(1000);
  });

  it("are rejected for files that aren't .ts", async () => {
    for (const name of ['data.json', 'code.js', 'code.node', '.env', 'view.tsx'])
      write(`etcd/${name}`, '1');
    for (const name of ['data.json', 'code.node', '.env', 'view.tsx', 'code.js'])
      expect(await importModule(`./${name}`), name).toHaveProperty('rejected');
  });

  it('are rejected if they go through a symlink', async () => {
    symlinkSync(folder, join(root, 'out'));
    symlinkSync(join(folder, 'secret.ts'), join(root, 'etcd/link.ts'));
    for (const name of ['../out/secret.ts', './link.ts'])
      expect(await importModule(name), name).toHaveProperty('rejected');
  });

  it('are rejected if the importing file was never read', async () => {
    write('etcd/keys.ts', '');
    expect(await importModule('./keys.ts', '../../secret.ts')).toHaveProperty('rejected');
    expect(await importModule('./etcd/keys.ts', 'never-read.ts')).toHaveProperty('rejected');
  });

  it('can be hard links, because those are files in the workspace', async () => {
    linkSync(join(root, 'etcd/store.ts'), join(root, 'etcd/again.ts'));
    expect(await importModule('./again')).toHaveProperty('code');
  });

  it("are rejected if the path is computed, because hand-in couldn't follow it", async () => {
    write('etcd/keys.ts', '');
    const submission = new Submission(root, 'etcd/store.ts');
    await submission.readEntry();
    expect(await submission.importModule('etcd/store.ts', './keys')).toEqual({
      rejected: expect.stringContaining("a path can't be computed"),
    });
  });

  it('stay as they were when the graded file was read', async () => {
    write('etcd/store.ts', "import './keys';");
    write('etcd/keys.ts', '');
    const submission = new Submission(root, 'etcd/store.ts');
    await submission.readEntry();
    rmSync(join(root, 'etcd/keys.ts'));
    expect(await submission.importModule('etcd/store.ts', './keys')).toHaveProperty('code');
  });

  it('are limited to 64 files', async () => {
    for (let i = 0; i < 70; i++) write(`etcd/m${i}.ts`, '');
    write('etcd/store.ts', Array.from({ length: 70 }, (_, i) => `import './m${i}';`).join(''));
    const submission = new Submission(root, 'etcd/store.ts');
    await submission.readEntry();
    const responses = [];
    for (let i = 0; i < 70; i++)
      responses.push(await submission.importModule('etcd/store.ts', `./m${i}`));
    expect(responses.filter((response) => 'rejected' in response)).toHaveLength(7);
    expect(await submission.importModule('etcd/store.ts', './m0')).toHaveProperty('code');
  });

  it('ignore import attributes', async () => {
    write('etcd/store.ts', "import x from '../data.json' with { type: 'text' }; export { x };");
    write('etcd/data.json', '{}');
    const submission = new Submission(root, 'etcd/store.ts');
    expect((await submission.readEntry()).code).toContain('require("../data.json")');
    expect(await submission.importModule('etcd/store.ts', './data.json')).toHaveProperty(
      'rejected',
    );
  });
});

describe("an error's location in the learner's file", () => {
  const text = [
    'enum Color { Red, Green }',
    'type Boxed<T extends object> = { value: T };',
    'export class Store<K, V extends { rev: number }> {',
    '  constructor(private readonly items: Map<K, V>, public size: number = 0) {}',
    '  get<T = V>(key: K): T {',
    '    const color: Color = Color.Red; throw new Error(String(color));',
    '  }',
    '}',
    'export const f = <T,>(x: T): never => { return (x as any).missing.deep; };',
    'export const g = () => [f({})];',
  ].join('\n');

  /** Runs the compiled file and returns the location of the error that it throws. */
  async function locateError(script: string, providedLines: readonly string[] = []) {
    write('etcd/store.ts', text);
    const submission = new Submission(root, 'etcd/store.ts', {
      providedLines: new Set(providedLines),
    });
    const { file, code } = await submission.readEntry();
    const { compileFunction } = await import('node:vm');
    const module = { exports: {} as Record<string, never> };
    compileFunction(code, ['exports', 'require', 'module'], { filename: file })(
      module.exports,
      null,
      module,
    );
    try {
      new Function('m', script)(module.exports);
    } catch (error) {
      return submission.locate((error as Error).stack!);
    }
    throw new Error('nothing was thrown');
  }

  it('is exact after enums, generics and parameter properties', async () => {
    expect(await locateError('new m.Store(new Map()).get(1)')).toEqual({
      file: 'etcd/store.ts',
      line: 6,
      column: 43,
    });
    expect(await locateError('m.f({})')).toEqual({ file: 'etcd/store.ts', line: 9, column: 67 });
  });

  it('prefers a line that the learner wrote to a provided one', async () => {
    const [providedLine, learnerLine] = text.split('\n').slice(-2) as [string, string];
    expect(await locateError('m.g()')).toMatchObject({ line: 9 });
    expect(await locateError('m.g()', [providedLine])).toMatchObject({ line: 10 });
    expect(await locateError('m.g()', [providedLine, learnerLine])).toMatchObject({ line: 9 });
  });

  it.each([
    ['no content', null],
    ['another file', 'Error\n    at x (/etc/passwd.ts:1:1)'],
    ['line 0', 'Error\n    at x (etcd/store.ts:0:0)'],
    ['a huge line number', `Error\n    at x (etcd/store.ts:${'9'.repeat(400)}:1)`],
    ['no position', 'Error\n    at etcd/store.ts'],
    ['a huge amount of text', 'x'.repeat(65_536)],
    ['thousands of incomplete locations', 'a.ts:1:'.repeat(9_000)],
  ])('is null for a stack with %s', async (_, stack) => {
    const submission = new Submission(root, 'etcd/store.ts');
    await submission.readEntry();
    expect(submission.locate(stack)).toBeNull();
  });
});
