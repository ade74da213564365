import { ApiError } from 'course/kit';

/** 422: a JSON Patch that can be read but does not fit the object. Upstream keeps the reason to itself. */
export function refuseOperation(why: string): ApiError {
  const message = `the server rejected our request due to an error in our request: ${why}`;
  return new ApiError({ code: 422, reason: 'Invalid', message });
}

/** 415: only types with known merge keys have a strategic merge patch. */
export function refuseStrategicPatch(): ApiError {
  const accepted = ['json-patch+json', 'merge-patch+json'].map((type) => `application/${type}`);
  const message = `the body of the request was in an unknown format - accepted media types include: ${accepted.join(', ')}`;
  return new ApiError({ code: 415, reason: 'UnsupportedMediaType', message });
}

/** 413: a JSON Patch with more operations than the real server takes. */
export function refuseManyOperations(most: number, count: number): ApiError {
  const message = `Request entity is too large: The allowed maximum operations in a JSON patch is ${most}, got ${count}`;
  return new ApiError({ code: 413, reason: 'RequestEntityTooLarge', message });
}
