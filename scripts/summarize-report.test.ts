import { expect, it } from 'vitest';
import { summarizeReport } from './summarize-report.mjs';

function summarize(file: object, ...args: string[]) {
  const defaults = { name: 'a.test.ts', status: 'passed', startTime: 1000, endTime: 3500 };
  return summarizeReport({ numPassedTests: 1, testResults: [{ ...defaults, ...file }] }, args);
}

const assertionResults = [
  { title: 'passes', status: 'passed', tags: [] },
  { title: 'needs etcd', status: 'skipped', tags: ['slow'] },
  { title: 'needs Firefox', status: 'skipped', tags: ['nightly'] },
  { title: 'needs WebKit', status: 'skipped', tags: ['nightly', 'release'] },
  { title: 'shows that etcd can be skipped', status: 'skipped', tags: ['skips-on-purpose'] },
].map((test) => ({ ...test, ancestorTitles: ['the site'] }));

it.each([
  [[], 3],
  [['--tags-filter=!nightly'], 1],
  [['--tags-filter=!release'], 2],
  [['--tags-filter=nightly', '--shard=1/1'], 2],
  [['-t', 'etcd|Web'], 2],
  [['-t', 'site > needs etcd'], 1],
  [['-t', 'etcd|Web', '--tags-filter=!release'], 1],
])('counts only the skipped tests that %j selects', (args, skipped) => {
  expect(summarize({ assertionResults }, 'run', ...args)).toEqual({
    passed: 1,
    failures: [],
    files: [{ file: 'a.test.ts', seconds: 2.5, skipped }],
  });
});

it("lists a failed test with its error's first line", () => {
  const test = {
    ancestorTitles: ['Counter'],
    title: 'adds',
    status: 'failed',
    failureMessages: ['Error: 3\n  at add'],
  };
  expect(summarize({ status: 'failed', assertionResults: [test] }).failures).toEqual([
    'a.test.ts > Counter > adds: Error: 3',
  ]);
});

it('counts a file that fails outside its tests as a failure', () => {
  const file = { status: 'failed', message: 'Cannot find module', assertionResults: [] };
  expect(summarize(file).failures).toEqual(['a.test.ts > the file: Cannot find module']);
});
