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
import { addAll, type Costs, costOf, nameSizes } from './cost.ts';
import { isAbout, measureUse, write } from './measure-quota.ts';
import { isInScope } from './scopes.ts';

/** If a quota limits one of these, each container has to say what it wants. For others, that would have been a mistake, too. */
const mustBeNamed = [
  'cpu',
  'memory',
  'requests.cpu',
  'requests.memory',
  'limits.cpu',
  'limits.memory',
];

/**
 * Refuses what would go beyond a ResourceQuota of its namespace. Requests are carried out one after the other, and what is used is
 * counted for each, so two at once cannot share the last place.
 * Upstream: apiserver pkg/admission/plugin/resourcequota/controller.go, CheckRequest.
 */
export function quotaGuard(quotas: Lister<ResourceQuota>, client: () => Client): AdmissionPlugin {
  return {
    name: 'ResourceQuota',
    handles: ({ operation, resource, namespace }) =>
      namespace !== '' &&
      // A Pod is charged when it is created. What an update can change costs nothing.
      (operation === 'CREATE' || (operation === 'UPDATE' && resource.resource !== 'pods')) &&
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
  const names = Object.keys(hard).filter((each) => isAbout(each, resource));
  if (names.length === 0 || !isInScope(quota.spec, pod)) return;
  const quotaName = quota.metadata?.name;
  const missing = pod ? findUnnamed(pod, names) : [];
  if (missing.length > 0)
    throw forbidden(
      resource,
      name,
      `failed quota: ${quotaName}: must specify ${missing.join('; ')}`,
    );
  const added = findAdded(costOf(resource, object), oldObject && costOf(resource, oldObject));
  const wanted = names.filter((each) => compareQuantities(added[each] ?? '0', '0') > 0);
  if (wanted.length === 0) return;
  const used = measureUse(client, quota, resource);
  const after = addAll([used, added]);
  const exceeded = wanted.filter((each) => compareQuantities(after[each]!, hard[each]!) > 0).sort();
  if (exceeded.length === 0) return;
  const tell = (amounts: Costs) =>
    exceeded.map((each) => `${each}=${write(amounts[each])}`).join(',');
  const limits = addAll([hard]);
  throw forbidden(
    resource,
    name,
    `exceeded quota: ${quotaName}, requested: ${tell(added)}, used: ${tell(used)}, limited: ${tell(limits)}`,
  );
}

/** `limits.cpu for: web,proxy` */
function findUnnamed({ spec }: Pod, names: readonly string[]): string[] {
  const containers = [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])];
  return names
    .filter((name) => mustBeNamed.includes(name))
    .sort()
    .flatMap((name) => {
      const silent = containers.filter(({ resources = {} }) => !(name in nameSizes(resources)));
      const who = silent.map((each) => each.name).sort();
      return who.length > 0 ? [`${name} for: ${who.join(',')}`] : [];
    });
}

function findAdded(costs: Costs, before: Costs | undefined): Costs {
  if (!before) return costs;
  return Object.fromEntries(
    Object.entries(costs).map(([name, cost]) => [
      name,
      subtractQuantities(cost, before[name] ?? '0'),
    ]),
  );
}
