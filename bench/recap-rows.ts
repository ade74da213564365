import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import type { Exercise } from '../exercises/catalog.ts';
import { findWorkspace, openProgress } from '../learner/index.ts';
import { recordGrading } from '../learner/progress/exercise-progress.ts';
import { quoteShellArg } from '../platform/shell-quote.ts';
import { measureInterleaved, median, runSync } from './measure.ts';
import type { Row } from './row.ts';
import { frameEnd, runUntilShown } from './terminal-rows.ts';

/** Compares a launch that opens with the day's question to one without any progress. */
export async function benchRecap(
  program: string,
  folder: string,
  catalog: readonly Exercise[],
): Promise<Row[]> {
  const passedAt = Date.now() - 3 * 24 * 60 * 60 * 1000;
  // A question is only asked once a day, so each launch needs a new workspace.
  const timeLaunch = async (passed: readonly Exercise[], expectedOutput: string) => {
    const parent = mkdtempSync(join(folder, 'learner-'));
    runSync(process.execPath, [program, 'init', join(parent, 'my-cluster')]);
    openProgress(findWorkspace({ from: parent })).update((progress) =>
      passed.reduce(
        (before, { id }) =>
          recordGrading(
            before,
            { exercise: id, status: 'passed', points: 1, maxPoints: 1 },
            passedAt,
          ),
        progress,
      ),
    );
    const startedAt = performance.now();
    await runUntilShown(parent, `${quoteShellArg(program)} launch`, expectedOutput);
    return performance.now() - startedAt;
  };
  const { ours, theirs } = await measureInterleaved(7, {
    ours: () => timeLaunch(catalog, 'Welcome back'),
    theirs: () => timeLaunch([], frameEnd),
  });
  const name = `launch to a question, ${catalog.length} exercises passed`;
  return [
    { name, ours: median(ours), peer: 'with none passed', theirs: median(theirs), unit: 'ms' },
  ];
}
