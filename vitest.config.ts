import { realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { loadPlainly } from './.ci/vitest/load-plainly.ts';
import { listLoneTests } from './.ci/vitest/lone-tests.ts';
import { listResting, proofsInTurn } from './.ci/vitest/proofs-in-turn.ts';
import { tuneV8 } from './grader/engine/tune-v8.ts';

// This process translates five hundred files, and competes with the tests for the processors.
tuneV8();

const pathOf = (file: string) => realpathSync(fileURLToPath(new URL(file, import.meta.url)));

// Certificates of one's own cost Node 40 ms at each of two thousand starts. Only what installs packages needs them.
process.env.COURSE_TEST_CERTIFICATES ??= process.env.NODE_EXTRA_CA_CERTS ?? '';
delete process.env.NODE_EXTRA_CA_CERTS;

const all = ['{bin,cluster,grader}/**/*.test.{ts,tsx}', '.ci/**/*.test.ts'];
/** These seldom wait for a program. */
const short = [
  '{exercises,cluster/{goals,kubernetes},grader/{answer-keys,report,verdict}}/**/*.test.ts',
  'bin/{content,learner,text,tui}/**/*.test.{ts,tsx}',
  'cluster/addons/helm/**/*.test.ts',
  'grader/classroom/{assignment,export,gradebook,matching,pages,similar,tables}/**/*.test.ts',
];
/** Among them, these do. At the end of a run they would leave a core idle. */
const waiting = ['cluster/kubernetes/http/kubectl.test.ts', 'grader/answer-keys/*/*/etcd.test.ts'];
const noTests = ['**/node_modules/**', '**/answer-keys/**/suite.test.ts', '**/fixture/**'];

const lone = listLoneTests(pathOf('.'), ['.ci', 'bin', 'cluster', 'grader']);
const alone = [...lone, ...waiting, ...proofsInTurn];
const resting = process.env.DAILY ? listResting() : [];

const plugin = loadPlainly(pathOf('.'));

/** The files of a project share their processes, where the modules are loaded and warm. */
function defineProject(name: string, include: string[], exclude: string[], isolate = false) {
  return {
    plugins: [plugin],
    oxc: { jsx: { development: false } },
    resolve: { alias: { 'course/kit': pathOf('./exercises/kit/index.ts') } },
    test: {
      name,
      include,
      exclude: [...noTests, ...exclude],
      isolate,
      // A busy machine takes many times as long as an idle one; more than this means that a test hangs.
      testTimeout: 300_000,
      hookTimeout: 300_000,
      expect: { poll: { timeout: 30_000 } },
      setupFiles: ['.ci/vitest/set-up.ts'],
      // The workspaces of tests keep their second copies in that folder. React runs as it is shipped.
      env: { XDG_DATA_HOME: join(tmpdir(), 'course-tests'), NODE_ENV: 'production' },
    },
  };
}

// The course's own tests. The hidden suites are not among them: the author check and vitest.suites.config.ts run those.
export default defineConfig({
  test: {
    // Long tests often wait for programs, so two cores serve three of them. More would push each other out of the caches.
    maxWorkers: 3,
    // They run in the order of their names: when a long test comes last, the short ones keep the other workers busy.
    projects: [
      defineProject('alone', alone, resting, true),
      defineProject('long', all, [...alone, ...short]),
      defineProject('short', short, alone),
    ],
  },
});
