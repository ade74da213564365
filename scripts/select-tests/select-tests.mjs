// @ts-check
// Chooses the tests for `npm run test:changed`. `vitest --changed` can't do it. It only follows
// imports, so it misses the suites and programs that are loaded from a build. It also assumes that
// whatever imports an index uses the whole layer.
import { existsSync, readdirSync } from 'node:fs';
import { posix } from 'node:path';
import { isSlowFile } from '../../test/support/slow-files.mjs';
import { findUsers, isTestFile } from './find-users.mjs';
import { contentRules, dataRules } from './rules.mjs';

/** @import { Rule } from './rules.mjs' */

/**
 * @typedef {object} Selection
 * @property {string[]} closest The test files that are most likely to fail, and so run first.
 * @property {string[]} others The remaining test files that use a changed file.
 * @property {string[]} cases Test files that run only the cases with one of the `names`.
 * @property {string[]} names
 * @property {string[]} checked The arguments of the author check.
 */

const closestUserCount = 10;

/** These specify the cluster's core. They find many of its bugs, but are close to none of its files. */
const coreTests = ['test/e2e/conformance.test.ts', 'test/oracle/responses.test.ts'];
const coreEntryPoint = 'cluster/kubernetes/live/stage.ts';

/**
 * Returns the tests that the changed paths call for.
 *
 * @param {readonly string[]} paths
 * @param {readonly string[]} exercises The ids of all exercises.
 * @returns {Selection}
 */
export function selectTests(paths, exercises) {
  const changed = paths.filter((path) => !isTestFile(path));
  const shared = changed.filter((path) => matchRule(contentRules, path).length === 0);
  const users = findUsers(shared);
  const userTests = users.filter(isTestFile);
  const rules = [
    ...[...changed, ...users.filter((path) => !isTestFile(path))].flatMap((path) =>
      matchRule(contentRules, path),
    ),
    ...shared.flatMap((path) => matchRule(dataRules, path)),
  ];
  const closest = unique([
    ...paths.filter((path) => isTestFile(path) && existsSync(path)),
    ...shared.filter((path) => !path.endsWith('README.md')).flatMap(findNearestTests),
    ...userTests.slice(0, closestUserCount),
    ...rules.flatMap(({ tests }) => tests),
    ...(users.includes(coreEntryPoint) ? coreTests : []),
  ]);
  const checks = rules.map(({ check }) => check);
  if (users.includes('bin/commands/author-check.ts')) checks.push('lessons');
  if (canChangeEveryVerdict(shared)) checks.push(...exercises);
  return {
    closest,
    others: userTests.filter((file) => !closest.some((start) => file.startsWith(start))),
    cases: unique(rules.flatMap(({ cases }) => cases)).filter(
      (file) => !closest.includes(file) && !userTests.includes(file),
    ),
    names: unique(rules.map(({ name }) => name)).filter(Boolean),
    checked: ['lessons', ...exercises].filter((id) => checks.includes(id)),
  };
}

/**
 * Cuts a selection down to what someone can wait for. The slowest test files only stay among the
 * closest if they've changed themselves, and so do exercises, goals and lessons.
 *
 * @param {Selection} wide
 * @param {readonly string[]} paths
 * @param {readonly string[]} exercises The ids of all exercises.
 * @returns {Selection}
 */
export function narrowSelection(wide, paths, exercises) {
  const content = paths.filter((path) => matchRule(contentRules, path).length > 0);
  const { cases, names, checked } = selectTests(content, exercises);
  const slow = wide.closest.filter((file) => isSlowFile(file) && !paths.includes(file));
  return {
    closest: wide.closest.filter((file) => !slow.includes(file)),
    others: [...slow, ...wide.others],
    cases,
    names,
    checked: wide.checked.filter((id) => id === 'lessons' || checked.includes(id)),
  };
}

/**
 * Returns the first rule that applies to a path, if there is one, with the name filled in.
 *
 * @param {readonly Rule[]} rules
 * @param {string} path
 */
function matchRule(rules, path) {
  const rule = rules.find(({ paths }) => paths.test(path));
  if (!rule) return [];
  const { paths, tests = [], cases = [], check = '' } = rule;
  const name = paths.exec(path)?.slice(1).join('') ?? '';
  const fill = (/** @type {string} */ text) => text.replace('$name', name);
  return [{ name, tests: tests.map(fill), cases, check: fill(check) }];
}

/**
 * The author check compares each mutant's points and feedback with a record. The grader produces
 * those for every exercise, whereas a library only matters to the exercises that use it.
 *
 * @param {readonly string[]} paths
 */
function canChangeEveryVerdict(paths) {
  const inGrader = paths.filter((path) => path.startsWith('grader/'));
  const users = findUsers(inGrader);
  return users.includes('grader/engine/grader.ts') || users.includes('grader/author/check.ts');
}

/**
 * Lists the test files beside a path, or else in the closest directory above it that has any.
 *
 * @param {string} path
 * @returns {string[]}
 */
function findNearestTests(path) {
  const dir = posix.dirname(path);
  if (dir === '.') return [];
  const files = existsSync(dir) ? readdirSync(dir).map((name) => `${dir}/${name}`) : [];
  return files.some(isTestFile) ? files.filter(isTestFile) : findNearestTests(dir);
}

/** @param {readonly string[]} list */
function unique(list) {
  return [...new Set(list)];
}
