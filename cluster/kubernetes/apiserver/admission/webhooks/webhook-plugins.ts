import {
  type AdmissionPlugin,
  type AdmissionRequest,
  forbidden,
  type Lister,
  type MutatingWebhookConfiguration,
  type ValidatingWebhookConfiguration,
  type Webhook,
} from 'course/kit';
import type { ExpressionBook } from '../cel/expression-book.ts';
import { meetsConditions } from '../cel/match-conditions.ts';
import {
  describeValues,
  type ExpressionSurroundings,
  requestVariables,
} from '../cel/request-values.ts';
import {
  applyReview,
  describeReview,
  type ReviewResponse,
  readReview,
  refuseForWebhook,
} from './admission-review.ts';
import { type CallSurroundings, callWebhook } from './call-webhook.ts';
import { matchesWebhook } from './matches-webhook.ts';

/** What webhooks are asked with. */
export interface WebhookSurroundings extends ExpressionSurroundings, CallSurroundings {
  readonly book: ExpressionBook;
  /** Tells whoever sends the request what the webhook wants them to know. */
  readonly warn: (text: string) => void;
}

/** So much work may all match conditions of a webhook make for a request. */
const conditionsBudget = 50_000;

type Configuration = MutatingWebhookConfiguration | ValidatingWebhookConfiguration;

/** The webhooks that people have configured, as plugins, in the order of their names. */
export function listWebhooks(
  configurations: Lister<Configuration>,
  step: 'change' | 'check',
  given: WebhookSurroundings,
): AdmissionPlugin[] {
  const inOrder = configurations
    .list()
    .sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
  return inOrder.flatMap(({ webhooks = [] }) =>
    webhooks.map((webhook) => makePlugin(webhook, step, given)),
  );
}

function makePlugin(
  webhook: Webhook,
  step: 'change' | 'check',
  given: WebhookSurroundings,
): AdmissionPlugin {
  const { name, failurePolicy, sideEffects, reinvocationPolicy } = webhook;
  const settings = { failurePolicy, sideEffects, reinvocationPolicy } as Partial<AdmissionPlugin>;
  const plugin = {
    name,
    ...settings,
    handles: (request: AdmissionRequest) =>
      matchesWebhook(webhook, request, given.namespaces) && meets(webhook, request, given),
  };
  if (step === 'check') return { ...plugin, check: (request) => void ask(webhook, request, given) };
  return {
    ...plugin,
    change: (request) => applyReview(request.object ?? {}, ask(webhook, request, given)),
  };
}

/** Throws ApiError 403 if nobody can say it, and the webhook must not be left out. */
function meets(
  { matchConditions = [], failurePolicy }: Webhook,
  request: AdmissionRequest,
  given: WebhookSurroundings,
): boolean {
  if (matchConditions.length === 0) return true;
  const values = describeValues(request, given, { left: conditionsBudget });
  try {
    const { book } = given;
    return meetsConditions(matchConditions, { book, variables: requestVariables, values });
  } catch (error) {
    if (failurePolicy === 'Ignore') return false;
    throw forbidden(request.resource, request.name, (error as Error).message);
  }
}

/** Throws ApiError if the webhook refuses the request, NoAnswerError if it says nothing. */
function ask(
  { name, clientConfig, timeoutSeconds = 10 }: Webhook,
  request: AdmissionRequest,
  given: WebhookSurroundings,
): ReviewResponse {
  const review = describeReview(request);
  const kind = { kind: 'AdmissionReview', apiVersion: 'admission.k8s.io/v1' };
  const body = (uid: string) => ({ ...kind, request: { uid, ...review } });
  const question = { name, clientConfig, timeoutSeconds, known: review, body };
  const answer = callWebhook(question, given);
  const response = readReview(answer.body, answer.uid);
  for (const text of response.warnings ?? []) given.warn(text);
  if (!response.allowed) throw refuseForWebhook(name, response.status);
  return response;
}
