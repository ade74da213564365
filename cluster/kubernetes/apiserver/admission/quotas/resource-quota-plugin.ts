import {
  type AdmissionPlugin,
  type AdmissionRequest,
  type Client,
  compareQuantities,
  forbidden,
  type Lister,
  type Pod,
  type ResourceQuota,
  subtractQuantities,
} from 'course/kit';
import { hasPodLevelResources } from '../../../objects/pod-resources.ts';
import { countsTowardQuota, formatAmount, measureUsage } from './measure-quota.ts';
import { getQuotaUsage, type QuotaUsage, sumResources, toQuotaResources } from './quota-usage.ts';
import { isInScope } from './scopes.ts';

/**
 * If a quota limits one of these, every container must specify it. This is a legacy rule that
 * deliberately doesn't extend to other resources.
 */
const requiredResources = [
  'cpu',
  'memory',
  'requests.cpu',
  'requests.memory',
  'limits.cpu',
  'limits.memory',
];

/**
 * Creates the plugin that rejects requests that would exceed a ResourceQuota in their namespace.
 * Requests run one at a time and usage is recounted for each, so two of them can't both take the
 * last slot.
 * Upstream: apiserver pkg/admission/plugin/resourcequota/controller.go, CheckRequest.
 */
export function resourceQuotaPlugin(
  quotas: Lister<ResourceQuota>,
  client: () => Client,
): AdmissionPlugin {
  return {
    name: 'ResourceQuota',
    handles: ({ operation, resource, subresource, namespace }) =>
      namespace !== '' &&
      // A Pod is charged when it's created or resized. Other updates don't change its usage.
      (operation === 'CREATE' ||
        subresource === 'resize' ||
        (operation === 'UPDATE' && resource.resource !== 'pods')) &&
      quotas.list(namespace).length > 0,
    check(request) {
      for (const quota of quotas.list(request.namespace)) checkQuota(quota, request, client());
    },
  };
}

function checkQuota(quota: ResourceQuota, request: AdmissionRequest, client: Client): void {
  const { resource, name, object = {}, oldObject } = request;
  const { hard = {} } = quota.spec ?? {};
  const pod = resource.resource === 'pods' && resource.group === '' ? (object as Pod) : undefined;
  const names = Object.keys(hard).filter((each) => countsTowardQuota(each, resource));
  if (names.length === 0 || !isInScope(quota.spec, resource, object)) return;
  const quotaName = quota.metadata?.name;
  const missing = pod && !hasPodLevelResources(pod) ? findUnspecified(pod, names) : [];
  if (missing.length > 0)
    throw forbidden(
      resource,
      name,
      `failed quota: ${quotaName}: must specify ${missing.join('; ')}`,
    );
  const delta = getUsageDelta(
    // A Pod's status describes the previous resize. If that was infeasible, this one would be free.
    getQuotaUsage(resource, pod ? { ...object, status: { phase: pod.status?.phase } } : object),
    oldObject && isInScope(quota.spec, resource, oldObject)
      ? getQuotaUsage(resource, oldObject)
      : undefined,
  );
  const requested = names.filter((each) => compareQuantities(delta[each] ?? '0', '0') > 0);
  if (requested.length === 0) return;
  const used = measureUsage(client, quota, resource);
  const newUsage = sumResources([used, delta]);
  const exceeded = requested
    .filter((each) => compareQuantities(newUsage[each]!, hard[each]!) > 0)
    .sort();
  if (exceeded.length === 0) return;
  const format = (amounts: QuotaUsage) =>
    exceeded.map((each) => `${each}=${formatAmount(amounts[each])}`).join(',');
  const limits = sumResources([hard]);
  throw forbidden(
    resource,
    name,
    `exceeded quota: ${quotaName}, requested: ${format(delta)}, used: ${format(used)}, limited: ${format(limits)}`,
  );
}

/**
 * Lists the required resources that containers leave unspecified, as in
 * `limits.cpu for: web,proxy`.
 */
function findUnspecified({ spec }: Pod, names: readonly string[]): string[] {
  const containers = [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])];
  return names
    .filter((name) => requiredResources.includes(name))
    .sort()
    .flatMap((name) => {
      const unspecified = containers.filter(
        ({ resources = {} }) => !(name in toQuotaResources(resources)),
      );
      const containerNames = unspecified.map((each) => each.name).sort();
      return containerNames.length > 0 ? [`${name} for: ${containerNames.join(',')}`] : [];
    });
}

function getUsageDelta(usage: QuotaUsage, oldUsage: QuotaUsage | undefined): QuotaUsage {
  if (!oldUsage) return usage;
  return Object.fromEntries(
    Object.entries(usage).map(([name, amount]) => [
      name,
      subtractQuantities(amount, oldUsage[name] ?? '0'),
    ]),
  );
}
