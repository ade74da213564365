import { type ApiError, isObject, NoAnswerError, type Unstructured } from 'course/kit';
import { serverError } from '../../../objects/server-errors.ts';
import { omitGeneratedIds } from '../../admission/webhooks/admission-review.ts';
import { callWebhook, type WebhookCallContext } from '../../admission/webhooks/call-webhook.ts';
import type { Crd } from '../crd.ts';

/** Returns true if a CRD converts between versions with a webhook. */
export function hasConversionWebhook({ spec }: Crd): boolean {
  return spec.conversion?.strategy === 'Webhook';
}

/**
 * Converts objects to `apiVersion` with a single call to their CRD's webhook. Throws ApiError 500
 * if the conversion fails, or 504 if the call is still pending.
 * Upstream: apiextensions-apiserver pkg/apiserver/conversion/webhook_converter.go.
 */
export function convertObjects(
  objects: readonly Unstructured[],
  apiVersion: string,
  { metadata, spec }: Crd,
  context: WebhookCallContext,
): Unstructured[] {
  const unconverted = objects.filter((each) => each.apiVersion !== apiVersion);
  const { clientConfig } = spec.conversion?.webhook ?? {};
  if (unconverted.length === 0 || !clientConfig) return [...objects];
  const typeMeta = { kind: 'ConversionReview', apiVersion: 'apiextensions.k8s.io/v1' };
  const webhookRequest = {
    name: metadata?.name ?? '',
    clientConfig,
    timeoutSeconds: 30,
    keyData: { apiVersion, objects: unconverted.map((each) => omitGeneratedIds(each, [each])) },
    body: (uid: string) => ({
      ...typeMeta,
      request: { uid, desiredAPIVersion: apiVersion, objects: unconverted },
    }),
  };
  const conversionError = (reason: string) => {
    const type = `${unconverted[0]!.apiVersion}, Kind=${spec.names.kind}`;
    return serverError(`conversion webhook for ${type} failed: ${reason}`);
  };
  const converted = parseConversionResponse(
    () => callWebhook(webhookRequest, context),
    conversionError,
  );
  if (converted.length !== unconverted.length)
    throw conversionError(`returned ${converted.length} objects, expected ${unconverted.length}`);
  const convertedByOriginal = new Map(
    unconverted.map((each, index) => {
      const result = converted[index];
      if (!isObject(result) || result.apiVersion !== apiVersion || result.kind !== each.kind)
        throw conversionError(
          `returned invalid converted object at index ${index}: wrong apiVersion or kind`,
        );
      return [each, restoreMetadata(result, each)];
    }),
  );
  return objects.map((each) => convertedByOriginal.get(each) ?? each);
}

function parseConversionResponse(
  call: () => { readonly uid: string; readonly body: string },
  conversionError: (reason: string) => ApiError,
): readonly unknown[] {
  let response: { uid?: unknown; result?: unknown; convertedObjects?: unknown };
  let expectedUid: string;
  try {
    const { uid, body } = call();
    expectedUid = uid;
    response = JSON.parse(body).response ?? {};
  } catch (error) {
    if (error instanceof NoAnswerError || error instanceof SyntaxError)
      throw conversionError(error.message);
    throw error;
  }
  const { uid, result, convertedObjects } = response;
  if (uid !== expectedUid)
    throw conversionError(`expected response.uid=${JSON.stringify(expectedUid)}`);
  const { status, message } = isObject(result) ? result : {};
  if (status !== 'Success') throw conversionError(String(message ?? 'the webhook gave no reason'));
  return Array.isArray(convertedObjects) ? convertedObjects : [];
}

/** Restores the original metadata, since a webhook may only change labels and annotations. */
function restoreMetadata(converted: Unstructured, { metadata }: Unstructured): Unstructured {
  const { labels: _, annotations: __, ...original } = metadata ?? {};
  const { labels, annotations } = converted.metadata ?? {};
  return {
    ...converted,
    metadata: { ...original, ...(labels && { labels }), ...(annotations && { annotations }) },
  };
}
