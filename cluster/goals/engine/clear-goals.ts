import { type ApiResource, apiResources, type PersistentVolume, type Stored } from 'course/kit';
import { namespaceFinalizer } from '../../kubernetes/apiserver/defaults-and-validation/namespaces.ts';
import { type Found, listObjects, listResources, removeObject } from './any-objects.ts';
import { GoalCluster, type GoalConnection } from './goal-cluster.ts';
import { goalLabel, isOfGoal, ownObjectsAnnotation } from './goal-label.ts';
import { changeGoal } from './goal-standing.ts';
import { loadRules } from './load-rules.ts';

/** A finalizer can come back, so what stays for so many looks is removed again, so many times. */
const [looksPerRound, mostRounds] = [12, 10];

/** Removes all that goals have made. It can be cut off at any request, and the next call goes on. */
export async function clearGoals(connection: GoalConnection): Promise<void> {
  const cluster = new GoalCluster('', connection);
  await changeGoal(cluster, async () => {
    const resources = await listResources(cluster);
    const namespaces = await findMarked(cluster, [apiResources.namespaces]);
    for (const namespace of namespaces) await markOwnObjects(cluster, namespace);
    // Webhooks and policies go first, because they can refuse all the rest.
    const guards = resources.filter(({ group }) => group === 'admissionregistration.k8s.io');
    await removeMarked(cluster, guards);
    for (const { metadata } of namespaces) await leave(new GoalCluster(metadata.name, connection));
    await removeNamespaces(connection, resources);
    // A volume can have come while its claim was deleted.
    for (const namespace of namespaces) await markVolumes(cluster, namespace);
    const unplaced = resources.filter(({ namespaced }) => !namespaced);
    await cluster.waitFor(() => areFoldersDeleted(cluster), looksPerRound);
    await removeMarked(cluster, unplaced);
  });
}

async function findMarked(
  cluster: GoalCluster,
  resources: readonly ApiResource[],
): Promise<Found[]> {
  const lists = await Promise.all(resources.map((resource) => listObjects(cluster, resource)));
  return lists.flat().filter(isOfGoal);
}

function markOf({ metadata }: Stored): object {
  return { metadata: { labels: { [goalLabel]: metadata.labels?.[goalLabel] } } };
}

/** Gives the label to the objects that a player has created again. */
async function markOwnObjects(cluster: GoalCluster, namespace: Stored): Promise<void> {
  for (const url of namespace.metadata.annotations?.[ownObjectsAnnotation]?.match(/\S+/g) ?? []) {
    const object = await cluster.request<Stored>({ method: 'GET', url });
    if (object && !isOfGoal(object))
      await cluster.request({ method: 'PATCH', url, body: markOf(namespace) });
  }
}

/** Gives the label to the volumes that were made for its claims. An older one is from a namespace of the learner's with the same name. */
async function markVolumes(cluster: GoalCluster, namespace: Stored): Promise<void> {
  const { name, creationTimestamp: since = '' } = namespace.metadata;
  const change = { ...markOf(namespace), spec: { persistentVolumeReclaimPolicy: 'Delete' } };
  for (const volume of await cluster.list('persistentvolumes')) {
    const isNewer = (volume.metadata.creationTimestamp ?? '') >= since;
    if (isNewer && isProvisioned(volume) && volume.spec?.claimRef?.namespace === name)
      await cluster.patch('persistentvolumes', volume.metadata.name, change);
  }
}

function isProvisioned({ metadata, spec }: Stored<PersistentVolume>): boolean {
  return metadata.name === `pvc-${spec?.claimRef?.uid}`;
}

/** The provisioner deletes the folder of a volume, and then the volume. */
async function areFoldersDeleted(cluster: GoalCluster): Promise<boolean> {
  return !(await cluster.list('persistentvolumes')).filter(isOfGoal).some(isProvisioned);
}

/** A further namespace of a goal has no rules, and neither has a goal of another version of the course. */
async function leave(cluster: GoalCluster): Promise<void> {
  const rules = await loadRules(cluster.namespace).catch(() => undefined);
  await rules?.leave?.(cluster);
}

function removeMarked(cluster: GoalCluster, resources: readonly ApiResource[]): Promise<void> {
  const find = () => findMarked(cluster, resources);
  return removeAll(cluster, find, (object) => removeObject(cluster, object));
}

function removeNamespaces(
  connection: GoalConnection,
  resources: readonly ApiResource[],
): Promise<void> {
  const cluster = new GoalCluster('', connection);
  // Events are many, have no finalizers, and go with their namespace.
  const contents = resources.filter((each) => each.namespaced && each.resource !== 'events');
  return removeAll(
    cluster,
    () => findMarked(cluster, [apiResources.namespaces]),
    (found) => removeNamespace(new GoalCluster(found.metadata.name, connection), found, contents),
  );
}

async function removeNamespace(
  cluster: GoalCluster,
  found: Found,
  contents: readonly ApiResource[],
): Promise<void> {
  // First the namespace: nothing new comes into it then.
  if (!found.metadata.deletionTimestamp) await cluster.delete('namespaces', cluster.namespace);
  await markVolumes(cluster, found);
  const lists = await Promise.all(contents.map((resource) => listObjects(cluster, resource)));
  await Promise.all(lists.flat().map((object) => removeObject(cluster, object)));
  if (found.metadata.finalizers)
    await cluster.patch('namespaces', cluster.namespace, { metadata: { finalizers: null } });
  const namespace = await cluster.get('namespaces', cluster.namespace);
  if (!namespace?.spec?.finalizers?.some((hold) => hold !== namespaceFinalizer)) return;
  const { resourceVersion: _, ...metadata } = namespace.metadata;
  const body = { ...namespace, metadata, spec: { finalizers: [namespaceFinalizer] } };
  await cluster.request({ method: 'PUT', url: `${found.url}/finalize`, body });
}

async function removeAll(
  cluster: GoalCluster,
  find: () => Promise<Found[]>,
  remove: (object: Found) => Promise<void>,
): Promise<void> {
  let left = await find();
  const areGone = async () => {
    left = await find();
    return left.length === 0;
  };
  for (let round = 1; left.length > 0; round++) {
    // The apiserver asks a deleted webhook for a moment longer.
    const results = await Promise.allSettled(left.map(remove));
    const refusal = results.find((result) => result.status === 'rejected');
    if (await cluster.waitFor(areGone, refusal ? 2 : looksPerRound)) return;
    if (round === mostRounds)
      throw (
        refusal?.reason ?? new Error(`${left[0]!.url} from an earlier goal couldn't be deleted.`)
      );
  }
}
