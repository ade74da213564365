import { UsageError } from '../../../platform/index.ts';
import type { LogPort } from '../ports.ts';
import type { Action } from './action.ts';

const replaced = 'The course was updated. Press q and launch it again. Your work is safe.';

/** What a learner is told of an error; the log gets all of it. */
export function troubleText(error: Error, log: LogPort): string {
  log.write(error.stack ?? error.message);
  return isReplaced(error) ? replaced : error.message;
}

/** Parts of the course are loaded when they are needed; after an update they go by other names. */
function isReplaced(error: Error & { code?: unknown; url?: unknown }): boolean {
  return error.code === 'ERR_MODULE_NOT_FOUND' || /Cannot find module .*dist/.test(error.message);
}

/**
 * Does what the disk may refuse: that is told on the last line, and the screens go on. Any other error is ours. The line is
 * short, so folders are left out, and the remedy is left to a command.
 */
export function tellRefusal(act: () => void, dispatch: (action: Action) => void): void {
  try {
    act();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const what = error.message.replace(/^\/[^:]*\//, '');
    dispatch({ type: 'said', message: `${what} Run npx course doctor.` });
  }
}
