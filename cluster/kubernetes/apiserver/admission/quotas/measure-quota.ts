import {
  type Amount,
  type ApiResource,
  type Client,
  formatQuantity,
  parseQuantity,
  type Quantity,
  type ResourceQuota,
  type Unstructured,
} from 'course/kit';
import { clientResourceName } from '../../catalog/resource-names.ts';
import {
  devicesQuotaSuffix,
  getQuotaUsage,
  objectCountQuotaName,
  type QuotaUsage,
  sumResources,
} from './quota-usage.ts';
import { isInScope } from './scopes.ts';

/**
 * Returns how much of a quota the objects of one resource currently use. Recounts them on every
 * call, so the result is never stale.
 */
export function measureUsage(client: Client, quota: ResourceQuota, type: ApiResource): QuotaUsage {
  const { items } = client.list(clientResourceName(type), quota.metadata?.namespace);
  const usages = (items as unknown as Unstructured[])
    .filter((object) => isInScope(quota.spec, type, object))
    .map((object) => getQuotaUsage(type, object));
  return sumResources(usages);
}

/**
 * Computes a quota's status: its hard limits and current usage. `types` lists all countable
 * resources.
 */
export function measureQuota(
  client: Client,
  quota: ResourceQuota,
  types: readonly ApiResource[],
): Required<Pick<NonNullable<ResourceQuota['status']>, 'hard' | 'used'>> {
  const { hard = {} } = quota.spec ?? {};
  const names = Object.keys(hard);
  const counted = types.filter((type) => names.some((name) => countsTowardQuota(name, type)));
  const used = sumResources(counted.map((type) => measureUsage(client, quota, type)));
  return { hard, used: Object.fromEntries(names.map((name) => [name, formatAmount(used[name])])) };
}

/** Returns true if objects of this resource can count toward the quota resource `name`. */
export function countsTowardQuota(name: string, { group, resource }: ApiResource): boolean {
  if (name.startsWith('count/')) return name === objectCountQuotaName({ group, resource });
  if (name.endsWith(devicesQuotaSuffix))
    return group === 'resource.k8s.io' && resource === 'resourceclaims';
  if (group !== '') return false;
  if (name === 'requests.storage' || name.includes('.storageclass.storage.k8s.io/'))
    return resource === 'persistentvolumeclaims';
  if (/^(cpu|memory|ephemeral-storage|requests\.|limits\.)/.test(name)) return resource === 'pods';
  return name.split('.')[0] === resource;
}

export function formatAmount(amount: Amount | undefined): Quantity {
  return formatQuantity(amount ?? parseQuantity('0'));
}
