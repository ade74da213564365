import { realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { loadPlainly } from './.ci/vitest/load-plainly.ts';
import { listResting } from './.ci/vitest/proofs-in-turn.ts';

const pathOf = (file: string) => realpathSync(fileURLToPath(new URL(file, import.meta.url)));

// Certificates of one's own cost Node 40 ms at each of two thousand starts. Only what installs packages needs them.
process.env.COURSE_TEST_CERTIFICATES ??= process.env.NODE_EXTRA_CA_CERTS ?? '';
delete process.env.NODE_EXTRA_CA_CERTS;

/** Most of these tests take less time than the start of a process. So they share some. */
const short = [
  '{exercises,cluster/{goals,kubernetes},grader/{answer-keys,report,verdict}}/**/*.test.ts',
  'bin/{content,learner,text,tui}/**/*.test.{ts,tsx}',
  'cluster/addons/helm/**/*.test.ts',
  'grader/classroom/{assignment,export,gradebook,matching,pages,similar,tables}/**/*.test.ts',
];
const noTests = ['**/node_modules/**', '**/answer-keys/**/suite.test.ts', '**/fixture/**'];

const usual = {
  // A busy machine takes many times as long as an idle one; more than this means that a test hangs.
  testTimeout: 120_000,
  hookTimeout: 120_000,
  expect: { poll: { timeout: 30_000 } },
  setupFiles: ['.ci/vitest/set-up.ts'],
  // The workspaces of tests keep their second copies there.
  env: { XDG_DATA_HOME: join(tmpdir(), 'course-tests') },
};
const shared = {
  plugins: [loadPlainly(pathOf('.'))],
  resolve: { alias: { 'course/kit': pathOf('./exercises/kit/index.ts') } },
};

// The course's own tests. The hidden suites are not among them: the author check and vitest.suites.config.ts run those.
export default defineConfig({
  test: {
    // Long tests often wait for programs, so two cores serve four of them.
    maxWorkers: 4,
    // They run in the order of their names: when a long test comes last, the short ones keep the other workers busy.
    projects: [
      {
        ...shared,
        test: {
          ...usual,
          name: 'long',
          include: ['{bin,cluster,grader}/**/*.test.{ts,tsx}', '.ci/**/*.test.ts'],
          exclude: [...noTests, ...short, ...(process.env.DAILY ? listResting() : [])],
        },
      },
      {
        ...shared,
        test: {
          ...usual,
          name: 'short',
          include: short,
          exclude: noTests,
          isolate: false,
        },
      },
    ],
  },
});
