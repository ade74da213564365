import type { SceneEvent } from '../../../cluster/index.ts';
import type { Exercise } from '../../../exercises/index.ts';

/** Creates the event shown while the scene's files are being graded. */
export function checkingEvent(exercises: readonly Exercise[]): SceneEvent {
  const files = exercises.length === 1 ? exercises[0]!.file : `your ${exercises.length} files`;
  return { kind: 'preparing', text: `Checking ${files}.` };
}

export const startingEvent: SceneEvent = {
  kind: 'preparing',
  text: 'Starting your cluster. It runs until you stop it: npx course cluster down',
};

export const stoppedEvent = failureEvent('You stopped the scene.');

/** Creates the event for a file that has never passed, or no longer passes. */
export function notPassingEvent({ id, file }: Exercise): SceneEvent {
  return failureEvent(
    `The scene needs your ${file}, which doesn't currently pass. To see what fails: npx course grade ${id}`,
  );
}

export function startFailedEvent(error: Error): SceneEvent {
  return failureEvent(
    `Your cluster failed to start: ${summarizeError(error)} For help, run: npx course cluster up`,
  );
}

export function errorEvent(error: Error): SceneEvent {
  return failureEvent(
    `The scene couldn't continue: ${summarizeError(error)} Check your cluster with "npx course cluster status", or stop it with "npx course cluster down" and replay the scene.`,
  );
}

/** Truncates the error message, so that the advice after it is never cut off. */
function summarizeError({ message }: Error): string {
  return `${message.slice(0, 220).replace(/\.$/, '')}.`;
}

function failureEvent(text: string): SceneEvent {
  return { kind: 'end', ok: false, text };
}
