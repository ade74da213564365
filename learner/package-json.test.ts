import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { refreshWorkspace } from './create-workspace.ts';
import { findProjectProblems } from './project-problems.ts';
import { createTestWorkspace, write } from './testing/temporary-course.ts';
import { planScaffoldUpdate } from './upgrade-scaffold-files.ts';

/** Upgrades a workspace that has these files, and checks that there's nothing left to upgrade. */
function upgrade(files: Record<string, string>) {
  const { workspace, contents } = createTestWorkspace();
  const { dir } = workspace;
  for (const [file, text] of Object.entries(files)) write(join(dir, file), text);
  refreshWorkspace(workspace, contents);
  expect(planScaffoldUpdate(workspace, contents)).toEqual([]);
  const read = (file = 'package.json') => readFileSync(join(dir, file), 'utf8');
  return { dir, read, problems: findProjectProblems(dir).map(({ message }) => message) };
}

it.each([
  {},
  { name: 'mine', scripts: { test: 'vitest' }, dependencies: { yaml: '2' } },
  { name: 'mine', bin: 'cli.mjs' },
  { name: 'my-cluster', exports: './index.ts' },
  { name: 'course', exports: { './mine': './mine.ts' }, bin: { mine: 'cli.mjs' } },
])('keeps the settings %j and resolves the kit', (settings) => {
  const { dir, read, problems } = upgrade({ 'package.json': JSON.stringify(settings) });
  expect(JSON.parse(read())).toMatchObject({ ...settings, type: 'module' });
  const { resolve } = createRequire(join(dir, 'etcd/watch.ts'));
  expect(resolve('course/kit')).toBe(join(dir, '.course-bin/kit.mjs'));
  expect(problems).toEqual([]);
});

it("keeps the formatting of package.json, and the learner's other files", () => {
  const others = {
    'package.json.1': 'A backup',
    'tsconfig.json': '{ /* "experimentalDecorators": true */ }',
    '.vscode/settings.json': '// Mine\n{}',
    '.gitignore': 'mine\n',
    'README.md': '# Mine\n',
  };
  const start = '\uFEFF{\r\n\t"version": "1.0.0",\r\n\t"name": "mine"';
  const { read, problems } = upgrade({ ...others, 'package.json': `${start}\r\n}` });
  expect(read()).toContain(`${start},\r\n\t"bin": {\r\n\t\t"course"`);
  expect(Object.keys(others).map(read)).toEqual(Object.values(others));
  expect(problems).toEqual([]);
});

it.each(['', '{ "name": "mine", }', '[]', 'null', '{ "dependencies": 1 }'])(
  'reports the invalid package.json %j and leaves it alone',
  (text) => {
    const { read, problems } = upgrade({ 'package.json': text });
    expect([read(), problems]).toEqual([text, [expect.stringContaining('is invalid')]]);
  },
);

it.each<[string, Record<string, string>]>([
  ['"commonjs"', { 'package.json': '{ "type": "commonjs" }' }],
  ['no "type"', { 'package.json': '{}', 'scripts/mine.js': 'require("fs");' }],
  ['course@^1', { 'package.json': '{ "devDependencies": { "course": "^1" } }' }],
  ['ES2020', { 'tsconfig.json': '{ "compilerOptions": { "target": "ES2020" } }' }],
  ['verbatim', { 'tsconfig.json': '{ "compilerOptions": { "verbatimModuleSyntax": true } }' }],
])('reports a setting that only the learner can change: %s', (words, files) => {
  expect(upgrade(files).problems).toEqual([expect.stringContaining(words)]);
});
