import { type ApiResource, apiResources, type PersistentVolume, type Stored } from 'course/kit';
import { t } from '../../../text/messages.ts';
import { namespaceFinalizer } from '../../kubernetes/apiserver/defaults-and-validation/namespaces.ts';
import { forceDelete, listObjects, listResources, type ObjectWithUrl } from './dynamic-objects.ts';
import { GoalCluster, type GoalConnection } from './goal-cluster.ts';
import { goalLabel, goalObjectsAnnotation, hasGoalLabel } from './goal-label.ts';
import { clearGoalState } from './goal-state.ts';
import { loadRules } from './load-rules.ts';
import { withInProgressMarker } from './setup-marker.ts';

// A finalizer can be added back, so objects that remain after a round of polls are deleted again.
const pollsPerRound = 12;
const maxRounds = 10;

/**
 * Deletes everything that goals (practice tasks set up in the learner's cluster) have created: the
 * namespaces and cluster-scoped objects with the goal label. Admission objects go first, then the
 * namespaces and their contents, and the other cluster-scoped objects last. Safe to interrupt at
 * any request: the next call finishes the job.
 */
export async function clearGoals(connection: GoalConnection): Promise<void> {
  const cluster = new GoalCluster('', connection);
  await withInProgressMarker(cluster, async () => {
    connection.stageStore?.clear();
    await connection.request({ goalTap: 'clear' });
    await clearGoalState(cluster);
    const resources = await listResources(cluster);
    const namespaces = await findLabeled(cluster, [apiResources.namespaces]);
    for (const namespace of namespaces) await labelRecreatedObjects(cluster, namespace);
    // Delete admission webhooks and policies first, because they could reject the other deletions.
    const admissionResources = resources.filter(
      ({ group }) => group === 'admissionregistration.k8s.io',
    );
    await removeLabeled(cluster, admissionResources);
    for (const { metadata } of namespaces)
      await runCleanUpHook(new GoalCluster(metadata.name, connection));
    await removeNamespaces(connection, resources);
    // A volume may have been provisioned while its claim was being deleted.
    for (const namespace of namespaces) await labelVolumes(cluster, namespace);
    const clusterScoped = resources.filter(({ namespaced }) => !namespaced);
    await cluster.waitFor(() => areFoldersDeleted(cluster), pollsPerRound);
    await removeLabeled(cluster, clusterScoped);
  });
}

async function findLabeled(
  cluster: GoalCluster,
  resources: readonly ApiResource[],
): Promise<ObjectWithUrl[]> {
  const lists = await Promise.all(resources.map((resource) => listObjects(cluster, resource)));
  return lists.flat().filter(hasGoalLabel);
}

function goalLabelPatch({ metadata }: Stored): object {
  return { metadata: { labels: { [goalLabel]: metadata.labels?.[goalLabel] } } };
}

/** Adds the goal label to goal objects that the learner has recreated without it. */
async function labelRecreatedObjects(cluster: GoalCluster, namespace: Stored): Promise<void> {
  for (const url of namespace.metadata.annotations?.[goalObjectsAnnotation]?.match(/\S+/g) ?? []) {
    const object = await cluster.request<Stored>({ method: 'GET', url });
    if (object && !hasGoalLabel(object))
      await cluster.request({ method: 'PATCH', url, body: goalLabelPatch(namespace) });
  }
}

/**
 * Adds the goal label to volumes provisioned for the namespace's claims. Skips older volumes, which
 * belong to an earlier learner namespace with the same name.
 */
async function labelVolumes(cluster: GoalCluster, namespace: Stored): Promise<void> {
  const { name, creationTimestamp: createdAt = '' } = namespace.metadata;
  const patch = { ...goalLabelPatch(namespace), spec: { persistentVolumeReclaimPolicy: 'Delete' } };
  for (const volume of await cluster.list('persistentvolumes')) {
    const isNewer = (volume.metadata.creationTimestamp ?? '') >= createdAt;
    if (isNewer && isProvisioned(volume) && volume.spec?.claimRef?.namespace === name)
      await cluster.patch('persistentvolumes', volume.metadata.name, patch);
  }
}

function isProvisioned({ metadata, spec }: Stored<PersistentVolume>): boolean {
  return metadata.name === `pvc-${spec?.claimRef?.uid}`;
}

/**
 * The provisioner deletes a volume's directory before the volume itself, so it's enough to check
 * the volumes.
 */
async function areFoldersDeleted(cluster: GoalCluster): Promise<boolean> {
  return !(await cluster.list('persistentvolumes')).filter(hasGoalLabel).some(isProvisioned);
}

/**
 * Runs the goal's `cleanUp` hook, if it has one. There are no rules for a goal's extra namespaces,
 * or for a goal from another version of the course.
 */
async function runCleanUpHook(cluster: GoalCluster): Promise<void> {
  const rules = await loadRules(cluster.namespace).catch(() => undefined);
  await rules?.cleanUp?.(cluster);
}

function removeLabeled(cluster: GoalCluster, resources: readonly ApiResource[]): Promise<void> {
  const find = () => findLabeled(cluster, resources);
  return removeAll(cluster, find, (object) => forceDelete(cluster, object));
}

function removeNamespaces(
  connection: GoalConnection,
  resources: readonly ApiResource[],
): Promise<void> {
  const cluster = new GoalCluster('', connection);
  // Skip Events: there are many, they have no finalizers, and they're deleted with their namespace.
  const contents = resources.filter((each) => each.namespaced && each.resource !== 'events');
  return removeAll(
    cluster,
    () => findLabeled(cluster, [apiResources.namespaces]),
    (target) =>
      removeNamespace(new GoalCluster(target.metadata.name, connection), target, contents),
  );
}

async function removeNamespace(
  cluster: GoalCluster,
  target: ObjectWithUrl,
  contents: readonly ApiResource[],
): Promise<void> {
  // Delete the namespace first, so that nothing new can be created in it.
  if (!target.metadata.deletionTimestamp) await cluster.delete('namespaces', cluster.namespace);
  await labelVolumes(cluster, target);
  const lists = await Promise.all(contents.map((resource) => listObjects(cluster, resource)));
  await Promise.all(lists.flat().map((object) => forceDelete(cluster, object)));
  if (target.metadata.finalizers)
    await cluster.patch('namespaces', cluster.namespace, { metadata: { finalizers: null } });
  const namespace = await cluster.get('namespaces', cluster.namespace);
  if (!namespace?.spec?.finalizers?.some((finalizer) => finalizer !== namespaceFinalizer)) return;
  const { resourceVersion: _, ...metadata } = namespace.metadata;
  const body = { ...namespace, metadata, spec: { finalizers: [namespaceFinalizer] } };
  await cluster.request({ method: 'PUT', url: `${target.url}/finalize`, body });
}

async function removeAll(
  cluster: GoalCluster,
  find: () => Promise<ObjectWithUrl[]>,
  remove: (object: ObjectWithUrl) => Promise<void>,
): Promise<void> {
  let remaining = await find();
  const areGone = async () => {
    remaining = await find();
    return remaining.length === 0;
  };
  for (let round = 1; remaining.length > 0; round++) {
    // The apiserver keeps calling a deleted webhook for a moment, so deletions may be rejected at
    // first.
    const results = await Promise.allSettled(remaining.map(remove));
    const rejection = results.find((result) => result.status === 'rejected');
    if (await cluster.waitFor(areGone, rejection ? 2 : pollsPerRound)) return;
    if (round === maxRounds)
      throw (
        rejection?.reason ??
        new Error(t("{url} from an earlier goal couldn't be deleted.", { url: remaining[0]!.url }))
      );
  }
}
