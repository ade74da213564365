import type { Sender } from '../../boundary/remote.ts';
import { createRemoteModule } from '../../boundary/remote-module.ts';
import { collectSuite, runSuiteCode, toLoadError } from './collect-suite.ts';
import { lintSuite } from './lint-suite.ts';
import type { ListCommand, SuiteListing } from './protocol.ts';
import { flattenTests, isGroup } from './runner/group.ts';
import { createSuiteRequire } from './suite-require.ts';
import type { EventLoop } from './suite-run-options.ts';

const suppliedModules = ['vitest', 'fast-check', 'course/kit', '#suite'];

/** Lists a suite's tests in order, without running them. Throws SuiteError if it's invalid. */
export async function listSuite(
  { list: suite, seed }: ListCommand,
  eventLoop: EventLoop,
): Promise<SuiteListing> {
  const require = await createSuiteRequire(createRemoteModule(noSandbox), suite, seed);
  const imported = suppliedModules.filter((name) => suite.externals.includes(name));
  const file = await collectSuite(() => {
    lintSuite(suite.code, new Map(imported.map((name) => [name, require(name) as object])));
    runSuiteCode(suite.code, require);
  });
  const unhandled = await eventLoop.takeUnhandledRejection();
  if (unhandled) throw toLoadError(unhandled.error);
  const groups = file.members.map((member) => ({
    group: isGroup(member) ? member.titles[0]! : member.group,
    runs: isGroup(member) ? flattenTests(member).length > 0 : member.run !== null,
    stack: member.origin?.stack ?? '',
  }));
  return { tests: flattenTests(file).map(({ id }) => id), groups };
}

/** While its tests are collected, a suite may name the graded file's exports, but not call them. */
const noSandbox = new Proxy({} as Sender, {
  get: () => {
    throw new Error('the graded file may only be used inside tests and hooks');
  },
});
