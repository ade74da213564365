import { ApiError } from './api-error.ts';

/** Returns the result of an apiserver request, or undefined if the object doesn't exist (404). */
export function unlessGone<T>(ask: () => T): T | undefined {
  try {
    return ask();
  } catch (error) {
    if (error instanceof ApiError && error.code === 404) return undefined;
    throw error;
  }
}
