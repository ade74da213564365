// @ts-check
// Chooses the tests for `npm run test:changed`. `vitest --changed` can't do it: it follows imports,
// so a text helper selects nearly everything, and a suite, which is loaded from a build, nothing.
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/**
 * @typedef {object} Rule
 * @property {RegExp} paths The changed paths that the rule applies to. If it captures a name, only
 * the cases with that name in their title run.
 * @property {string[]} [tests] Test files, or the beginning of their paths.
 * @property {'exercises' | 'lessons'} [check] What `course author check` checks.
 */

/** @type {readonly Rule[]} */
export const rules = [
  {
    paths: /^(?:exercises|grader\/answer-keys)\/([^/]+\/[^/]+)\//,
    check: 'exercises',
    tests: [
      'cluster/diagnosis/',
      'cluster/scenes/',
      'grader/author/score.test.ts',
      'grader/engine/declared/',
      'grader/traps/correct-solutions.test.ts',
      'learner/update/stub-history.test.ts',
      'test/e2e/cluster/scenes.test.ts',
      'test/e2e/site/points.test.ts',
      'test/e2e/site/simulations/',
      'web/types/type-service.test.ts',
    ],
  },
  {
    paths: /^cluster\/goals\/(?:engine\/|([^/]+)\/)/,
    tests: [
      'cluster/goals/',
      'test/e2e/cluster/goal-plays/',
      'test/e2e/lessons/without-bubblewrap.test.ts',
      'test/e2e/real-goals/',
    ],
  },
  {
    paths: /^lessons\/([^/]+\/)\d+-([^/]+)\//,
    check: 'lessons',
    tests: ['test/e2e/lessons/try', 'test/e2e/site/simulations/'],
  },
  {
    paths: /^cluster\/(?:conformance\/areas\/([^/]+)\/|(?:conformance|kubernetes|runtime)\/)/,
    tests: ['test/e2e/conformance.test.ts'],
  },
  { paths: /^cluster\/kubernetes\//, tests: ['test/oracle/responses.test.ts'] },
  { paths: /^grader\/(?:boundary|engine|sandbox)\//, tests: ['grader/boundary/threats.test.ts'] },
  { paths: /^web\/(?:grading|worker)\//, tests: ['test/e2e/site/points.test.ts'] },
  {
    paths: /^(?:bin\/(?:exit-with-sighup|interrupt|prompt)|platform\/(?:at-exit|temp-folder))\.ts/,
    tests: ['test/e2e/terminal/interrupt/'],
  },
  // Any exercise's points may depend on these.
  {
    paths: /^(?:grader\/(?:boundary|engine|verdict)|libraries)\//,
    check: 'exercises',
  },
];

/**
 * Returns the tests that the changed paths call for: those of the rules, and for a path that
 * belongs to no exercise, goal, lesson or conformance area, the nearest test files.
 *
 * @param {readonly string[]} paths
 * @param {readonly string[]} exercises The ids of all exercises.
 * @returns {{ whole: string[], partial: string[], names: string[], checked: string[] }} The test
 * files that run whole, those that run only the cases with these names, and the arguments of the
 * author check.
 */
export function selectTests(paths, exercises) {
  const [whole, partial, names, checked] = [new Set(), new Set(), new Set(), new Set()];
  for (const path of paths.filter((each) => !each.endsWith('README.md'))) {
    if (isTestFile(path)) {
      if (existsSync(path)) whole.add(path);
      continue;
    }
    const matches = rules.flatMap((rule) => {
      const name = rule.paths.exec(path)?.slice(1).join('');
      return name === undefined ? [] : [{ ...rule, name }];
    });
    for (const { name, tests = [], check } of matches) {
      if (name) names.add(name);
      for (const file of tests) (name ? partial : whole).add(file);
      if (check === 'lessons') checked.add(check);
      if (check === 'exercises')
        for (const id of exercises) if (!name || id === name) checked.add(id);
    }
    if (!matches.some(({ name }) => name))
      for (const file of findNearestTests(path)) whole.add(file);
  }
  return { whole: [...whole], partial: [...partial], names: [...names], checked: [...checked] };
}

/**
 * A hidden suite doesn't count, because it's part of its exercise.
 *
 * @param {string} path
 */
function isTestFile(path) {
  return /\.test\.tsx?$/.test(path) && basename(path) !== 'suite.test.ts';
}

/**
 * Lists the test files beside a path, or else in the closest directory above it that has any.
 *
 * @param {string} path
 * @returns {string[]}
 */
function findNearestTests(path) {
  const dir = dirname(path);
  if (dir === '.') return [];
  const files = existsSync(dir) ? readdirSync(dir).filter(isTestFile) : [];
  return files.length > 0 ? files.map((file) => join(dir, file)) : findNearestTests(dir);
}
