/**
 * Returns the error that `work` throws, if any, so that the caller can write a status before
 * rethrowing it.
 */
export function captureError(work: () => void): unknown {
  try {
    work();
    return undefined;
  } catch (error) {
    return error;
  }
}
