import { ApiError, type ApiStatus } from 'course/kit';
import type { WebResponse } from './web-request.ts';

/** Creates a JSON response for an API object. */
export function jsonResponse(
  object: unknown,
  status = 200,
  headers: Readonly<Record<string, string>> = {},
): WebResponse {
  return {
    status,
    headers: { 'content-type': 'application/json', ...headers },
    body: `${JSON.stringify(object)}\n`,
  };
}

/**
 * Creates the `Warning` header, whose messages kubectl prints. Upstream: apimachinery
 * pkg/util/net/http.go.
 */
export function createWarningHeaders(warnings: readonly string[] = []): Record<string, string> {
  const values = warnings.map((text) => `299 - ${JSON.stringify(text)}`);
  return values.length > 0 ? { warning: values.join(', ') } : {};
}

/** Returns a response with warnings appended to its `Warning` header. */
export function addWarnings(response: WebResponse, warnings: readonly string[]): WebResponse {
  const { warning: added } = createWarningHeaders(warnings);
  if (!added) return response;
  const { warning: existing } = response.headers;
  const warning = existing ? `${existing}, ${added}` : added;
  return { ...response, headers: { ...response.headers, warning } };
}

/** Creates a plain-text response, such as `ok`. */
export function textResponse(body: string, status = 200): WebResponse {
  return { status, headers: { 'content-type': 'text/plain; charset=utf-8' }, body };
}

/** Creates a Status response for an error. Anything other than an ApiError becomes a 500. */
export function errorResponse(error: unknown): WebResponse {
  const { status, code } = error instanceof ApiError ? error : toInternalError(error);
  const { retryAfterSeconds } = status.details ?? {};
  const headers: Record<string, string> = retryAfterSeconds
    ? { 'retry-after': String(retryAfterSeconds) }
    : {};
  return jsonResponse(status, code, headers);
}

/** Upstream: apimachinery pkg/api/errors/errors.go, NewInternalError. */
function toInternalError(error: unknown): ApiError {
  const text = error instanceof Error ? error.message : String(error);
  const details = { causes: [{ message: text }] };
  const message = `Internal error occurred: ${text}`;
  return new ApiError({ code: 500, reason: 'InternalError', message, details });
}

/** Creates a Status object that reports success. */
export function createSuccessStatus(overrides: Partial<ApiStatus> = {}): ApiStatus {
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', ...overrides };
}
