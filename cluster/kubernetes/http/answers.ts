import { ApiError, type ApiStatus } from 'course/kit';
import type { WebAnswer } from './web-request.ts';

/** Answers with an object of the API. */
export function answerObject(
  object: unknown,
  status = 200,
  headers: Readonly<Record<string, string>> = {},
): WebAnswer {
  return {
    status,
    headers: { 'content-type': 'application/json', ...headers },
    body: `${JSON.stringify(object)}\n`,
  };
}

/** Headers that tell the sender what they should know: kubectl prints them. Upstream: apimachinery pkg/util/net/http.go. */
export function writeWarnings(warnings: readonly string[] = []): Record<string, string> {
  const values = warnings.map((text) => `299 - ${JSON.stringify(text)}`);
  return values.length > 0 ? { warning: values.join(', ') } : {};
}

/** The same answer, with more that its sender should know. */
export function addWarnings(answer: WebAnswer, warnings: readonly string[]): WebAnswer {
  const { warning: more } = writeWarnings(warnings);
  if (!more) return answer;
  const { warning: before } = answer.headers;
  const warning = before ? `${before}, ${more}` : more;
  return { ...answer, headers: { ...answer.headers, warning } };
}

/** Answers with a word for people and scripts: `ok`. */
export function answerText(body: string, status = 200): WebAnswer {
  return { status, headers: { 'content-type': 'text/plain; charset=utf-8' }, body };
}

/** Answers with a refusal, or with a fault of the server's own. */
export function answerError(error: unknown): WebAnswer {
  const { status, code } = error instanceof ApiError ? error : wrapFault(error);
  const { retryAfterSeconds } = status.details ?? {};
  const headers: Record<string, string> = retryAfterSeconds
    ? { 'retry-after': String(retryAfterSeconds) }
    : {};
  return answerObject(status, code, headers);
}

/** Upstream: apimachinery pkg/api/errors/errors.go, NewInternalError. */
function wrapFault(error: unknown): ApiError {
  const text = error instanceof Error ? error.message : String(error);
  const details = { causes: [{ message: text }] };
  const message = `Internal error occurred: ${text}`;
  return new ApiError({ code: 500, reason: 'InternalError', message, details });
}

/** The Status that tells of a success. */
export function makeSuccess(more: Partial<ApiStatus> = {}): ApiStatus {
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', ...more };
}
