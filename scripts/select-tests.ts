// The map behind `npm run test:changed`. `vitest --changed` can't replace it, because it only follows
// imports, and so sees neither `dist/` nor data files.
import { globSync } from 'node:fs';
import { posix } from 'node:path';

/** The tests for some changed files. A test file may be given by the beginning of its path. */
export interface Selection {
  /** Test files that run without their nightly cases. */
  readonly tests: readonly string[];
  /** Test files that run every case, nightly or not, that has one of the `names` in its title. */
  readonly cases: readonly string[];
  readonly names: readonly string[];
}

/** Where there's a case for each exercise, goal, lesson or area. The pattern captures its name. */
export const casesByFolder: readonly (readonly [RegExp, readonly string[]])[] = [
  [
    /^(?:exercises|grader\/answer-keys)\/([^/]+\/[^/]+)\//,
    [
      'bin/pictures/',
      'cluster/diagnosis/',
      'cluster/scenes/',
      'grader/engine/declared/',
      'grader/simulation/',
      'grader/traps/',
      'learner/update/stub-history.',
      'test/e2e/author-check.',
      'test/e2e/bug-questions/',
      'test/e2e/cluster/scenes.',
      'test/e2e/site/points.',
      'test/e2e/site/scene-events.',
      'test/e2e/site/simulations/',
      'web/types/',
    ],
  ],
  [
    /^cluster\/goals\/(?!engine\/)([^/]+)\//,
    [
      'cluster/goals/',
      'test/e2e/cluster/goal-plays/',
      'test/e2e/lessons/without-bubblewrap.',
      'test/e2e/real-goals/',
    ],
  ],
  [
    /^lessons\/([^/]+\/)\d+-([^/]+)\//,
    ['test/e2e/bug-questions/', 'test/e2e/lessons/try', 'test/e2e/site/simulations/'],
  ],
  [/^cluster\/conformance\/areas\/([^/]+)\//, ['test/e2e/conformance.']],
];

/** The tests that find a folder's bugs, apart from those inside it. */
export const testsByFolder: Readonly<Record<string, readonly string[]>> = {
  '.devcontainer/': ['test/e2e/dev-container/'],
  'bin/commands/cluster/': ['test/e2e/cluster/control-plane.', 'test/e2e/cluster/down.'],
  'bin/tui/': ['test/e2e/terminal/walkthrough.'],
  'classroom/': ['bin/commands/class/', 'test/e2e/class/'],
  'classroom/commands/marking/': ['test/e2e/marking/'],
  'classroom/pipelines/': ['test/e2e/package/', 'test/e2e/postgres/workers.'],
  'classroom/store/': ['test/e2e/postgres/'],
  'cluster/daemon/': ['test/e2e/cluster/control-plane.', 'test/e2e/cluster/down.'],
  'cluster/goals/concierge/': ['test/e2e/concierge/'],
  'cluster/goals/engine/': ['test/e2e/cluster/goal.', 'test/e2e/cluster/goal-plays/'],
  'cluster/kubernetes/': ['test/e2e/conformance.', 'test/oracle/responses.'],
  'cluster/runtime/': ['test/e2e/conformance.', 'test/e2e/cluster/loaded-images/'],
  'cluster/servers/': ['test/e2e/clients/'],
  'docs/': ['test/docs.'],
  'grader/boundary/': ['grader/engine/'],
  'grader/project/': ['cluster/goals/concierge/class/'],
  'grader/sandbox/': ['grader/boundary/threats.'],
  'learner/': ['bin/status.', 'test/e2e/released/stored-workspaces.'],
  'lessons/': ['content/'],
  'libraries/': ['test/oracle/responses.'],
  'locales/': ['content/translations/', 'bin/commands/language.', 'bin/tui/language.'],
  'test/oracle/': ['test/e2e/real-apiserver.'],
  'web/': ['test/e2e/site/journey.', 'test/e2e/site/workbench.'],
};

/** Returns the tests beside each changed path, and those that the two tables list for it. */
export function selectTests(paths: readonly string[]): Selection {
  const tests = new Set<string>();
  const cases = new Set<string>();
  const names = new Set<string>();
  for (const path of paths) {
    const isTest = /(?<!\/suite)\.test\.tsx?$/.test(path);
    const files = isTest ? globSync(path) : [...findNearestTests(path), ...listMappedTests(path)];
    for (const file of files) tests.add(file);
    for (const [pattern, caseFiles] of isTest ? [] : casesByFolder) {
      const name = pattern.exec(path)?.slice(1).join('');
      if (!name) continue;
      names.add(name);
      for (const file of caseFiles) cases.add(file);
    }
  }
  return { tests: [...tests], cases: [...cases], names: [...names] };
}

function listMappedTests(path: string): string[] {
  return Object.entries(testsByFolder).flatMap(([folder, tests]) =>
    path.startsWith(folder) ? tests : [],
  );
}

/** Lists the test files beside a path, or else in the closest directory above it that has any. */
function findNearestTests(path: string): string[] {
  if (/(?:^|\/)[A-Z]+\.md$/.test(path)) return ['test/docs.'];
  const dir = posix.dirname(path);
  if (dir === '.') return [];
  const tests = globSync(`${dir}/*.test.{ts,tsx}`, { exclude: ['**/suite.test.ts'] });
  const isContent = casesByFolder.some(([pattern]) => pattern.exec(`${dir}/`)?.[0] === `${dir}/`);
  return tests.length > 0 || isContent ? tests : findNearestTests(dir);
}
