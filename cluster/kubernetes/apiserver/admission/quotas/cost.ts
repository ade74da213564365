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
  type ResourceRequirements,
  type Service,
  type Unstructured,
} from 'course/kit';

/** Amounts by the names that a quota can limit: `pods`, `requests.cpu`. */
export type Costs = Readonly<Record<string, Amount>>;

const one = parseQuantity('1');

/** What is counted under its own name. Everything can be counted as `count/<resource>.<group>`. */
const counted = [
  'configmaps',
  'persistentvolumeclaims',
  'replicationcontrollers',
  'resourcequotas',
  'secrets',
  'services',
];

/** What an object takes of a quota. Upstream: kubernetes pkg/quota/v1/evaluator/core. */
export function costOf({ group, resource }: ApiResource, object: Unstructured): Costs {
  const costs: Record<string, Amount> = { [countName({ group, resource })]: one };
  if (group !== '') return costs;
  if (counted.includes(resource)) costs[resource] = one;
  if (resource === 'pods') return { ...costs, ...costOfPod(object as Pod) };
  if (resource === 'services') return { ...costs, ...costOfService(object as Service) };
  if (resource === 'persistentvolumeclaims')
    return { ...costs, ...costOfClaim(object as PersistentVolumeClaim) };
  return costs;
}

/** `count/pods`, `count/deployments.apps`. */
export function countName({ group, resource }: Pick<ApiResource, 'group' | 'resource'>): string {
  return `count/${resource}${group && `.${group}`}`;
}

/** A Pod that has ended takes nothing. */
function costOfPod({ spec, status }: Pod): Costs {
  if (status?.phase === 'Succeeded' || status?.phase === 'Failed') return {};
  const total = (which: 'requests' | 'limits') =>
    addAll([spec ? sumOfPod(spec, which) : {}, spec?.overhead ?? {}]);
  return { pods: one, ...nameSizes({ requests: total('requests'), limits: total('limits') }) };
}

/** The most that the containers of a Pod have at one time. Init containers run one after the other, but sidecars go on. */
export function sumOfPod(
  { containers = [], initContainers = [] }: PodSpec,
  which: 'requests' | 'limits',
): Sums {
  let [sidecars, most]: [Sums, Sums] = [{}, {}];
  for (const { resources, restartPolicy } of initContainers) {
    const now = addAll([sidecars, resources?.[which] ?? {}]);
    if (restartPolicy === 'Always') sidecars = now;
    most = takeLarger(most, now);
  }
  const running = addAll([
    sidecars,
    ...containers.map(({ resources }) => resources?.[which] ?? {}),
  ]);
  return takeLarger(running, most);
}

/** The names under which a quota limits requests and limits. */
export function nameSizes({ requests = {}, limits = {} }: Sizes): Costs {
  const plain = ['cpu', 'memory', 'ephemeral-storage'];
  return Object.fromEntries([
    ...Object.entries(requests).flatMap(([name, value]) => [
      [`requests.${name}`, read(value)],
      ...(plain.includes(name) ? [[name, read(value)]] : []),
    ]),
    ...Object.entries(limits).map(([name, value]) => [`limits.${name}`, read(value)]),
  ]);
}

interface Sizes {
  readonly requests?: Readonly<Record<string, Quantity | Amount>> | undefined;
  readonly limits?: ResourceRequirements['limits'] | Readonly<Record<string, Amount>> | undefined;
}

function costOfService({ spec }: Service): Costs {
  const hasPorts = spec?.type === 'NodePort' || spec?.type === 'LoadBalancer';
  // A load balancer can do without them, but for those that somebody has chosen.
  const hasAll = spec?.type === 'NodePort' || spec?.allocateLoadBalancerNodePorts !== false;
  const ports = (spec?.ports ?? []).filter(({ nodePort }) => hasPorts && (hasAll || nodePort));
  return {
    'services.nodeports': parseQuantity(String(ports.length)),
    'services.loadbalancers': parseQuantity(spec?.type === 'LoadBalancer' ? '1' : '0'),
  };
}

function costOfClaim({ spec }: PersistentVolumeClaim): Costs {
  const storage = parseQuantity(spec?.resources?.requests?.storage ?? '0');
  const ofClass = `${spec?.storageClassName}.storageclass.storage.k8s.io`;
  return {
    'requests.storage': storage,
    ...(spec?.storageClassName && {
      [`${ofClass}/requests.storage`]: storage,
      [`${ofClass}/persistentvolumeclaims`]: one,
    }),
  };
}

type Sums = Readonly<Record<string, Amount>>;

export function addAll(all: readonly Readonly<Record<string, Quantity | Amount>>[]): Sums {
  const sums: Record<string, Amount> = {};
  for (const each of all)
    for (const [name, value] of Object.entries(each))
      sums[name] = addQuantities(sums[name] ?? '0', value);
  return sums;
}

function takeLarger(largest: Sums, other: Sums): Sums {
  const isLarger = ([name, value]: [string, Amount]) =>
    compareQuantities(value, largest[name] ?? '0') > 0;
  const changes = Object.entries(other).filter(isLarger);
  return { ...largest, ...Object.fromEntries(changes) };
}

function read(value: Quantity | Amount): Amount {
  return typeof value === 'object' ? value : parseQuantity(value);
}
