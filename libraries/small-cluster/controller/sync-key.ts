import { ApiError, type Controller, type WorkQueue } from 'course/kit';

/**
 * Syncs one key as a controller's worker loop would. Returns the ApiError that caused a retry, if
 * any.
 */
export function syncKey(
  controller: Controller,
  queue: WorkQueue,
  key: string,
): ApiError | undefined {
  try {
    const result = controller.sync(key);
    queue.forget(key);
    if (result) queue.addAfter(key, result.requeueAfterMs);
    return undefined;
  } catch (error) {
    // Any other error is a bug in the controller, so the caller must see it.
    if (!(error instanceof ApiError)) throw error;
    queue.addRateLimited(key);
    return error;
  } finally {
    queue.done(key);
  }
}
