import {
  type AdmissionRequest,
  ApiError,
  type ApiStatus,
  fromBase64,
  hex,
  type JsonPatchOperation,
  NoAnswerError,
  sha256,
  type Unstructured,
  utf8,
} from 'course/kit';
import { applyOperations } from '#apimachinery';

/** What a webhook answers. */
export interface ReviewResponse {
  readonly uid: string;
  readonly allowed: boolean;
  readonly status?: ApiStatus;
  /** A JSON patch in base64. */
  readonly patch?: string;
  readonly patchType?: string;
  readonly warnings?: readonly string[];
}

/** The request for a webhook, without its uid: the same request gives the same text. */
export function describeReview(request: AdmissionRequest): Readonly<Record<string, unknown>> {
  const { resource, user, namespace, name, operation, object, oldObject, dryRun } = request;
  const { subresource: subResource } = request;
  const { group, version, kind } = resource;
  const requestKind = { group, version, kind };
  const requestResource = { group, version, resource: resource.resource };
  const isNamed = !object?.metadata?.generateName || oldObject;
  const verb = { CREATE: 'Create', UPDATE: 'Update', DELETE: 'Delete', CONNECT: '' }[operation];
  return {
    kind: requestKind,
    resource: requestResource,
    requestKind,
    requestResource,
    ...(subResource && { subResource, requestSubResource: subResource }),
    ...(isNamed && name && { name }),
    ...(namespace && { namespace }),
    operation,
    userInfo: { username: user.name, uid: user.uid, groups: user.groups, extra: user.extra },
    object: object ? (oldObject ? object : withoutChance(object)) : null,
    oldObject: oldObject ?? null,
    dryRun,
    options: verb ? { kind: `${verb}Options`, apiVersion: 'meta.k8s.io/v1' } : null,
  };
}

/** A new object gets its uid, its time and a generated name anew when the request is carried out again. */
export function withoutChance(object: Unstructured): Unstructured {
  const { uid: _, creationTimestamp: __, managedFields: ___, ...metadata } = object.metadata ?? {};
  const { name, ...generated } = metadata;
  return {
    ...object,
    metadata: metadata.generateName ? generated : { ...generated, ...(name && { name }) },
  };
}

/** The same for the same question to the same webhook. */
export function keyOfReview(url: string, review: object): string {
  return hex(sha256(`${url}\n${JSON.stringify(review)}`));
}

/** Throws NoAnswerError for an answer that is none. Settled by apiserver pkg/admission/plugin/webhook/request/admissionreview.go. */
export function readReview(body: string, uid: string): ReviewResponse {
  let review: { readonly kind?: string; readonly response?: ReviewResponse };
  try {
    review = JSON.parse(body);
  } catch {
    throw new NoAnswerError(`received an answer that is not JSON: ${body.slice(0, 100)}`);
  }
  const { response } = review ?? {};
  if (!response) throw new NoAnswerError('webhook response was absent');
  if (response.uid !== uid)
    throw new NoAnswerError(
      `received invalid webhook response: expected response.uid=${JSON.stringify(uid)}, got ${JSON.stringify(response.uid ?? '')}`,
    );
  return response;
}

/** Settled by apiserver pkg/admission/plugin/webhook/errors/statuserror.go, ToStatusErr. */
export function refuseForWebhook(name: string, status: ApiStatus = {}): ApiError {
  const why = status.message || status.reason;
  const start = `admission webhook ${JSON.stringify(name)} denied the request`;
  const message = why ? `${start}: ${why}` : `${start} without explanation`;
  return new ApiError({
    ...status,
    status: 'Failure',
    code: Math.max(status.code ?? 0, 400),
    message,
  });
}

/** Throws ApiError 500 for a patch that does not fit. */
export function applyReview(
  object: Unstructured,
  { patch, patchType }: ReviewResponse,
): Unstructured {
  if (!patch) return object;
  try {
    if (patchType !== 'JSONPatch')
      throw new Error(`unsupported patch type ${JSON.stringify(patchType ?? '')}`);
    const operations = JSON.parse(utf8(fromBase64(patch))) as JsonPatchOperation[];
    return applyOperations(object, operations) as Unstructured;
  } catch (error) {
    const message = `Internal error occurred: ${(error as Error).message}`;
    throw new ApiError({ code: 500, reason: 'InternalError', message });
  }
}
