import {
  type Amount,
  type ApiResource,
  type Client,
  formatQuantity,
  type Pod,
  parseQuantity,
  type Quantity,
  type ResourceQuota,
  type Unstructured,
} from 'course/kit';
import { nameForClient } from '../../catalog/resource-names.ts';
import { addAll, type Costs, costOf, countName } from './cost.ts';
import { isInScope } from './scopes.ts';

/** What objects of one resource take of a quota now. They are counted anew, so that nothing is too early or too late. */
export function measureUse(client: Client, quota: ResourceQuota, type: ApiResource): Costs {
  const { items } = client.list(nameForClient(type), quota.metadata?.namespace);
  const costs = (items as unknown as Unstructured[])
    .filter((object) =>
      isInScope(quota.spec, type.resource === 'pods' ? (object as Pod) : undefined),
    )
    .map((object) => costOf(type, object));
  return addAll(costs);
}

/** The status of a quota: what it allows, and what is used. `types` are all resources that can be counted. */
export function measureQuota(
  client: Client,
  quota: ResourceQuota,
  types: readonly ApiResource[],
): Required<Pick<NonNullable<ResourceQuota['status']>, 'hard' | 'used'>> {
  const { hard = {} } = quota.spec ?? {};
  const names = Object.keys(hard);
  const counted = types.filter((type) => names.some((name) => isAbout(name, type)));
  const used = addAll(counted.map((type) => measureUse(client, quota, type)));
  return { hard, used: Object.fromEntries(names.map((name) => [name, write(used[name])])) };
}

/** Whether objects of a resource can take something of what a quota limits under this name. */
export function isAbout(name: string, { group, resource }: ApiResource): boolean {
  if (name.startsWith('count/')) return name === countName({ group, resource });
  if (group !== '') return false;
  if (name === 'requests.storage' || name.includes('.storageclass.storage.k8s.io/'))
    return resource === 'persistentvolumeclaims';
  if (/^(cpu|memory|ephemeral-storage|requests\.|limits\.)/.test(name)) return resource === 'pods';
  return name.split('.')[0] === resource;
}

export function write(amount: Amount | undefined): Quantity {
  return formatQuantity(amount ?? parseQuantity('0'));
}
