import { ApiError } from 'course/kit';

/**
 * Makes a request and ignores an ApiError, such as a conflict with another client. For callers that
 * will retry later.
 */
export function ignoreApiError(request: () => unknown): void {
  try {
    request();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
  }
}
