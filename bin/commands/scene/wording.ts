import type { SceneEvent } from '../../../cluster/index.ts';
import type { Exercise } from '../../../exercises/index.ts';

/** The files of a scene are graded. */
export function checking(exercises: readonly Exercise[]): SceneEvent {
  const files = exercises.length === 1 ? exercises[0]!.file : `your ${exercises.length} files`;
  return { kind: 'preparing', text: `Checking ${files}.` };
}

export const starting: SceneEvent = {
  kind: 'preparing',
  text: 'Starting your cluster. It runs until you stop it: npx course cluster down',
};

export const stopped = failure('You stopped the scene.');

/** A file has never passed, or was changed after its pass. */
export function notPassing({ id, file }: Exercise): SceneEvent {
  return failure(
    `The scene needs your ${file}, which doesn't currently pass. To see what fails: npx course grade ${id}`,
  );
}

export function notStarted(error: Error): SceneEvent {
  return failure(
    `Your cluster failed to start: ${sentenceOf(error)} For help, run: npx course cluster up`,
  );
}

export function brokeOff(error: Error): SceneEvent {
  return failure(
    `The scene couldn't continue: ${sentenceOf(error)} Check your cluster with "npx course cluster status", or stop it with "npx course cluster down" and replay the scene.`,
  );
}

/** The reason is short, so that the advice after it is never cut off. */
function sentenceOf({ message }: Error): string {
  return `${message.slice(0, 220).replace(/\.$/, '')}.`;
}

function failure(text: string): SceneEvent {
  return { kind: 'end', ok: false, text };
}
