import type { Stage } from '../../cluster/browser.ts';
import { captureOutput, createModuleLoader } from '../../grader/browser.ts';
import { compile, makeDirectKeeper } from './direct-box.ts';
import { charge, LearnerTime } from './learner-time.ts';
import type { CoreOrder, Result } from './protocol.ts';

let stage: Stage;
let time: LearnerTime;

/** Starts a cluster's core, or makes an exchange with it. Throws what the core throws. */
export function driveCore({ command, text, load }: CoreOrder): Result {
  if (load) time = new LearnerTime({ test: load.timeLimitMs, total: Number.POSITIVE_INFINITY });
  time.startTest();
  try {
    const answer = charge(time, () => {
      if (load) stage = loadStage(load);
      let [all, left] = stage[command](text);
      for (let piece: string; left > 0; all += piece) [piece, left] = stage.goOn();
      return all;
    });
    return { type: 'answer', text: time.loss ? null : answer };
  } catch (error) {
    if (time.loss) return { type: 'answer', text: null };
    throw error;
  }
}

function loadStage({ entry, imports }: NonNullable<CoreOrder['load']>): Stage {
  // Nobody reads what a part prints.
  captureOutput(
    () => '',
    () => {},
  );
  const files = makeDirectKeeper(imports, time);
  const modules = createModuleLoader(
    (question) => question.ask === 'module' && files.module(question.from, question.specifier),
    compile,
  );
  return modules.load(entry) as unknown as Stage;
}
