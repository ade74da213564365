import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

/** A test that imports one of these files plays something whole. So it is an integration test, of the second tier. */
export const players = {
  cluster: [
    'cluster/client/simulate-cluster.ts',
    'cluster/daemon/open-cluster.ts',
    'cluster/goals/engine/testing/goal-harness.ts',
    'cluster/client/load-references.ts',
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
  course: ['bin/testing/run-course-in-process.ts', 'bin/testing/course-process.ts'],
  recording: ['grader/simulation/testing/simulation-harness.ts'],
};

/** Each leaves something behind in its process (in a module that was loaded meanwhile, in V8, in `expect`), or signals what others left. */
const signsOfLoneTests = [
  /\bvi\.(mock|doMock|resetModules|stubEnv|stubGlobal)\(/,
  /\bprocess\.(chdir\(|emit\(|env(\.\w+)? = )/,
  /\bsetFlagsFromString\(/,
  /\/(run-course-in-process|suite-require|collect-suite)\.ts'/,
];

/** A file of tests beside its code. */
export interface TestFile {
  /** From the root, with `/`. */
  readonly path: string;
  readonly kind: 'unit' | 'integration';
  /** Whether it needs a process of its own. */
  readonly isLone: boolean;
}

/** The tests below these folders. */
export function sortTests(root: string, folders: readonly string[]): TestFile[] {
  return folders
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map(
        (path) => `${folder}/${path.replaceAll('\\', '/')}`,
      ),
    )
    .filter((path) => /\.test\.tsx?$/.test(path))
    .map((path) => sortTest(path, readFileSync(join(root, path), 'utf8')));
}

/** What a file of tests is, by its text. */
export function sortTest(path: string, text: string): TestFile {
  const imports = [...text.matchAll(/^(?!import type).* from '(\..*)';$/gm)].map(([, file]) =>
    posix.join(path, '..', file!),
  );
  const plays = Object.values(players).some((files) => files.some((f) => imports.includes(f)));
  const isLone = signsOfLoneTests.some((sign) => sign.test(text));
  return { path, kind: plays ? 'integration' : 'unit', isLone };
}
