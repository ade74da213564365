import {
  type AdmissionPlugin,
  ApiError,
  forbidden,
  type Lister,
  type MutatingWebhookConfiguration,
  NoAnswerError,
  type Unstructured,
  type ValidatingWebhookConfiguration,
  type Webhook,
} from 'course/kit';
import { keepEmptyFields } from '../../../objects/empty-fields.ts';
import type { TimeWebhook } from '../../../prometheus/webhook-metrics.ts';
import type { ExpressionCompiler } from '../cel/expression-compiler.ts';
import { meetsConditions } from '../cel/match-conditions.ts';
import {
  buildRequestValues,
  type ExpressionContext,
  requestVariables,
} from '../cel/request-values.ts';
import { type ExternalResponse, isWebhookPending } from '../external-calls.ts';
import type { DetailedRequest } from '../request.ts';
import {
  applyReview,
  asSent,
  describeReview,
  type ReviewResponse,
  readReview,
  refuseForWebhook,
  reviewVersions,
  withoutChance,
} from './admission-review.ts';
import { callWebhook } from './call-webhook.ts';
import { matchWebhook } from './matches-webhook.ts';
import { convertObject, inVersion, type VersionSurroundings } from './versions.ts';

/** What webhooks are asked with. */
export interface WebhookSurroundings extends ExpressionContext, VersionSurroundings {
  readonly book: ExpressionCompiler;
  /** Tells whoever sends the request what the webhook wants them to know. */
  readonly warn: (text: string) => void;
  readonly timeWebhook?: TimeWebhook | undefined;
}

/** So much work may all match conditions of a webhook make for a request. */
const conditionsBudget = 50_000;

type Configuration = MutatingWebhookConfiguration | ValidatingWebhookConfiguration;

/** The mutating webhooks as plugins. A deletion has no object that the chain could have changed, so there they only check. */
export function listMutating(
  configurations: Lister<Configuration>,
  { object }: DetailedRequest,
  given: WebhookSurroundings,
): AdmissionPlugin[] {
  return inOrder(configurations).map((webhook) => {
    const change = (request: DetailedRequest) => mutate(webhook, request, given);
    return { ...describePlugin(webhook, given), ...(object ? { change } : { check: change }) };
  });
}

/** The validating webhooks as plugins. The chain asks one after the other, so a first plugin sends all their questions at once. */
export function listValidating(
  configurations: Lister<Configuration>,
  given: WebhookSurroundings,
): AdmissionPlugin[] {
  const plugins = inOrder(configurations).map((webhook) => ({
    ...describePlugin(webhook, given),
    check: (request: DetailedRequest) =>
      void ask(webhook, findSeen(webhook, request, given)!, false, given),
  }));
  if (plugins.length < 2) return plugins;
  const check = (request: DetailedRequest) => askAtOnce(plugins, request);
  return [{ name: 'ValidatingAdmissionWebhook', handles: () => true, check }, ...plugins];
}

/** Throws ApiError 504 until all have answered. What the answers mean is for the chain to say. */
function askAtOnce(plugins: readonly AdmissionPlugin[], request: DetailedRequest): void {
  let early: Error | undefined;
  for (const plugin of plugins.filter((each) => each.handles(request)))
    try {
      plugin.check?.(request);
    } catch (error) {
      if (!(error instanceof ApiError || error instanceof NoAnswerError)) throw error;
      if (isWebhookPending(error.message)) early = error;
    }
  if (early) throw early;
}

function inOrder(configurations: Lister<Configuration>): Webhook[] {
  return configurations
    .list()
    .sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))
    .flatMap(({ webhooks = [] }) => webhooks);
}

function describePlugin(webhook: Webhook, given: WebhookSurroundings): AdmissionPlugin {
  const { name, failurePolicy, sideEffects, reinvocationPolicy } = webhook;
  const settings = { failurePolicy, sideEffects, reinvocationPolicy } as Partial<AdmissionPlugin>;
  return { name, ...settings, handles: (request) => Boolean(findSeen(webhook, request, given)) };
}

/** The request as a webhook sees it; undefined if it has no say in it. */
function findSeen(webhook: Webhook, request: DetailedRequest, given: WebhookSurroundings) {
  const version = matchWebhook(webhook, request, given);
  const seen = version && inVersion(request, version, given);
  return seen && meets(webhook, seen, given) ? seen : undefined;
}

function mutate(
  webhook: Webhook,
  request: DetailedRequest,
  given: WebhookSurroundings,
): Unstructured {
  const { object = {} } = request;
  const seen = findSeen(webhook, request, given)!;
  const patched = applyReview(webhook.name, seen.object, ask(webhook, seen, true, given));
  if (!patched) return object;
  return keepEmptyFields(convertObject(patched, object.apiVersion ?? '', request, given), object);
}

/** Throws ApiError 403 if nobody can say it, and the webhook must not be left out. */
function meets(
  { matchConditions = [], failurePolicy }: Webhook,
  request: DetailedRequest,
  given: WebhookSurroundings,
): boolean {
  if (matchConditions.length === 0) return true;
  const values = buildRequestValues(request, given, { left: conditionsBudget });
  try {
    const { book: compiler } = given;
    return meetsConditions(matchConditions, { compiler, variables: requestVariables, values });
  } catch (error) {
    if (failurePolicy === 'Ignore') return false;
    throw forbidden(request.resource, request.name, (error as Error).message);
  }
}

/** Throws ApiError if the webhook refuses the request, NoAnswerError if it says nothing. */
function ask(
  { name, clientConfig, timeoutSeconds = 10, admissionReviewVersions, failurePolicy }: Webhook,
  request: DetailedRequest,
  isMutating: boolean,
  given: WebhookSurroundings,
): ReviewResponse {
  const version = admissionReviewVersions.find((each) => reviewVersions.includes(each)) ?? 'v1';
  const apiVersion = `admission.k8s.io/${version}`;
  const review = describeReview(isMutating ? asSent(request) : request);
  const body = (uid: string) => ({
    kind: 'AdmissionReview',
    apiVersion,
    request: { uid, ...review },
  });
  const { operation, object = {} } = request;
  const known = withoutChance({ isMutating, review }, operation === 'CREATE' ? [object] : []);
  let heard: ExternalResponse | undefined;
  let isRejected = failurePolicy !== 'Ignore';
  const hear = (answer: ExternalResponse) => {
    heard = answer;
  };
  try {
    const answer = callWebhook({ name, clientConfig, timeoutSeconds, known, body, hear }, given);
    const response = readReview(answer.body, { uid: answer.uid, apiVersion, isMutating });
    isRejected = !response.allowed;
    for (const text of response.warnings ?? []) given.warn(text);
    if (isRejected) throw refuseForWebhook(name, response.status);
    return response;
  } finally {
    const type = isMutating ? 'admit' : 'validating';
    if (heard) given.timeWebhook?.({ name, type, operation, rejected: String(isRejected) }, heard);
  }
}
