import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { courseRoot } from '../../course-root.ts';

/** Maps each test id to whether the test passed. */
export type Verdicts = Record<string, boolean>;

interface VitestReport {
  readonly testResults: readonly {
    readonly name: string;
    readonly assertionResults: readonly {
      readonly ancestorTitles: readonly string[];
      readonly title: string;
      readonly status: string;
    }[];
  }[];
}

/**
 * Runs the exercises' hidden suites under plain vitest against a directory of submissions. Returns
 * the results by exercise id. `seeds` has the seeds of the suites that shouldn't use the default.
 */
export async function runPlainVitest(
  submissions: string,
  ids: readonly string[],
  seeds: Readonly<Record<string, number>> = {},
): Promise<Map<string, Verdicts>> {
  const folder = mkdtempSync(join(tmpdir(), 'course-vitest-'));
  const output = join(folder, 'report.json');
  await runVitest(ids, output, {
    COURSE_SUBMISSION: submissions,
    COURSE_SEEDS: JSON.stringify(seeds),
  });
  const report = JSON.parse(readFileSync(output, 'utf8')) as VitestReport;
  rmSync(folder, { recursive: true });
  return new Map(
    report.testResults.map(({ name, assertionResults }) => {
      const verdicts = assertionResults.map(({ ancestorTitles, title, status }) => [
        [...ancestorTitles, title].join(' > '),
        status === 'passed',
      ]);
      return [name.split('/').slice(-3, -1).join('/'), Object.fromEntries(verdicts)];
    }),
  );
}

/**
 * Ignores vitest's exit code, which is nonzero when tests fail. Only a missing report is an error
 * here.
 */
function runVitest(
  ids: readonly string[],
  output: string,
  variables: NodeJS.ProcessEnv,
): Promise<void> {
  const vitest = join(courseRoot, 'node_modules/vitest/vitest.mjs');
  const suites = ids.map((id) => `answer-keys/${id}/`);
  const args = ['run', '--config', 'vitest.suites.config.ts', '--reporter=json', ...suites];
  const env = { ...process.env, ...variables, VITEST: undefined };
  return new Promise((resolve) => {
    const options = { cwd: courseRoot, env, maxBuffer: 64 * 1024 * 1024 };
    execFile(process.execPath, [vitest, ...args, `--outputFile=${output}`], options, () =>
      resolve(),
    );
  });
}
