// Installs and runs the packed course under Yarn Plug'n'Play, which has no node_modules.
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
// Imported to ensure a fresh build.
import '../../../grader/bundle/built-file.ts';
import { installFromNpm } from '../../support/install-from-npm.ts';
import { nightly } from '../../support/nightly.ts';
import { packCourse } from '../../support/npm-pack.ts';

const root = join(import.meta.dirname, '../../..');
const solution = join(root, 'grader/answer-keys/start/warm-up/reference.ts');
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'course-yarn-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function run(cwd: string, program: string, ...args: string[]): string {
  const { status, stdout, stderr } = spawnSync(program, args, {
    cwd,
    encoding: 'utf8',
  });
  expect(status, `${program} ${args.join(' ')}\n${stdout}${stderr}`).toBe(0);
  return stdout;
}

it(
  "under Yarn Plug'n'Play, grades an exercise, grades from the workspace, and grades a class",
  nightly,
  async ({ skip }) => {
    const modules = installFromNpm(join(folder, 'yarn'), '@yarnpkg/cli-dist', '4.19.0');
    if (!modules) return skip();
    const home = join(folder, 'home');
    mkdirSync(home);
    writeFileSync(join(home, 'package.json'), '{ "private": true }');
    writeFileSync(join(home, 'yarn.lock'), '');
    const yarn = (...args: string[]) =>
      run(home, process.execPath, join(modules, '@yarnpkg/cli-dist/bin/yarn.js'), ...args);
    yarn('add', await packCourse());
    yarn('course', 'init');

    const workspace = join(home, 'my-cluster');
    copyFileSync(solution, join(workspace, 'start', 'warm-up.ts'));
    expect(yarn('course', 'grade', 'start/warm-up')).toContain('100 of 100 points');
    const launcher = join(workspace, '.course', 'run.mjs');
    const graded = run(workspace, process.execPath, launcher, 'grade', 'start/warm-up');
    expect(graded).toContain('100 of 100 points');

    mkdirSync(join(home, 'class', 'ada', 'start'), { recursive: true });
    copyFileSync(solution, join(home, 'class', 'ada', 'start', 'warm-up.ts'));
    const classGrade = ['class', 'grade', 'class', '--out', 'results', '--sandbox', 'auto'];
    expect(yarn('course', ...classGrade)).toContain('passed 1,');
  },
);
