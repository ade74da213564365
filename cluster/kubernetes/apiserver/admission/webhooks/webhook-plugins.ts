// Adapts admission webhooks to plugins, which mutate in `change` and validate in `check`. Plugins
// are synchronous, so a call that has no response yet throws a 504, and the request is replayed
// once the response has arrived.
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
import { restoreEmptyFields } from '../../../objects/empty-fields.ts';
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
  applyWebhookPatch,
  buildReviewRequest,
  omitGeneratedIds,
  parseReviewResponse,
  type ReviewResponse,
  reviewVersions,
  webhookDeniedError,
  withoutGeneratedMetadata,
} from './admission-review.ts';
import { callWebhook } from './call-webhook.ts';
import { type ConversionContext, convertObject, convertRequest } from './convert-request.ts';
import { matchWebhook } from './match-webhook.ts';

/** The dependencies for running admission webhooks. */
export interface WebhookContext extends ExpressionContext, ConversionContext {
  readonly compiler: ExpressionCompiler;
  /** Passes a webhook's warning on to the client. */
  readonly warn: (warning: string) => void;
  readonly timeWebhook?: TimeWebhook | undefined;
}

/** The CEL cost budget that all of a webhook's match conditions share for one request. */
const matchConditionsCostBudget = 50_000;

type Configuration = MutatingWebhookConfiguration | ValidatingWebhookConfiguration;

/**
 * Returns a plugin for each mutating webhook. A deletion has no object to mutate, so they run in
 * the validating phase instead.
 */
export function listMutatingPlugins(
  configurations: Lister<Configuration>,
  { object }: DetailedRequest,
  context: WebhookContext,
): AdmissionPlugin[] {
  return listWebhooksInOrder(configurations).map((webhook) => {
    const change = (request: DetailedRequest) => mutate(webhook, request, context);
    return { ...createBasePlugin(webhook, context), ...(object ? { change } : { check: change }) };
  });
}

/**
 * Returns a plugin for each validating webhook. The chain runs plugins one at a time, so an extra
 * plugin at the front starts all the calls in parallel.
 */
export function listValidatingPlugins(
  configurations: Lister<Configuration>,
  context: WebhookContext,
): AdmissionPlugin[] {
  const plugins = listWebhooksInOrder(configurations).map((webhook) => ({
    ...createBasePlugin(webhook, context),
    check: (request: DetailedRequest) =>
      void sendReview(webhook, matchRequest(webhook, request, context)!, false, context),
  }));
  if (plugins.length < 2) return plugins;
  const check = (request: DetailedRequest) => callInParallel(plugins, request);
  return [{ name: 'ValidatingAdmissionWebhook', handles: () => true, check }, ...plugins];
}

/**
 * Throws ApiError 504 until every webhook has responded. Interpreting the responses is left to the
 * chain.
 */
function callInParallel(plugins: readonly AdmissionPlugin[], request: DetailedRequest): void {
  let pendingError: Error | undefined;
  for (const plugin of plugins.filter((each) => each.handles(request))) {
    try {
      plugin.check?.(request);
    } catch (error) {
      if (!(error instanceof ApiError || error instanceof NoAnswerError)) throw error;
      if (isWebhookPending(error.message)) pendingError = error;
    }
  }
  if (pendingError) throw pendingError;
}

function listWebhooksInOrder(configurations: Lister<Configuration>): Webhook[] {
  return configurations
    .list()
    .sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))
    .flatMap(({ webhooks = [] }) => webhooks);
}

function createBasePlugin(webhook: Webhook, context: WebhookContext): AdmissionPlugin {
  const { name, failurePolicy, sideEffects, reinvocationPolicy } = webhook;
  const settings = { failurePolicy, sideEffects, reinvocationPolicy } as Partial<AdmissionPlugin>;
  return {
    name,
    ...settings,
    handles: (request) => Boolean(matchRequest(webhook, request, context)),
  };
}

/**
 * Returns the request in the version that a webhook sees, or undefined if the webhook doesn't match
 * it.
 */
function matchRequest(webhook: Webhook, request: DetailedRequest, context: WebhookContext) {
  const version = matchWebhook(webhook, request, context);
  const versioned = version && convertRequest(request, version, context);
  return versioned && meetsMatchConditions(webhook, versioned, context) ? versioned : undefined;
}

function mutate(webhook: Webhook, request: DetailedRequest, context: WebhookContext): Unstructured {
  const { object = {} } = request;
  const versioned = matchRequest(webhook, request, context)!;
  const patched = applyWebhookPatch(
    webhook.name,
    versioned.object,
    sendReview(webhook, versioned, true, context),
  );
  if (!patched) return object;
  return restoreEmptyFields(
    convertObject(patched, object.apiVersion ?? '', request, context),
    object,
  );
}

/**
 * Evaluates a webhook's match conditions. Throws ApiError 403 if that fails, unless the failure
 * policy is `Ignore`.
 */
function meetsMatchConditions(
  { matchConditions = [], failurePolicy }: Webhook,
  request: DetailedRequest,
  context: WebhookContext,
): boolean {
  if (matchConditions.length === 0) return true;
  const values = buildRequestValues(request, context, { left: matchConditionsCostBudget });
  try {
    return meetsConditions(matchConditions, context.compiler, requestVariables, values);
  } catch (error) {
    if (failurePolicy === 'Ignore') return false;
    throw forbidden(request.resource, request.name, (error as Error).message);
  }
}

/**
 * Sends an AdmissionReview to a webhook. Throws ApiError if the webhook denies the request, or
 * NoAnswerError if the call fails.
 */
function sendReview(
  { name, clientConfig, timeoutSeconds = 10, admissionReviewVersions, failurePolicy }: Webhook,
  request: DetailedRequest,
  isMutating: boolean,
  context: WebhookContext,
): ReviewResponse {
  const version = admissionReviewVersions.find((each) => reviewVersions.includes(each)) ?? 'v1';
  const apiVersion = `admission.k8s.io/${version}`;
  const review = buildReviewRequest(isMutating ? withoutGeneratedMetadata(request) : request);
  const body = (uid: string) => ({
    kind: 'AdmissionReview',
    apiVersion,
    request: { uid, ...review },
  });
  const { operation, object = {} } = request;
  const keyData = omitGeneratedIds({ isMutating, review }, operation === 'CREATE' ? [object] : []);
  let received: ExternalResponse | undefined;
  let isRejected = failurePolicy !== 'Ignore';
  const onResponse = (result: ExternalResponse) => {
    received = result;
  };
  try {
    const result = callWebhook(
      { name, clientConfig, timeoutSeconds, keyData, body, onResponse },
      context,
    );
    const response = parseReviewResponse(result.body, { uid: result.uid, apiVersion, isMutating });
    isRejected = !response.allowed;
    for (const warning of response.warnings ?? []) context.warn(warning);
    if (isRejected) throw webhookDeniedError(name, response.status);
    return response;
  } finally {
    const type = isMutating ? 'admit' : 'validating';
    if (received)
      context.timeWebhook?.({ name, type, operation, rejected: String(isRejected) }, received);
  }
}
