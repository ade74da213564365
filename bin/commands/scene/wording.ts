import type { SceneEvent } from '../../../cluster/index.ts';
import type { Exercise } from '../../../exercises/index.ts';
import type { UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';

/** Creates the event shown while the scene's files are being graded. */
export function checkingEvent(exercises: readonly Exercise[]): SceneEvent {
  const text =
    exercises.length === 1
      ? t('Checking {file}.', { file: exercises[0]!.file })
      : t('Checking your {count} files.', { count: exercises.length });
  return { kind: 'preparing', text };
}

export function startingEvent(): SceneEvent {
  const text = t('Starting your cluster. It runs until you stop it: npx course cluster down');
  return { kind: 'preparing', text };
}

export function stoppedEvent(): SceneEvent {
  return failureEvent(t('You stopped the scene.'));
}

export function startFailedEvent(error: Error): SceneEvent {
  return failureEvent(
    t('Your cluster failed to start: {error}. For help, run: npx course cluster up', {
      error: summarizeError(error),
    }),
  );
}

export function usageErrorEvent({ message, fix }: UsageError): SceneEvent {
  return failureEvent(`${message} ${fix}`);
}

export function errorEvent(error: Error): SceneEvent {
  return failureEvent(
    t(
      'The scene couldn\'t continue: {error}. Check your cluster with "npx course cluster status", or stop it with "npx course cluster down" and replay the scene.',
      { error: summarizeError(error) },
    ),
  );
}

/** Truncates the error message, so that the advice after it is never cut off. */
function summarizeError({ message }: Error): string {
  return message.slice(0, 220).replace(/\p{Sentence_Terminal}$/u, '');
}

function failureEvent(text: string): SceneEvent {
  return { kind: 'end', ok: false, text };
}
