// Uses a workspace with Node, npm, git and vitest. npm is offline and has an empty cache, so any
// attempt to fetch the package named `course` fails the test.
import { spawnSync } from 'node:child_process';
import { copyFileSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { courseRoot, courseVersion } from '../../../grader/index.ts';
import { createTempDir, write } from '../../../learner/testing/temporary-course.ts';
import { reportSkipped } from '../../support/report-skipped.ts';

const course = `node "${builtFile('course.js')}"`;
const importKit = `node --input-type=module -e "import { seededRandom } from 'course/kit'"`;
const commit = 'git add -A && git -c user.name=A -c user.email=a@example.org commit -qm Work';
let home: string;
let workspace: string;

/** Runs a shell command, which must succeed, and returns everything it printed. */
function run(command: string, cwd = workspace): string {
  const env = { PATH: process.env.PATH, HOME: home, NO_COLOR: '1', npm_config_offline: 'true' };
  const { status, stdout, stderr } = spawnSync(command, {
    cwd,
    env,
    shell: true,
    encoding: 'utf8',
  });
  expect(status, `${command}\n${stdout}${stderr}`).toBe(0);
  return stdout + stderr;
}

beforeEach(() => {
  home = createTempDir();
  workspace = join(home, 'my-cluster');
  run(`${course} init`, home);
});

it('Node runs every stub and reference solution in a fresh clone, without warnings', ({ skip }) => {
  if (Number.parseInt(process.versions.node, 10) < 24) {
    reportSkipped('running TypeScript files needs Node 24');
    skip();
  }
  const imports = readCatalog(courseRoot).map(({ id, file, answerKey }) => {
    copyFileSync(join(answerKey, 'reference.ts'), join(workspace, `${id}.reference.ts`));
    return `import './${file}';\nimport './${id}.reference.ts';\n`;
  });
  write(join(workspace, 'all.ts'), imports.join(''));
  run(`git init -q && ${commit} && git clone -q . ../clone`);
  expect(run('node all.ts', join(home, 'clone'))).toBe('');
});

it("the README's test passes and type-checks, and `npx course` works afterward", () => {
  const readme = readFileSync(join(workspace, 'README.md'), 'utf8');
  const [, file, example] = /`(\S+\.test\.ts)`.*```ts\n(.*?)```/s.exec(readme)!;
  write(join(workspace, file!), example!);
  symlinkSync(join(courseRoot, 'node_modules/vitest'), join(workspace, 'node_modules/vitest'));
  run(`"${join(courseRoot, 'node_modules/.bin/tsc')}"`);
  const vitest = `node "${join(workspace, 'node_modules/vitest/vitest.mjs')}" run`;
  for (const dir of [workspace, join(workspace, 'start')]) {
    expect(run(vitest, dir)).toMatch(/Test Files +1 passed \(1\)/);
    expect(run('npx course --version', dir)).toContain(courseVersion);
  }
});

it.each(['my-cluster', 'mine'])('an older project named %s gets the kit, and keeps it', (name) => {
  write(join(workspace, 'package.json'), JSON.stringify({ name, type: 'module' }));
  for (const dir of ['.course-bin', 'node_modules'])
    rmSync(join(workspace, dir), { recursive: true });
  run(`npm install && git init -q && ${commit} && ${course} update && ${commit}`);
  const moved = join(home, 'moved');
  renameSync(workspace, moved);
  run(`${importKit} && npm ci && ${importKit} && npx course update`, moved);
  expect(run('git status --short', moved)).toBe('');
  run(`npm prune --omit=dev && ${importKit}`, moved);
});

it('a workspace committed without file modes stays clean, and `npx course` keeps working', () => {
  run(`git init -q && git config core.fileMode false && ${commit} && git clone -q . ../clone`);
  const clone = join(home, 'clone');
  // With a node_modules of its own, a directory makes npx look in the workspace's.
  write(join(clone, 'start/node_modules/.vite/results.json'), '{}');
  for (const command of [
    `${course} list && cd start && npx course list`,
    'npm install --no-package-lock && cd start && npx course list',
    'npx course list',
    `${course} update`,
    'rm .course-bin/course.mjs && git checkout -q . && git clean -xdfq && npx course list',
  ]) {
    run(command, clone);
    expect(run('git status --short', clone), command).toBe('');
  }
});
