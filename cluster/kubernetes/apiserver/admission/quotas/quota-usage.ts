import {
  type Amount,
  type ApiResource,
  addQuantities,
  compareQuantities,
  type PersistentVolumeClaim,
  type Pod,
  type PodSpec,
  parseQuantity,
  type Quantity,
  type ResourceClaimObject,
  type ResourceRequirements,
  type Service,
  type Unstructured,
} from 'course/kit';
import { withStatusResources } from '../../../objects/pod-resources.ts';

/** Amounts keyed by quota resource name, such as `pods` or `requests.cpu`. */
export type QuotaUsage = Readonly<Record<string, Amount>>;

/** Follows a DeviceClass's name in the quota on its devices. */
export const devicesQuotaSuffix = '.deviceclass.resource.k8s.io/devices';

/** A request for all devices counts as the most that a claim can get. */
const maxDevicesPerClaim = 32;

const one = parseQuantity('1');

/**
 * Resources that a quota can count by their plain name. Any resource can be counted as
 * `count/<resource>.<group>`.
 */
const legacyCountedResources = [
  'configmaps',
  'persistentvolumeclaims',
  'replicationcontrollers',
  'resourcequotas',
  'secrets',
  'services',
];

/**
 * Returns how much quota an object uses.
 * Upstream: kubernetes pkg/quota/v1/evaluator/core.
 */
export function getQuotaUsage({ group, resource }: ApiResource, object: Unstructured): QuotaUsage {
  const usage: Record<string, Amount> = { [objectCountQuotaName({ group, resource })]: one };
  if (group === 'resource.k8s.io' && resource === 'resourceclaims')
    return { ...usage, ...getDeviceUsage(object as unknown as ResourceClaimObject) };
  if (group !== '') return usage;
  if (legacyCountedResources.includes(resource)) usage[resource] = one;
  if (resource === 'pods') return { ...usage, ...getPodUsage(object as Pod) };
  if (resource === 'services') return { ...usage, ...getServiceUsage(object as Service) };
  if (resource === 'persistentvolumeclaims')
    return { ...usage, ...getClaimUsage(object as PersistentVolumeClaim) };
  return usage;
}

/**
 * Returns the name of a resource's object count quota, such as `count/pods` or
 * `count/deployments.apps`.
 */
export function objectCountQuotaName({
  group,
  resource,
}: Pick<ApiResource, 'group' | 'resource'>): string {
  return `count/${resource}${group && `.${group}`}`;
}

/** A terminated Pod uses no quota. */
function getPodUsage(pod: Pod): QuotaUsage {
  const { spec, status } = withStatusResources(pod);
  if (status?.phase === 'Succeeded' || status?.phase === 'Failed') return {};
  const total = (field: 'requests' | 'limits') =>
    sumResources([spec ? getEffectiveResources(spec, field) : {}, spec?.overhead ?? {}]);
  return {
    pods: one,
    ...toQuotaResources({ requests: total('requests'), limits: total('limits') }),
  };
}

/** Returns a Pod's requests or limits. A Pod-level amount replaces the containers' total. */
export function getEffectiveResources(
  spec: PodSpec,
  field: 'requests' | 'limits',
): ResourceAmounts {
  return { ...getPodResources(spec, field), ...sumResources([spec.resources?.[field] ?? {}]) };
}

/**
 * Returns the peak requests or limits of a Pod's containers. Init containers run one at a time, but
 * sidecars keep running.
 */
export function getPodResources(
  { containers = [], initContainers = [] }: PodSpec,
  field: 'requests' | 'limits',
): ResourceAmounts {
  let [sidecars, peak]: [ResourceAmounts, ResourceAmounts] = [{}, {}];
  for (const { resources, restartPolicy } of initContainers) {
    const current = sumResources([sidecars, resources?.[field] ?? {}]);
    if (restartPolicy === 'Always') sidecars = current;
    peak = maxResources(peak, current);
  }
  const running = sumResources([
    sidecars,
    ...containers.map(({ resources }) => resources?.[field] ?? {}),
  ]);
  return maxResources(running, peak);
}

/** Maps requests and limits to their quota resource names. */
export function toQuotaResources({ requests = {}, limits = {} }: Resources): QuotaUsage {
  const unprefixedResources = ['cpu', 'memory', 'ephemeral-storage'];
  return Object.fromEntries([
    ...Object.entries(requests).flatMap(([name, value]) => [
      [`requests.${name}`, toAmount(value)],
      ...(unprefixedResources.includes(name) ? [[name, toAmount(value)]] : []),
    ]),
    ...Object.entries(limits).map(([name, value]) => [`limits.${name}`, toAmount(value)]),
  ]);
}

interface Resources {
  readonly requests?: Readonly<Record<string, Quantity | Amount>> | undefined;
  readonly limits?: ResourceRequirements['limits'] | Readonly<Record<string, Amount>> | undefined;
}

function getServiceUsage({ spec }: Service): QuotaUsage {
  const usesNodePorts = spec?.type === 'NodePort' || spec?.type === 'LoadBalancer';
  // A load balancer can opt out of node ports, but explicitly chosen ones still count.
  const allocatesAllPorts =
    spec?.type === 'NodePort' || spec?.allocateLoadBalancerNodePorts !== false;
  const ports = (spec?.ports ?? []).filter(
    ({ nodePort }) => usesNodePorts && (allocatesAllPorts || nodePort),
  );
  return {
    'services.nodeports': parseQuantity(String(ports.length)),
    'services.loadbalancers': parseQuantity(spec?.type === 'LoadBalancer' ? '1' : '0'),
  };
}

/** Any of a request's alternatives may be chosen, so each class is charged for its largest. */
function getDeviceUsage({ spec }: ResourceClaimObject): QuotaUsage {
  const usages = (spec?.devices?.requests ?? []).map(({ exactly, firstAvailable = [] }) =>
    (exactly ? [exactly] : firstAvailable)
      .map(({ deviceClassName, allocationMode, count = 1 }) => ({
        [deviceClassName + devicesQuotaSuffix]: parseQuantity(
          String(allocationMode === 'All' ? maxDevicesPerClaim : count),
        ),
      }))
      .reduce(maxResources, {}),
  );
  return sumResources(usages);
}

function getClaimUsage({ spec }: PersistentVolumeClaim): QuotaUsage {
  const storage = parseQuantity(spec?.resources?.requests?.storage ?? '0');
  const classPrefix = `${spec?.storageClassName}.storageclass.storage.k8s.io`;
  return {
    'requests.storage': storage,
    ...(spec?.storageClassName && {
      [`${classPrefix}/requests.storage`]: storage,
      [`${classPrefix}/persistentvolumeclaims`]: one,
    }),
  };
}

type ResourceAmounts = Readonly<Record<string, Amount>>;

export function sumResources(
  lists: readonly Readonly<Record<string, Quantity | Amount>>[],
): ResourceAmounts {
  const sums: Record<string, Amount> = {};
  for (const list of lists) {
    for (const [name, value] of Object.entries(list))
      sums[name] = addQuantities(sums[name] ?? '0', value);
  }
  return sums;
}

function maxResources(largest: ResourceAmounts, other: ResourceAmounts): ResourceAmounts {
  const isLarger = ([name, value]: [string, Amount]) =>
    compareQuantities(value, largest[name] ?? '0') > 0;
  const changes = Object.entries(other).filter(isLarger);
  return { ...largest, ...Object.fromEntries(changes) };
}

function toAmount(value: Quantity | Amount): Amount {
  return typeof value === 'object' ? value : parseQuantity(value);
}
