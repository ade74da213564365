import type { OwnerReference, Stored } from 'course/kit';
import { t } from '../../../text/messages.ts';
import { resourceUrl } from '../../kubernetes/objects/resource-url.ts';
import { listResources, type ObjectWithUrl } from '../engine/dynamic-objects.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { requireStep } from '../engine/outage/polling.ts';

export type ObjectName = Pick<OwnerReference, 'apiVersion' | 'kind' | 'name'>;

export interface Manifest extends ObjectName {
  readonly owners?: readonly ObjectName[];
  readonly finalizers?: readonly string[];
  readonly spec?: object;
}

/** Returns undefined for a kind that the cluster doesn't serve. */
async function findCollectionUrl(
  cluster: GoalCluster,
  { apiVersion, kind }: ObjectName,
): Promise<string | undefined> {
  const resources = await listResources(cluster);
  const resource = resources.find((each) => each.apiVersion === apiVersion && each.kind === kind);
  return resource && resourceUrl(resource, cluster.namespace);
}

export async function findObject<T extends Stored = Stored>(
  cluster: GoalCluster,
  target: ObjectName,
): Promise<(T & ObjectWithUrl) | undefined> {
  const collection = await findCollectionUrl(cluster, target);
  if (!collection) return undefined;
  const url = `${collection}/${encodeURIComponent(target.name)}`;
  const object = await cluster.request<T>({ method: 'GET', url });
  return object && { ...object, url };
}

/** Creates an object unless it exists. Keeps trying, because a new kind takes a moment to be served. */
export async function createObject(cluster: GoalCluster, manifest: Manifest): Promise<void> {
  const { apiVersion, kind, name, owners = [], finalizers, spec } = manifest;
  const ownerReferences: OwnerReference[] = [];
  for (const owner of owners) {
    const { uid } = (await findObject(cluster, owner))!.metadata;
    ownerReferences.push({ ...owner, uid });
  }
  const body = { apiVersion, kind, metadata: { name, ownerReferences, finalizers }, spec };
  await requireStep(cluster, async () => {
    if (await findObject(cluster, manifest)) return undefined;
    const url = await findCollectionUrl(cluster, manifest);
    const created = url && (await cluster.request({ method: 'POST', url, body }));
    return created ? undefined : t('{url} is missing', { url: url ?? kind });
  });
}

/** Predicts whether the garbage collector would keep an object once these uids are deleted. */
export async function survives(
  cluster: GoalCluster,
  object: Stored | undefined,
  deleted: readonly string[] = [],
  visited: readonly string[] = [],
): Promise<boolean> {
  if (!object) return false;
  const { uid, deletionTimestamp, ownerReferences = [] } = object.metadata;
  if (deletionTimestamp || deleted.includes(uid)) return false;
  if (ownerReferences.length === 0 || visited.includes(uid)) return true;
  for (const reference of ownerReferences) {
    // An owner of an unknown kind can't be looked up, so it never counts as gone.
    if (!(await findCollectionUrl(cluster, reference))) return true;
    const owner = await findObject(cluster, reference);
    if (owner?.metadata.uid !== reference.uid) continue;
    if (await survives(cluster, owner, deleted, [...visited, uid])) return true;
  }
  return false;
}
