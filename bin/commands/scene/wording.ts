import type { SceneEvent } from '../../../cluster/index.ts';
import type { Exercise } from '../../../exercises/catalog.ts';

/** The files of a scene are graded. */
export function checking(exercises: readonly Exercise[]): SceneEvent {
  const files = exercises.length === 1 ? exercises[0]!.file : `your ${exercises.length} files`;
  return { kind: 'preparing', text: `The course checks ${files}.` };
}

export const starting: SceneEvent = {
  kind: 'preparing',
  text: 'Your cluster starts. It runs until you stop it: npx course cluster down',
};

export const stopped = failure('You have stopped the scene.');

/** A file has never passed, or was changed after its pass. */
export function notPassing({ id, file }: Exercise): SceneEvent {
  return failure(
    `The scene needs your file ${file}, but this file does not pass as it is now. See what fails: npx course grade ${id}`,
  );
}

export function notStarted(error: Error): SceneEvent {
  return failure(
    `Your cluster did not start: ${sentenceOf(error)} For advice, run: npx course cluster up`,
  );
}

export function brokeOff(error: Error): SceneEvent {
  return failure(
    `The scene could not go on: ${sentenceOf(error)} Look at your cluster with "npx course cluster status". Or stop it with "npx course cluster down", and play the scene again.`,
  );
}

/** The reason is short, so that the advice after it is never cut off. */
function sentenceOf({ message }: Error): string {
  return `${message.slice(0, 220).replace(/\.$/, '')}.`;
}

function failure(text: string): SceneEvent {
  return { kind: 'end', ok: false, text };
}
