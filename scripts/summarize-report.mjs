// Turns Vitest's JSON report into what `test.mjs` prints at the end of a run.
import { relative } from 'node:path';
import { parseArgs } from 'node:util';

/**
 * Returns the number of passed tests, a line per failure, and each file's duration and number of
 * skipped tests. `args` are the arguments that Vitest ran with.
 */
export function summarizeReport({ numPassedTests, testResults }, args) {
  const isSelected = createFilter(args);
  return {
    passed: numPassedTests,
    failures: testResults.flatMap(listFailuresOfFile),
    files: testResults.map(({ name, startTime, endTime, assertionResults }) => ({
      file: relative('.', name),
      seconds: (endTime - startTime) / 1000,
      skipped: assertionResults.filter((test) => test.status === 'skipped' && isSelected(test))
        .length,
    })),
  };
}

/**
 * Vitest also reports a test as skipped if a tag or a name left it out. Nobody expected that test
 * to run, so it doesn't count.
 */
function createFilter(args) {
  const { 'tags-filter': tag, testNamePattern = '' } = parseArgs({
    args,
    options: {
      'tags-filter': { type: 'string' },
      testNamePattern: { type: 'string', short: 't' },
    },
    strict: false,
  }).values;
  const pattern = new RegExp(testNamePattern);
  const matchesTag = (tags) =>
    tag.startsWith('!') ? !tags.includes(tag.slice(1)) : tags.includes(tag);
  return (test) =>
    !test.tags.includes('skips-on-purpose') &&
    pattern.test(getFullName(test)) &&
    (tag === undefined || matchesTag(test.tags));
}

/** Returns the name that `-t` matches. The report's own `fullName` joins the titles with spaces. */
function getFullName({ ancestorTitles, title }) {
  return [...ancestorTitles, title].join(' > ');
}

/**
 * A file that fails outside its tests, in an import or a hook for example, counts as one failure.
 */
function listFailuresOfFile({ name, status, message, assertionResults }) {
  const describe = (title, error = '') =>
    `${relative('.', name)} > ${title}: ${error.split('\n')[0]}`;
  const failures = assertionResults
    .filter((test) => test.status === 'failed')
    .map((test) => describe(getFullName(test), test.failureMessages[0]));
  return status === 'failed' && failures.length === 0 ? [describe('the file', message)] : failures;
}
