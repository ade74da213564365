import { ApiError } from 'course/kit';

/** Creates a 500 error with exactly this message. */
export function serverError(message: string): ApiError {
  return new ApiError({ code: 500, reason: 'InternalError', message });
}

/** Creates a 500 error with the real apiserver's wording. */
export function internalError(reason: string): ApiError {
  return serverError(`Internal error occurred: ${reason}`);
}
