import { ApiError, EtcdError } from 'course/kit';

/**
 * Calls an in-process server as if it were remote. Its errors are recreated without the server's
 * stack frames, so the stack trace of an unhandled one starts at the caller.
 */
export function callAsRemote<T>(call: () => T): T {
  try {
    return call();
  } catch (error) {
    if (error instanceof EtcdError) throw new EtcdError(error.code);
    if (error instanceof ApiError) throw new ApiError(error.status);
    throw error;
  }
}
