import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { fingerprintWithImports } from './fingerprint.ts';
import { hashSolution, openSourceTree, readSources } from './sources.ts';

const entry = 'etcd/store.ts';
let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'course-solution-'));
});
afterEach(() => rmSync(root, { recursive: true }));

function write(file: string, content: string | Buffer = `export const name = '${file}';`): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), content);
}

function resolve(specifier: string, files: readonly string[]) {
  write(entry, `export * from '${specifier}';`);
  for (const file of files) write(file);
  return openSourceTree(root).readSolution(entry).get(entry)!.imports[0]!;
}

it.each([
  ['../lib', ['lib/index.ts']],
  ['../lib/', ['lib/index.ts']],
  ['../lib', ['lib/index.ts', 'lib.ts']],
  ['../lib/', ['lib/index.ts', 'lib.ts']],
  ['../lib/.', ['lib/index.ts', 'lib.ts']],
  ['.', ['etcd/index.ts']],
  ['.', ['etcd/index.ts', 'etcd.ts']],
  ['./', ['etcd/index.ts', 'etcd.ts']],
  ['..', ['index.ts']],
  ['./a.js', ['etcd/a.ts', 'etcd/a.js.ts']],
  ['./a.ts', ['etcd/a.ts', 'etcd/a.js']],
  ['./a', ['etcd/a.ts', 'etcd/a.json']],
  ['./a.b', ['etcd/a.b.ts']],
  ['..//.my lib/键 (1)', ['.my lib/键 (1).ts']],
])('resolves %s among %j to the file that vitest loads', async (specifier, files) => {
  const { file, rejected } = resolve(specifier, files);
  expect(rejected ?? file).toBe((await import(join(root, entry))).name);
});

it.each([
  ['..', 'lib/a/b.ts'],
  ['./..', 'lib/a/b.ts'],
  ['../..', 'lib/a/b/c.ts'],
])('resolves %s in %s as vitest does', async (specifier, from) => {
  write(from, `export * from '${specifier}';`);
  for (const file of ['lib.ts', 'lib/index.ts']) write(file);
  const { name } = await import(join(root, from));
  expect([...readSources(root, from).keys()]).toEqual([from, name]);
});

it.each([
  ['./pick', ['etcd/Pick.ts'], 'the file is named etcd/Pick.ts'],
  ['../Lib', ['lib/index.ts'], 'the file is named lib/index.ts'],
  ['./a', ['etcd/a.ts', 'etcd/a.js'], 'that means etcd/a.js'],
  ['./a.mjs', ['etcd/a.mts'], 'that means etcd/a.mts'],
  ['../node_modules/a', ['node_modules/a/index.ts'], "node_modules isn't handed in"],
  ['../..', [], 'outside the workspace'],
])('rejects %s among %j', (specifier, files, reason) => {
  expect(resolve(specifier, files).rejected).toContain(reason);
});

it('names the symlink that an import goes through', () => {
  symlinkSync('lib', join(root, 'link'));
  expect(resolve('../link/a', ['lib/a.ts']).rejected).toContain('link is a symlink');
});

it('follows cycles, UTF-16 and decomposed accents', () => {
  write(entry, Buffer.from("\ufeffimport './caf\u00e9';", 'utf16le'));
  write('etcd/cafe\u0301.ts', "\ufeffimport './store';");
  expect([...readSources(root, entry).keys()]).toEqual([entry, 'etcd/cafe\u0301.ts']);
});

it('changes the fingerprint and the hash when a missing or shadowing helper appears', () => {
  const others = Array.from({ length: 40 }, (_, index) => `import './other${index}';`);
  write(entry, `import './a'; ${others.join('')}`);
  const states = ['unused.ts', 'etcd/a/index.ts', 'etcd/a.ts'].flatMap((file) => {
    write(file, '');
    return [fingerprintWithImports(join(root, entry)), hashSolution(openSourceTree(root), entry)];
  });
  expect(new Set(states).size).toBe(6);
});
