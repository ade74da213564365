import { ApiError, isObject, NoAnswerError, type Unstructured } from 'course/kit';
import { omitGeneratedIds } from '../../admission/webhooks/admission-review.ts';
import { callWebhook, type WebhookCallContext } from '../../admission/webhooks/call-webhook.ts';
import type { Definition } from '../definition.ts';

/** True if a webhook makes one version of the objects from another. */
export function isConverted({ spec }: Definition): boolean {
  return spec.conversion?.strategy === 'Webhook';
}

/**
 * The objects in the version `apiVersion`, which the webhook of their definition makes, all at once. Throws ApiError 500 if it does
 * not, and 504 if its answer is not there yet. Upstream: apiextensions-apiserver pkg/apiserver/conversion/webhook_converter.go.
 */
export function convertObjects(
  objects: readonly Unstructured[],
  apiVersion: string,
  { metadata, spec }: Definition,
  given: WebhookCallContext,
): Unstructured[] {
  const others = objects.filter((each) => each.apiVersion !== apiVersion);
  const { clientConfig } = spec.conversion?.webhook ?? {};
  if (others.length === 0 || !clientConfig) return [...objects];
  const kind = { kind: 'ConversionReview', apiVersion: 'apiextensions.k8s.io/v1' };
  const question = {
    name: metadata?.name ?? '',
    clientConfig,
    timeoutSeconds: 30,
    keyData: { apiVersion, objects: others.map((each) => omitGeneratedIds(each, [each])) },
    body: (uid: string) => ({
      ...kind,
      request: { uid, desiredAPIVersion: apiVersion, objects: others },
    }),
  };
  const fail = (why: string) => {
    const type = `${others[0]!.apiVersion}, Kind=${spec.names.kind}`;
    const message = `conversion webhook for ${type} failed: ${why}`;
    return new ApiError({ code: 500, reason: 'InternalError', message });
  };
  const converted = readAnswer(() => callWebhook(question, given), fail);
  if (converted.length !== others.length)
    throw fail(`returned ${converted.length} objects, expected ${others.length}`);
  const made = new Map(
    others.map((each, index) => {
      const answer = converted[index];
      if (!isObject(answer) || answer.apiVersion !== apiVersion || answer.kind !== each.kind)
        throw fail(`returned invalid converted object at index ${index}: wrong apiVersion or kind`);
      return [each, keepMetadata(answer, each)];
    }),
  );
  return objects.map((each) => made.get(each) ?? each);
}

function readAnswer(
  ask: () => { readonly uid: string; readonly body: string },
  fail: (why: string) => ApiError,
): readonly unknown[] {
  let response: { uid?: unknown; result?: unknown; convertedObjects?: unknown };
  let expected: string;
  try {
    const { uid, body } = ask();
    expected = uid;
    response = JSON.parse(body).response ?? {};
  } catch (error) {
    if (error instanceof NoAnswerError || error instanceof SyntaxError) throw fail(error.message);
    throw error;
  }
  const { uid, result, convertedObjects } = response;
  if (uid !== expected) throw fail(`expected response.uid=${JSON.stringify(expected)}`);
  const { status, message } = isObject(result) ? result : {};
  if (status !== 'Success') throw fail(String(message ?? 'the webhook gave no reason'));
  return Array.isArray(convertedObjects) ? convertedObjects : [];
}

/** A webhook can change labels and annotations, and nothing else of the metadata. */
function keepMetadata(converted: Unstructured, { metadata }: Unstructured): Unstructured {
  const { labels: _, annotations: __, ...kept } = metadata ?? {};
  const { labels, annotations } = converted.metadata ?? {};
  return {
    ...converted,
    metadata: { ...kept, ...(labels && { labels }), ...(annotations && { annotations }) },
  };
}
