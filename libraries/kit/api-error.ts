import { type FieldError, fieldErrorBody, fieldErrorText } from './field-error.ts';
import type { ApiStatus } from './kubernetes.ts';

/** A resource in an API group, such as `apiResources.pods`. The core group is ''. */
export interface GroupResource {
  readonly group: string;
  readonly resource: string;
}

/** A kind in an API group, such as `apiResources.pods`. The core group is ''. */
export interface GroupKind {
  readonly group: string;
  readonly kind: string;
}

/**
 * An error response from the apiserver. `status` is the response body (a `Status` object), which kubectl prints as
 * `Error from server (<reason>): <message>`.
 *
 * | Code | Reason | Meaning |
 * |---|---|---|
 * | 400 | BadRequest | The request is malformed, and retrying won't help. |
 * | 401 | Unauthorized | The credentials are invalid. |
 * | 403 | Forbidden | The user is known but lacks permission. |
 * | 404 | NotFound | The object doesn't exist. |
 * | 405 | MethodNotAllowed | The resource doesn't support this verb. |
 * | 409 | AlreadyExists | On create: the name is taken. |
 * | 409 | Conflict | On update or delete: the object changed since you read it. Read it again. |
 * | 410 | Expired | The revision has been compacted. List again. |
 * | 422 | Invalid | Validation failed. `status.details.causes` lists every invalid field. |
 * | 429 | TooManyRequests | Retry after `status.details.retryAfterSeconds`. |
 * | 500 | InternalError | The server failed. |
 * | 504 | Timeout | The request may or may not have taken effect. |
 *
 * Upstream: apimachinery pkg/api/errors/errors.go.
 */
export class ApiError extends Error {
  override readonly name = 'ApiError';
  readonly status: ApiStatus;

  constructor(status: ApiStatus) {
    super(status.message ?? status.reason ?? 'unknown error');
    this.status = { apiVersion: 'v1', kind: 'Status', metadata: {}, status: 'Failure', ...status };
  }

  /** The HTTP status code. */
  get code(): number {
    return this.status.code ?? 500;
  }

  /** The machine-readable reason, or '' if the server sent none. Use it to tell 409s apart. */
  get reason(): string {
    return this.status.reason ?? '';
  }
}

/** Returns a 404 error: `deployments.apps "web" not found`. */
export function notFound(resource: GroupResource, name: string): ApiError {
  return createError(
    404,
    'NotFound',
    resource,
    name,
    `${formatObjectName(resource, name)} not found`,
  );
}

/** Returns the 409 error for a create: `pods "web" already exists`. */
export function alreadyExists(resource: GroupResource, name: string): ApiError {
  return createError(
    409,
    'AlreadyExists',
    resource,
    name,
    `${formatObjectName(resource, name)} already exists`,
  );
}

/** The message of a conflict caused by a stale resourceVersion. */
export const objectModified =
  'the object has been modified; please apply your changes to the latest version and try again';

/** Returns the 409 error for a stale write: `Operation cannot be fulfilled on pods "web": <why>`. */
export function conflict(resource: GroupResource, name: string, why = objectModified): ApiError {
  const message = `Operation cannot be fulfilled on ${formatObjectName(resource, name)}: ${why}`;
  return createError(409, 'Conflict', resource, name, message);
}

/** Returns a 410 error for a compacted revision: `too old resource version: 3 (7)`. */
export function expired(message: string): ApiError {
  return new ApiError({ code: 410, reason: 'Expired', message });
}

/**
 * Returns a 422 error that lists all of `errors`: `Deployment.apps "web" is invalid: spec.replicas: Invalid value: -1: must
 * be ...`.
 */
export function invalid(kind: GroupKind, name: string, errors: readonly FieldError[]): ApiError {
  const texts = [...new Set(errors.map(fieldErrorText))];
  const all = texts.length > 1 ? `[${texts.join(', ')}]` : texts.join('');
  const message = `${groupQualified(kind.kind, kind.group)} ${quote(name)} is invalid${all && ': '}${all}`;
  const causes = errors.map((error) => ({
    reason: error.type,
    message: fieldErrorBody(error),
    field: error.field,
  }));
  const details = { ...groupDetail(kind.group), kind: kind.kind, name, causes };
  return new ApiError({ code: 422, reason: 'Invalid', message, details });
}

/** Returns a 403 error: `pods "web" is forbidden: <why>`. Omits an empty name, or an empty resource (for a path). */
export function forbidden(resource: GroupResource, name: string, why: string): ApiError {
  const subject =
    name === ''
      ? groupQualified(resource.resource, resource.group)
      : formatObjectName(resource, name);
  const message =
    resource.resource === '' ? `forbidden: ${why}` : `${subject} is forbidden: ${why}`;
  return createError(403, 'Forbidden', resource, name, message);
}

/** Returns a 401 error. The apiserver says only `Unauthorized`, to avoid revealing why authentication failed. */
export function unauthorized(message = 'Unauthorized'): ApiError {
  return new ApiError({ code: 401, reason: 'Unauthorized', message });
}

/** Returns a 400 error. */
export function badRequest(message: string): ApiError {
  return new ApiError({ code: 400, reason: 'BadRequest', message });
}

/** Returns a 405 error: `deletecollection is not supported on resources of kind "bindings"`. */
export function methodNotSupported(resource: GroupResource, action: string): ApiError {
  const kind = groupQualified(resource.resource, resource.group);
  const message = `${action} is not supported on resources of kind ${quote(kind)}`;
  return createError(405, 'MethodNotAllowed', resource, '', message);
}

function createError(
  code: number,
  reason: string,
  { group, resource }: GroupResource,
  name: string,
  message: string,
): ApiError {
  const details = {
    ...(name && { name }),
    ...groupDetail(group),
    ...(resource && { kind: resource }),
  };
  return new ApiError({ code, reason, message, details });
}

function formatObjectName({ group, resource }: GroupResource, name: string): string {
  return `${groupQualified(resource, group)} ${quote(name)}`;
}

function groupQualified(name: string, group: string): string {
  return group === '' ? name : `${name}.${group}`;
}

function groupDetail(group: string): { group?: string } {
  return group === '' ? {} : { group };
}

function quote(text: string): string {
  return JSON.stringify(text);
}
