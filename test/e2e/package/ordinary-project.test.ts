// Uses a workspace with Node, npm, git and vitest. npm is offline and has an empty cache, so any
// attempt to fetch the package named `course` fails the test.

import { spawnSync } from 'node:child_process';
import { copyFileSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { portableExpressions } from '../../../grader/boundary/realm/testing/built-ins.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { courseRoot, courseVersion } from '../../../grader/index.ts';
import { createTempDir, write } from '../../../learner/testing/temporary-course.ts';
import { createCleanEnvironment } from '../../support/clean-environment.ts';

const course = `node "${builtFile('course.js')}"`;
const importKit = `node --input-type=module -e "import { seededRandom } from 'course/kit'"`;
const commit = 'git add -A && git -c user.name=A -c user.email=a@example.org commit -qm Work';
let home: string;
let workspace: string;

/** Runs a shell command, which must succeed, and returns everything it printed. */
function run(command: string, cwd = workspace): string {
  const env = createCleanEnvironment({ HOME: home, NO_COLOR: '1', npm_config_offline: 'true' });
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

it('Node runs every stub and reference solution in a fresh clone, without warnings', () => {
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

it("in a clone, vitest runs the workspace's tests, with the learner's config if there is one", () => {
  const clone = createTempDir();
  for (const name of readdirSync(courseRoot).filter((name) => name !== 'my-cluster'))
    (name === 'vitest.config.ts' ? copyFileSync : symlinkSync)(
      join(courseRoot, name),
      join(clone, name),
    );
  const inClone = join(clone, 'my-cluster');
  renameSync(workspace, inClone);
  for (const name of ['start/a.test.ts', 'start/b.test.ts', 'mine.check.ts'])
    write(join(inClone, name), "import { test } from 'vitest';\ntest('passes', () => {});");
  const vitest = `node "${join(courseRoot, 'node_modules/vitest/vitest.mjs')}" run`;
  expect(run(vitest, join(inClone, 'start'))).toContain('2 passed (2)');
  expect(run(`${vitest} --root my-cluster`, clone)).toContain('2 passed (2)');
  write(join(inClone, 'vite.config.js'), "export default { test: { include: ['*.check.ts'] } };");
  expect(run(vitest, inClone)).toContain('1 passed (1)');
});

it('newer built-ins type-check and run under vitest, even with an edited old tsconfig.json', () => {
  const config = JSON.parse(readFileSync(join(workspace, 'tsconfig.json'), 'utf8'));
  Object.assign(config.compilerOptions, { target: 'es2023', lib: ['es2023'] });
  write(join(workspace, 'tsconfig.json'), JSON.stringify(config));
  const tests = portableExpressions.map((code, i) => `test('${i}', () => void (${code}));`);
  const imports = "import 'course/kit';\nimport { test } from 'vitest';";
  write(join(workspace, 'new.test.ts'), [imports, ...tests].join('\n'));
  symlinkSync(join(courseRoot, 'node_modules/vitest'), join(workspace, 'node_modules/vitest'));
  run(`"${join(courseRoot, 'node_modules/.bin/tsc')}"`);
  expect(run('node node_modules/vitest/vitest.mjs run')).toContain(`${tests.length} passed`);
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
