import {
  ApiError,
  apiResources,
  type DeleteOptions,
  isPodReady,
  matchesLabelSelector,
  type Pod,
  type PodDisruptionBudget,
  type Stored,
  type Unstructured,
} from 'course/kit';
import { countHealthy, isRunningPod } from '../../components/disruption/count-healthy.ts';
import {
  createDisruptionTarget,
  replaceCondition,
} from '../../components/disruption/disruption-target.ts';
import { serverError } from '../../objects/server-errors.ts';
import type { ApiCall } from '../api-call.ts';
import { decodeBody } from '../decode-body.ts';
import { normalizeMetadata } from '../objects/request-metadata.ts';
import { getDeleteRegistry, normalizeDeleteOptions } from '../options/delete-options.ts';
import { createSuccessStatus, jsonResponse } from '../responses.ts';
import type { WebResponse } from '../web-request.ts';
import { admitTransientObject } from './admit-transient-object.ts';

/**
 * Handles `POST pods/<name>/eviction`, a delete that a PodDisruptionBudget can block. Upstream
 * reads the allowed disruptions from the budget's status. We recount the Pods instead, so an
 * eviction can't race with the disruption controller.
 * Upstream: kubernetes pkg/registry/core/pod/storage/eviction.go.
 */
export function evictPod(call: ApiCall): WebResponse {
  const { namespace, name } = call.info;
  const eviction = admitTransientObject(call, normalizeMetadata(call, decodeBody(call).object));
  const { deleteOptions = {} } = eviction as { deleteOptions?: DeleteOptions };
  const options = normalizeDeleteOptions(deleteOptions);
  const pod = call.registry.get(namespace, name) as Stored<Pod>;
  if (isRunningPod(pod)) requireBudget(call, pod);
  const registry = getDeleteRegistry(call, options);
  registry.updateStatus(withDisruptionCondition(pod, call.apiserver.clock.now()));
  registry.delete(namespace, name, options);
  return jsonResponse(createSuccessStatus({ code: 201 }), 201);
}

function withDisruptionCondition({ status, ...pod }: Stored<Pod>, now: number): Unstructured {
  const condition = createDisruptionTarget('EvictionByEvictionAPI', 'Eviction API: evicting', now);
  return { ...pod, status: { ...status, conditions: replaceCondition(status, condition) } };
}

function requireBudget(call: ApiCall, pod: Stored<Pod>): void {
  const { namespace } = call.info;
  const list = call.registryOf(apiResources.poddisruptionbudgets).list(namespace).items;
  const budgets = (list as Stored<PodDisruptionBudget & Unstructured>[]).filter(({ spec }) =>
    matchesLabelSelector(spec?.selector, pod.metadata.labels),
  );
  if (budgets.length > 1) throw multipleBudgetsError();
  const [budget] = budgets;
  if (!budget) return;
  const { desiredHealthy, healthy } = countHealthy(
    budget,
    call.registry.list(namespace).items as Stored<Pod>[],
  );
  if (healthy <= desiredHealthy && isPodReady(pod))
    throw budgetViolationError(budget, desiredHealthy, healthy);
}

function budgetViolationError(budget: Stored, desired: number, healthy: number): ApiError {
  const text = `The disruption budget ${budget.metadata.name} needs ${desired} healthy pods and has ${healthy} currently`;
  return new ApiError({
    code: 429,
    reason: 'TooManyRequests',
    message: "Cannot evict pod as it would violate the pod's disruption budget.",
    details: { causes: [{ reason: 'DisruptionBudget', message: text }] },
  });
}

function multipleBudgetsError(): ApiError {
  const message =
    'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.';
  return serverError(message);
}
