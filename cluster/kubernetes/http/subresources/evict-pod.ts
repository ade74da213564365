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
import { countHealthy, runs } from '../../components/disruption/count-healthy.ts';
import {
  disruptionTarget,
  replaceCondition,
} from '../../components/disruption/disruption-target.ts';
import { answerObject, makeSuccess } from '../answers.ts';
import type { ApiCall } from '../api-call.ts';
import { readSentObject } from '../bodies.ts';
import { normalizeMetadata } from '../objects/request-metadata.ts';
import { getDeleteRegistry, normalizeDeleteOptions } from '../options/delete-options.ts';
import type { WebAnswer } from '../web-request.ts';
import { admitSent } from './admit-sent.ts';

/**
 * `POST pods/<name>/eviction`: a delete that a PodDisruptionBudget can refuse. The real server reads in the budget's status how
 * many Pods may go; here the Pods are counted anew, so that no eviction is too early for the controller.
 * Upstream: kubernetes pkg/registry/core/pod/storage/eviction.go.
 */
export function evictPod(call: ApiCall): WebAnswer {
  const { namespace, name } = call.info;
  const eviction = admitSent(call, normalizeMetadata(call, readSentObject(call).object));
  const { deleteOptions = {} } = eviction as { deleteOptions?: DeleteOptions };
  const options = normalizeDeleteOptions(deleteOptions);
  const pod = call.registry.get(namespace, name) as Stored<Pod>;
  if (runs(pod)) requireBudget(call, pod);
  const registry = getDeleteRegistry(call, options);
  registry.updateStatus(announceEviction(pod, call.door.clock.now()));
  registry.delete(namespace, name, options);
  return answerObject(makeSuccess({ code: 201 }), 201);
}

function announceEviction({ status, ...pod }: Stored<Pod>, now: number): Unstructured {
  const condition = disruptionTarget('EvictionByEvictionAPI', 'Eviction API: evicting', now);
  return { ...pod, status: { ...status, conditions: replaceCondition(status, condition) } };
}

function requireBudget(call: ApiCall, pod: Stored<Pod>): void {
  const { namespace } = call.info;
  const list = call.registryOf(apiResources.poddisruptionbudgets).list(namespace).items;
  const budgets = (list as Stored<PodDisruptionBudget & Unstructured>[]).filter(({ spec }) =>
    matchesLabelSelector(spec?.selector, pod.metadata.labels),
  );
  if (budgets.length > 1) throw refuseSeveral();
  const [budget] = budgets;
  if (!budget) return;
  const { wanted, healthy } = countHealthy(
    budget,
    call.registry.list(namespace).items as Stored<Pod>[],
  );
  if (healthy <= wanted && isPodReady(pod)) throw refuseEviction(budget, wanted, healthy);
}

function refuseEviction(budget: Stored, wanted: number, healthy: number): ApiError {
  const text = `The disruption budget ${budget.metadata.name} needs ${wanted} healthy pods and has ${healthy} currently`;
  return new ApiError({
    code: 429,
    reason: 'TooManyRequests',
    message: "Cannot evict pod as it would violate the pod's disruption budget.",
    details: { causes: [{ reason: 'DisruptionBudget', message: text }] },
  });
}

function refuseSeveral(): ApiError {
  const message =
    'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.';
  return new ApiError({ code: 500, reason: 'InternalError', message });
}
