import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

/**
 * Modules that run a whole cluster, class, CLI command or recording, or build the whole site. A test
 * that imports one is an integration test (the second tier).
 */
export const integrationModules = {
  cluster: [
    'cluster/client/simulate-cluster.ts',
    'cluster/daemon/open-cluster.ts',
    'cluster/goals/engine/testing/goal-harness.ts',
    'cluster/client/load-references.ts',
    'cluster/kubernetes/testing/single-node-cluster.ts',
    'cluster/kubernetes/testing/test-cluster.ts',
    'cluster/kubernetes/etcd/testing/write-with-crashes.ts',
    'cluster/kubernetes/etcd/testing/compare-stores.ts',
    'cluster/runtime/testing/isolation-modes.ts',
    'cluster/runtime/testing/test-machine.ts',
    'cluster/scenes/check-scene.ts',
    'cluster/scenes/testing/unfinished-files.ts',
    'cluster/supervisor/core-supervisor.ts',
    'web/front/playground/playground.ts',
  ],
  class: [
    'classroom/class.ts',
    'classroom/testing/write-archives.ts',
    'classroom/testing/fake-downloads.ts',
    'classroom/store/postgres/testing/start-postgres.ts',
    'classroom/store/testing/store-tests.ts',
  ],
  course: [
    'bin/commands/cluster/goal/testing/fake-course.ts',
    'bin/testing/run-course-in-process.ts',
    'bin/testing/course-process.ts',
    'bin/testing/team-week.ts',
    'bin/testing/two-computers.ts',
  ],
  recording: ['grader/simulation/testing/simulation-harness.ts'],
  site: ['web/reading/testing/courses.ts'],
};

/**
 * Source patterns of tests that need their own process, because they leave global state behind (in
 * a loaded module, V8 or `expect`) or signal what other tests left behind.
 */
const isolationPatterns = [
  /\bvi\.(mock|doMock|resetModules|stubEnv|stubGlobal)\(/,
  /\bprocess\.(chdir\(|emit\(|env(\.\w+)? = )/,
  /\bsetFlagsFromString\(/,
  /\/(run-course-in-process|team-week|suite-require|collect-suite|fake-course)\.ts'/,
];

/** A test file that lives next to the code it tests. */
export interface TestFile {
  /** Relative to the repository root, with `/` as the separator. */
  readonly path: string;
  readonly kind: 'unit' | 'integration';
  /** Whether the file needs its own process. */
  readonly needsIsolation: boolean;
}

/** Finds and classifies the test files under these directories. */
export function classifyTests(root: string, folders: readonly string[]): TestFile[] {
  return folders
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map(
        (path) => `${folder}/${path.replaceAll('\\', '/')}`,
      ),
    )
    .filter((path) => /\.test\.tsx?$/.test(path))
    .map((path) => classifyTest(path, readFileSync(join(root, path), 'utf8')));
}

/** Classifies a test file by its source text. Files tagged `slow` count as integration tests. */
export function classifyTest(path: string, text: string): TestFile {
  const imports = [...text.matchAll(/^(?!import type).* from '(\..*)';$/gm)].map(([, file]) =>
    posix.join(path, '..', file!),
  );
  const isIntegration =
    /^\/\/ @module-tag slow$/m.test(text) ||
    Object.values(integrationModules).some((files) => files.some((f) => imports.includes(f)));
  const needsIsolation = isolationPatterns.some((pattern) => pattern.test(text));
  return { path, kind: isIntegration ? 'integration' : 'unit', needsIsolation };
}
