import {
  ApiError,
  type ApiResource,
  type ApiStatus,
  fromBase64,
  hex,
  type JsonPatchOperation,
  NoAnswerError,
  sha256,
  type Unstructured,
  utf8,
} from 'course/kit';
import { applyJsonPatch } from '#apimachinery';
import { internalError } from '../../../objects/server-errors.ts';
import type { DetailedRequest } from '../request.ts';

/** The `response` field of the AdmissionReview that a webhook returns. */
export interface ReviewResponse {
  readonly uid: string;
  readonly allowed: boolean;
  readonly status?: ApiStatus;
  /** A base64-encoded JSON patch. */
  readonly patch?: string;
  readonly patchType?: string;
  readonly warnings?: readonly string[];
}

/** The AdmissionReview versions that the apiserver supports. */
export const reviewVersions: readonly string[] = ['v1', 'v1beta1'];

const optionKinds = { CREATE: 'CreateOptions', UPDATE: 'UpdateOptions', DELETE: 'DeleteOptions' };

/**
 * Builds the `request` field of an AdmissionReview, without its uid.
 * Upstream: apiserver pkg/admission/plugin/webhook/request/admissionreview.go.
 */
export function buildReviewRequest(request: DetailedRequest): Readonly<Record<string, unknown>> {
  const { resource, requested = resource, subresource: subResource, user } = request;
  const { namespace, name, operation, object = null, oldObject = null, dryRun } = request;
  const kindOf = ({ group, version, kind }: ApiResource) =>
    request.kind ?? { group, version, kind };
  const resourceOf = (type: ApiResource) => ({
    group: type.group,
    version: type.version,
    resource: type.resource,
  });
  return {
    kind: kindOf(resource),
    resource: resourceOf(resource),
    requestKind: kindOf(requested),
    requestResource: resourceOf(requested),
    ...(subResource && { subResource, requestSubResource: subResource }),
    ...(name && { name }),
    ...(namespace && { namespace }),
    operation,
    userInfo: { username: user.name, uid: user.uid, groups: user.groups, extra: user.extra },
    object,
    oldObject,
    dryRun,
    options:
      operation === 'CONNECT'
        ? null
        : { ...request.options, kind: optionKinds[operation], apiVersion: 'meta.k8s.io/v1' },
  };
}

/**
 * Strips the generated metadata from a new object. Mutating webhooks don't see it, because the real
 * apiserver only sets it after they've run.
 */
export function withoutGeneratedMetadata(request: DetailedRequest): DetailedRequest {
  const { operation, object, name: sentName } = request;
  if (operation !== 'CREATE' || !object?.metadata?.uid) return request;
  const { uid: _, creationTimestamp: __, generation: ___, name, ...rest } = object.metadata;
  const metadata = { ...(sentName && name && { name }), ...rest };
  return { ...request, object: { ...object, metadata } };
}

/**
 * Returns a key that's identical for identical reviews sent to the same webhook. A request that
 * needs a webhook is aborted and replayed once the response has arrived, and the key finds that
 * response. Timestamps are ignored, because they change on a replay. Callers also apply
 * `omitGeneratedIds`, because a component's new object gets a different uid and generated name on
 * each retry.
 */
export function getReviewKey(url: string, review: object): string {
  return hex(sha256(`${url}\n${JSON.stringify(review).replace(timestampPattern, '')}`));
}

const timestampPattern = /"\d{4}-\d\d-\d\dT[\d:.]+Z"/g;

/** Returns a copy of `value` without any occurrence of these objects' uids and generated names. */
export function omitGeneratedIds(value: object, objects: readonly Unstructured[]): object {
  const generatedIds = new Set<unknown>(
    objects.flatMap(({ metadata = {} }) => [metadata.uid, metadata.generateName && metadata.name]),
  );
  return JSON.parse(
    JSON.stringify(value, (_, each) => (generatedIds.has(each) ? undefined : each)),
  );
}

/** The values that a webhook's response is verified against. */
export interface ExpectedResponse {
  readonly uid: string;
  readonly apiVersion: string;
  readonly isMutating: boolean;
}

interface Review {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly response?: ReviewResponse;
}

/**
 * Parses and verifies a webhook's response. Throws NoAnswerError if it's invalid.
 * Upstream: admissionreview.go, VerifyAdmissionResponse.
 */
export function parseReviewResponse(body: string, expected: ExpectedResponse): ReviewResponse {
  const { response, ...type } = parseReview(body);
  const invalidResponse = (reason: string) =>
    new NoAnswerError(`received invalid webhook response: ${reason}`);
  if (!response) throw invalidResponse('webhook response was absent');
  // v1beta1 had no further checks, and its webhooks rely on that.
  if (expected.apiVersion.endsWith('beta1')) return { ...response, patchType: 'JSONPatch' };
  const problem = findResponseProblem(type, response, expected);
  if (problem) throw invalidResponse(problem);
  return response;
}

function parseReview(body: string): Review {
  try {
    return JSON.parse(body) ?? {};
  } catch {
    throw new NoAnswerError(`received a response that is not valid JSON: ${body.slice(0, 100)}`);
  }
}

function findResponseProblem(
  { apiVersion = '/', kind = '' }: Review,
  { uid = '', patch, patchType }: Partial<ReviewResponse>,
  expected: ExpectedResponse,
): string | undefined {
  const actualType = `${apiVersion}, Kind=${kind}`;
  const expectedType = `${expected.apiVersion}, Kind=AdmissionReview`;
  const [presentField, missingField] = patch ? ['patch', 'patchType'] : ['patchType', 'patch'];
  const rules: readonly (readonly [isBroken: unknown, text: string])[] = [
    [uid !== expected.uid, `expected response.uid="${expected.uid}", got ${JSON.stringify(uid)}`],
    [
      actualType !== expectedType,
      `expected webhook response of ${expectedType}, got ${actualType}`,
    ],
    [
      !expected.isMutating && (patch || patchType),
      `validating webhook may not return response.${presentField}`,
    ],
    [
      !patch !== !patchType,
      `webhook returned response.${presentField} but not response.${missingField}`,
    ],
  ];
  return rules.find(([isBroken]) => isBroken)?.[1];
}

/**
 * Returns the error for a request that a webhook denied.
 * Upstream: apiserver pkg/admission/plugin/webhook/errors/statuserror.go, ToStatusErr.
 */
export function webhookDeniedError(name: string, status: ApiStatus = {}): ApiError {
  const reason = status.message || status.reason;
  const prefix = `admission webhook ${JSON.stringify(name)} denied the request`;
  const message = reason ? `${prefix}: ${reason}` : `${prefix} without explanation`;
  return new ApiError({
    ...status,
    status: 'Failure',
    code: Math.max(status.code ?? 0, 400),
    message,
  });
}

/**
 * Returns the object with a webhook's patch applied, or undefined if the patch is empty. Throws
 * ApiError 500 if it can't be applied.
 */
export function applyWebhookPatch(
  name: string,
  object: Unstructured | undefined,
  { patch, patchType }: ReviewResponse,
): Unstructured | undefined {
  if (!patch) return undefined;
  if (patchType !== 'JSONPatch')
    throw new NoAnswerError(`unsupported patch type ${JSON.stringify(patchType)}`);
  try {
    const operations = JSON.parse(utf8(fromBase64(patch))) as JsonPatchOperation[] | null;
    if (operations === null || operations.length === 0) return undefined;
    if (object) return applyJsonPatch(object, operations) as Unstructured;
    throw new Error(
      `admission webhook "${name}" attempted to modify the object, which is not supported for this operation`,
    );
  } catch (error) {
    throw internalError((error as Error).message);
  }
}
