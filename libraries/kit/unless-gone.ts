import { ApiError } from './api-error.ts';

/** Returns a request's result, or undefined if the object doesn't exist. */
export function unlessGone<T>(call: () => T): T | undefined {
  try {
    return call();
  } catch (error) {
    if (error instanceof ApiError && error.code === 404) return undefined;
    throw error;
  }
}
