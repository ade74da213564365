import type { ApiCall } from './api-call.ts';
import { findDiscoveryEntry } from './discovery/find-discovery-entry.ts';
import { getComponentStatuses } from './health/component-statuses.ts';
import { readMetrics } from './metrics/read-metrics.ts';
import { handleApply, isApply } from './objects/apply-object.ts';
import { deleteCollection, deleteObject } from './objects/delete-objects.ts';
import { handlePatch } from './objects/patch-object.ts';
import { getObject, listObjects } from './objects/read-objects.ts';
import { watchObjects } from './objects/watch-objects.ts';
import { createObject, updateObject } from './objects/write-objects.ts';
import { reviewAccess, reviewOwnAccess, reviewOwnRules } from './reviews/review-access.ts';
import { reviewSelf, reviewToken } from './reviews/review-users.ts';
import { bindToNode } from './subresources/bind-pod.ts';
import { evictPod } from './subresources/evict-pod.ts';
import { openPortForward, openTerminal, readLog } from './subresources/pod-connections.ts';
import { proxyToPod } from './subresources/proxy-to-pod.ts';
import { requestToken } from './subresources/request-token.ts';
import type { WebResponse } from './web-request.ts';

/** Handles an API call. Throws ApiError to reject it. */
export type Handler = (call: ApiCall) => WebResponse;

/**
 * The standard handlers, by verb, for every stored resource and its status and scale subresources.
 */
const handlersByVerb: Readonly<Record<string, Handler>> = {
  get: getObject,
  list: listObjects,
  watch: watchObjects,
  create: createObject,
  update: updateObject,
  patch: (call) => (isApply(call) ? handleApply(call) : handlePatch(call)),
  delete: deleteObject,
  deletecollection: deleteCollection,
};

/** Special handlers, by the kind of object in the request. */
const handlersByKind: Readonly<Record<string, Handler>> = {
  Binding: bindToNode,
  Eviction: evictPod,
  PodAttachOptions: openTerminal,
  PodExecOptions: openTerminal,
  PodPortForwardOptions: openPortForward,
  PodProxyOptions: proxyToPod,
  ServiceProxyOptions: proxyToPod,
  TokenRequest: requestToken,
  LocalSubjectAccessReview: reviewAccess,
  SelfSubjectAccessReview: reviewOwnAccess,
  SelfSubjectReview: reviewSelf,
  SelfSubjectRulesReview: reviewOwnRules,
  SubjectAccessReview: reviewAccess,
  TokenReview: reviewToken,
  ComponentStatus: getComponentStatuses,
  NodeMetrics: readMetrics,
  PodMetrics: readMetrics,
};

/** Finds the handler for a call. Throws ApiError 404 or 405. */
export function findHandler({ info, apiserver }: Pick<ApiCall, 'info' | 'apiserver'>): Handler {
  const { kind } = findDiscoveryEntry(info, apiserver);
  if (info.subresource === 'log') return readLog;
  return handlersByKind[kind] ?? handlersByVerb[info.verb]!;
}
