import type { Stage } from '../../cluster/browser.ts';
import { captureOutput, createModuleLoader } from '../../grader/browser.ts';
import { compileScript, restoreFileNames } from './compile-script.ts';
import { createDirectSandboxProvider } from './direct-sandbox.ts';
import { charge, LearnerTime } from './learner-time.ts';
import type { CoreCommand, WorkerResult } from './protocol.ts';

let core: Stage;
let time: LearnerTime;

/** Starts a cluster's core, or runs one exchange with it. Errors from the core propagate. */
export function driveCore({ command, text, load }: CoreCommand): WorkerResult {
  if (load) time = new LearnerTime(load.timeLimitMs);
  time.startTest();
  try {
    const output = charge(time, () => {
      if (load) core = loadCore(load);
      let [result, remaining] = core[command](text);
      for (let chunk: string; remaining > 0; result += chunk) [chunk, remaining] = core.goOn();
      return result;
    });
    return { type: 'answer', text: time.loss ? null : restoreFileNames(output) };
  } catch (error) {
    if (time.loss) return { type: 'answer', text: null };
    throw error;
  }
}

function loadCore({ entry, imports }: NonNullable<CoreCommand['load']>): Stage {
  // Discard anything that the parts print.
  captureOutput(
    () => '',
    () => {},
  );
  const provider = createDirectSandboxProvider(imports, time);
  const modules = createModuleLoader(
    (query) => query.queryType === 'module' && provider.module(query.from, query.specifier),
    compileScript,
  );
  return modules.load(entry) as unknown as Stage;
}
