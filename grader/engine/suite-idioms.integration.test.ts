import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, describe, expect, it } from 'vitest';
import type { Exercise } from '../../exercises/index.ts';
import { courseRoot } from '../course-root.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { Grader } from './grader.ts';
import { loadSuiteCode } from './suite/suite-code.ts';
import { notebook } from './testing/exercises.ts';
import {
  formatSuite,
  held,
  mistakes,
  solutions,
  supported,
  unsupported,
} from './testing/suite-idioms.ts';
import { Workspace } from './testing/workspace.ts';

const grader = Grader.open();
const workspace = new Workspace();
let suiteCount = 0;

afterAll(async () => {
  await grader.close();
  workspace.remove();
});

function createExercise(idiom: string): Exercise {
  suiteCount += 1;
  workspace.write(`keys/${suiteCount}/suite.test.ts`, formatSuite(idiom));
  const answerKey = join(workspace.root, `keys/${suiteCount}`);
  return { ...notebook, answerKey, points: { Group: 100 } };
}

function grade(exercise: Exercise, solution: string): Promise<ResultRecord> {
  workspace.write(notebook.file, solution);
  return grader.grade({ exercise, root: workspace.root, owner: 'ada' });
}

function getMarkedLine(idiom: string): string {
  const index = formatSuite(idiom)
    .split('\n')
    .findIndex((line) => line.endsWith('// here'));
  return `(suite.test.ts, line ${index + 1})`;
}

it.each(Object.entries(supported))('grades with %s', async (_, idiom) => {
  const exercise = createExercise(idiom);
  expect(await grade(exercise, solutions.right)).toMatchObject({
    problem: null,
    status: 'passed',
    points: 100,
  });
  const wrong = await grade(exercise, solutions.wrong);
  expect(wrong).toMatchObject({ problem: null, status: 'failed' });
  expect(wrong.points).toBeLessThan(100);
});

it.each(Object.entries({ ...unsupported, ...mistakes }))(
  'rejects %s at load, with its line',
  async (_, idiom) => {
    const { id, answerKey } = createExercise(idiom);
    await expect(loadSuiteCode(id, answerKey)).rejects.toThrow(getMarkedLine(idiom));
  },
);

it.each(Object.entries(held))('grades nobody with %s, and names its line', async (_, idiom) => {
  const exercise = createExercise(idiom);
  const problem = { kind: 'suite', message: expect.stringContaining(getMarkedLine(idiom)) };
  for (const solution of Object.values(solutions))
    expect(await grade(exercise, solution)).toMatchObject({ status: 'error', problem });
});

it('agrees with plain vitest about what each idiom means', async () => {
  const idioms = Object.entries({ ...supported, ...unsupported, ...mistakes });
  const root = join(workspace.root, 'plain');
  for (const [name, solution] of Object.entries(solutions)) {
    const imports = { '#exercise/*': './solution.ts' };
    workspace.write(`plain/${name}/package.json`, JSON.stringify({ type: 'module', imports }));
    workspace.write(`plain/${name}/solution.ts`, solution);
    for (const [i, [, idiom]] of idioms.entries())
      workspace.write(`plain/${name}/${i}.test.ts`, formatSuite(idiom));
  }
  workspace.write(
    'plain/reporter.mjs',
    `import { writeFileSync } from 'node:fs';
    export default class {
      onTestRunEnd(modules, errors) {
        const hasPassed = (module) =>
          module.ok() && !errors.some((error) => error.VITEST_TEST_PATH === module.moduleId);
        writeFileSync('passed.json', JSON.stringify(modules.filter(hasPassed).map((module) => module.relativeModuleId)));
      }
    }`,
  );
  symlinkSync(join(courseRoot, 'node_modules'), join(root, 'node_modules'), 'junction');
  const vitest = join(courseRoot, 'node_modules/vitest/vitest.mjs');
  const flags = '--no-isolate --no-cache --maxWorkers=1 --allowOnly --reporter=./reporter.mjs';
  await execa(process.execPath, [vitest, 'run', '--testTimeout=60000', ...flags.split(' ')], {
    cwd: root,
    reject: false,
  });
  const passed: string[] = JSON.parse(readFileSync(join(root, 'passed.json'), 'utf8'));
  const listPassed = (solution: string) =>
    idioms.filter((_, i) => passed.includes(`${solution}/${i}.test.ts`)).map(([name]) => name);
  expect(listPassed('right')).toEqual(Object.keys({ ...supported, ...unsupported }));
  expect(listPassed('wrong')).toEqual([]);
});

describe('a suite gives everyone the same random input', () => {
  const show = 'fc.property(fc.double(), fc.uuid(), (_, id) => { double(id); return false; })';
  const run = `await fc.assert(${show}, { endOnFailure: true })`;
  it.each([
    ['after configureGlobal', `fc.configureGlobal({ numRuns: 1 }); ${run}`],
    ['after resetConfigureGlobal', `fc.resetConfigureGlobal(); ${run}`],
    ['with an undefined seed', `await fc.assert(${show}, { endOnFailure: true, seed: undefined })`],
    [
      'in a sample',
      'expect(double(await fc.sample(fc.nat(), { numRuns: 3, seed: undefined }))).toBe(0)',
    ],
    ['with Math.random', 'expect(double(Math.random())).toBe(-1)'],
  ])('%s', async (_, body) => {
    const exercise = createExercise(`it('draws', async () => { ${body}; });`);
    const first = await grade(exercise, solutions.right);
    const second = await grade(exercise, solutions.right);
    expect(first.tests[0]!.did).toEqual([expect.stringContaining('double(')]);
    expect(second.tests).toEqual(first.tests);
  });
});

describe("a learner's code fails the test, and isn't held, if it", () => {
  const idiom = `it('visits', () => {
    let count = 0;
    const result = visit(1, (n) => { count += 1; return expect(n).not.toBe(2); }, double);
    expect(result).toBe(count + 1);
  });`;
  it.each([
    [
      'imitates a suite error',
      `throw Object.assign(new Error('a suite may not use vi'), { name: 'SuiteError', stack: 'at suite.test.js:9:1' })`,
    ],
    ['calls an unknown matcher on what a callback returned', 'callback(n).toBee(1)'],
    ['returns an export that it was given', 'return given'],
    ['leaves an assertion unawaited', 'callback(n).rejects.toBe(1)'],
  ])('%s', async (_, body) => {
    const record = await grade(
      createExercise(idiom),
      `export const double = () => 0; export function visit(n, callback, given) { ${body}; }`,
    );
    expect(record).toMatchObject({
      status: 'failed',
      problem: null,
      tests: [{ status: 'failed' }],
    });
  });
});
