import { parseWatchReport } from '../../boundary/parse-watch-report.ts';
import { createRemoteModule } from '../../boundary/remote-module.ts';
import { type SandboxProvider, Session } from '../../boundary/session.ts';
import { printBriefly } from '../../verdict/print-briefly.ts';
import { printValue } from '../../verdict/print-value.ts';
import { Glossary } from '../../verdict/short-form/glossary.ts';
import { layOutCall } from '../../verdict/short-form/lay-out-call.ts';
import { keepAttached } from '../tools/suite-tools.ts';
import type { GradeCommand } from './protocol.ts';
import type { RawRun } from './raw-run.ts';
import { runSuite } from './run-suite.ts';
import type { TestLog } from './smallest-input.ts';
import { createSuiteRequire } from './suite-require.ts';
import type { SuiteHost } from './suite-run-options.ts';

/**
 * Runs a suite against the learner's code, in sandboxes from `provider`. Throws if the suite itself
 * is broken.
 */
export async function runGrading(
  command: GradeCommand,
  provider: SandboxProvider,
  host: SuiteHost,
): Promise<{ run: RawRun; sandboxReusable: boolean }> {
  const { suite, entry, seed, trace, only, watching } = command;
  const glossary = new Glossary(command.texts, entry.code);
  const session = new Session(
    provider,
    { ...entry, ...(watching && { watching }) },
    trace ? printInTrace : printBriefly,
    (call, layoutOptions) => layOutCall(call, layoutOptions, glossary),
  );
  if (trace) session.log.enableTrace();
  const testLog = createTestLog(session);
  const replay = only?.replay ?? undefined;
  const require = await createSuiteRequire(
    createRemoteModule(session),
    suite,
    seed,
    testLog,
    replay,
  );
  const suiteRun = await runSuite({ ...command, ...host, session, require });
  const watched = watching && parseWatchReport(session.fetchWatchReport());
  const run = watched
    ? { ...suiteRun, tests: suiteRun.tests.map((test) => ({ ...test, watched })) }
    : suiteRun;
  return { run, sandboxReusable: command.reuseSandbox && session.releaseSandbox() };
}

/** Exposes what the current test has recorded: its calls and the suite's attachments. */
function createTestLog(session: Session): TestLog {
  return {
    snapshot: () => {
      const restorers = [session.log.snapshot(), keepAttached()];
      return () => {
        for (const restore of restorers) restore();
      };
    },
    get isSandboxLost() {
      return session.lost !== undefined;
    },
  };
}

/** Prints with a high limit, because people read a trace to see the values. */
function printInTrace(value: unknown): string {
  return printValue(value, { limit: 3000 });
}
