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
import type { DetailedRequest } from '../request.ts';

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

/** The versions of AdmissionReview that the apiserver speaks. */
export const reviewVersions: readonly string[] = ['v1', 'v1beta1'];

const optionKinds = { CREATE: 'CreateOptions', UPDATE: 'UpdateOptions', DELETE: 'DeleteOptions' };

/** The request for a webhook, without its uid. Upstream: apiserver pkg/admission/plugin/webhook/request/admissionreview.go. */
export function describeReview(request: DetailedRequest): Readonly<Record<string, unknown>> {
  const { resource, requested = resource, subresource: subResource, user } = request;
  const { namespace, name, operation, object = null, oldObject = null, dryRun } = request;
  const kindOf = ({ group, version, kind }: ApiResource) =>
    request.kind ?? { group, version, kind };
  const nameOf = (type: ApiResource) => ({
    group: type.group,
    version: type.version,
    resource: type.resource,
  });
  return {
    kind: kindOf(resource),
    resource: nameOf(resource),
    requestKind: kindOf(requested),
    requestResource: nameOf(requested),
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

/** A new object as mutating webhooks see it: the real apiserver fills in these fields after them. */
export function asSent(request: DetailedRequest): DetailedRequest {
  const { operation, object, name: sentName } = request;
  if (operation !== 'CREATE' || !object?.metadata?.uid) return request;
  const { uid: _, creationTimestamp: __, generation: ___, name, ...others } = object.metadata;
  const metadata = { ...(sentName && name && { name }), ...others, creationTimestamp: null };
  return { ...request, object: { ...object, metadata } as unknown as Unstructured };
}

/**
 * The same for the same question to the same webhook. A request that is carried out again has other times, and a component's new
 * object has another uid and generated name, so these do not count.
 */
export function keyOfReview(url: string, review: object): string {
  return hex(sha256(`${url}\n${JSON.stringify(review).replace(times, '')}`));
}

const times = /"\d{4}-\d\d-\d\dT[\d:.]+Z"/g;

/** `value` without each mention of the uid and the generated name of these objects. */
export function withoutChance(value: object, objects: readonly Unstructured[]): object {
  const drawn = new Set<unknown>(
    objects.flatMap(({ metadata = {} }) => [metadata.uid, metadata.generateName && metadata.name]),
  );
  return JSON.parse(JSON.stringify(value, (_, each) => (drawn.has(each) ? undefined : each)));
}

/** What the answer of a webhook must fit. */
export interface Expected {
  readonly uid: string;
  readonly apiVersion: string;
  readonly isMutating: boolean;
}

interface Review {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly response?: ReviewResponse;
}

/** Throws NoAnswerError for an answer that is none. Upstream: admissionreview.go, VerifyAdmissionResponse. */
export function readReview(body: string, expected: Expected): ReviewResponse {
  const { response, ...type } = parseReview(body);
  const refuse = (why: string) => new NoAnswerError(`received invalid webhook response: ${why}`);
  if (!response) throw refuse('webhook response was absent');
  // Nothing else was checked in v1beta1, and its webhooks rely on that.
  if (expected.apiVersion.endsWith('beta1')) return { ...response, patchType: 'JSONPatch' };
  const mistake = findMistake(type, response, expected);
  if (mistake) throw refuse(mistake);
  return response;
}

function parseReview(body: string): Review {
  try {
    return JSON.parse(body) ?? {};
  } catch {
    throw new NoAnswerError(`received a response that is not valid JSON: ${body.slice(0, 100)}`);
  }
}

function findMistake(
  { apiVersion = '/', kind = '' }: Review,
  { uid = '', patch, patchType }: Partial<ReviewResponse>,
  expected: Expected,
): string | undefined {
  const [got, wanted] = [
    `${apiVersion}, Kind=${kind}`,
    `${expected.apiVersion}, Kind=AdmissionReview`,
  ];
  const [given, other] = patch ? ['patch', 'patchType'] : ['patchType', 'patch'];
  const rules: readonly (readonly [isBroken: unknown, text: string])[] = [
    [uid !== expected.uid, `expected response.uid="${expected.uid}", got ${JSON.stringify(uid)}`],
    [got !== wanted, `expected webhook response of ${wanted}, got ${got}`],
    [
      !expected.isMutating && (patch || patchType),
      `validating webhook may not return response.${given}`,
    ],
    [!patch !== !patchType, `webhook returned response.${given} but not response.${other}`],
  ];
  return rules.find(([isBroken]) => isBroken)?.[1];
}

/** Upstream: apiserver pkg/admission/plugin/webhook/errors/statuserror.go, ToStatusErr. */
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

/** The object with the patch of a webhook; undefined if there is nothing in the patch. Throws ApiError 500 if it does not fit. */
export function applyReview(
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
    const message = `Internal error occurred: ${(error as Error).message}`;
    throw new ApiError({ code: 500, reason: 'InternalError', message });
  }
}
