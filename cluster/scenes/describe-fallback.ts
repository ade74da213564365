import type { Step } from '../../grader/index.ts';
import { joinItems, joinSentences, joinWithAnd, t } from '../../text/messages.ts';
// Describes the code that the reference solution fills in for while a scene plays.
import type { InstrumentedFile, Task } from './reference-fallback.ts';
import { describeFailingStep, type SceneEnd } from './scene-event.ts';

/** Explains why the reference solution replaces the whole file. */
export function describeTakeover(missing: Task, actsShown: number): string {
  const task = formatTask(missing);
  return actsShown > 0
    ? t("You haven't written {task} yet, so the rest of this scene uses the reference solution.", {
        task,
      })
    : t("You haven't written {task} yet, so this scene uses the reference solution.", { task });
}

/** Names the exercises that run the reference solution in a scene with several files. */
export function describeReferences(ids: readonly string[]): string {
  return t('The reference solution stands in for {exercises}.', { exercises: joinItems(ids) });
}

/** Builds the end event for a file that got through the scene, but still lacks `next`. */
export function createUnfinishedEnd(next: Task, failingStep?: Step): SceneEnd {
  const text = joinSentences([
    t("The reference solution filled in for the code you haven't written yet."),
    failingStep && failingStep.number !== next
      ? describeFailingStep(failingStep)
      : t('Write {task}, then watch again.', { task: formatTask(next) }),
  ]);
  return { kind: 'end', ok: false, outcome: 'right', text };
}

/**
 * Formats functions as `steps 2, 3 and 7` or `steps 2 to 7`. A function without a step is listed by
 * name.
 */
export function formatSteps(
  functions: readonly string[],
  { standIns }: Pick<InstrumentedFile, 'standIns'>,
): string {
  const steps = [...new Set(functions.flatMap((each) => standIns.get(each) ?? []))].sort(
    (a, b) => a - b,
  );
  const names = functions.filter((each) => !standIns.get(each)?.length).map(formatTask);
  if (steps.length < 2) return joinWithAnd([...steps.map(formatTask), ...names]);
  const first = steps[0]!;
  const last = steps.at(-1)!;
  if (steps.length > 2 && last - first === steps.length - 1)
    return joinWithAnd([t('task::steps {first} to {last}', { first, last }), ...names]);
  const join = names.length > 0 ? joinItems : joinWithAnd;
  return joinWithAnd([t('task::steps {numbers}', { numbers: join(steps.map(String)) }), ...names]);
}

/** A name is a message too, so that a language can set it off from the surrounding words. */
function formatTask(task: Task): string {
  return typeof task === 'number'
    ? t('task::step {number}', { number: task })
    : t('task::{name}', { name: task });
}
