import type { Unstructured } from 'course/kit';
import { parseAllDocuments } from 'yaml';
import { t } from '../../../text/messages.ts';
import { resourceUrl } from '../../kubernetes/objects/resource-url.ts';
import { builtInResources } from './dynamic-objects.ts';
import type { GoalCluster } from './goal-cluster.ts';
import { goalLabel, goalObjectsAnnotation } from './goal-label.ts';

/** One of a goal's initial objects, with the URL of the collection to create it in. */
interface PlannedObject {
  readonly object: Unstructured;
  readonly url: string;
  readonly namespaced: boolean;
}

/** Says which of the learner's objects has a name that one of the goal's stages needs, if any. */
export async function findNameConflict(
  cluster: GoalCluster,
  manifests: readonly string[],
): Promise<string | undefined> {
  for (const entry of planGoal(cluster.namespace, manifests)) {
    const { kind, metadata } = entry.object;
    if (!entry.namespaced && (await exists(cluster, entry)))
      return t('you already have a {kind} "{name}", and the goal needs that name.', {
        kind: kind!,
        name: metadata?.name ?? '',
      });
  }
  return undefined;
}

/** Creates the goal's namespace and its first stage's objects. `manifests` has one entry per stage. */
export async function createGoalObjects(
  cluster: GoalCluster,
  manifests: readonly string[],
): Promise<void> {
  const [namespace] = planGoal(cluster.namespace, manifests);
  for (const entry of [namespace!, ...planManifest(cluster.namespace, manifests[0]!)])
    await create(cluster, entry);
}

/** Skips the objects that exist, because an earlier attempt may have been interrupted. */
export async function createStageObjects(cluster: GoalCluster, manifest: string): Promise<void> {
  for (const entry of planManifest(cluster.namespace, manifest)) {
    if (!(await exists(cluster, entry))) await create(cluster, entry);
  }
}

async function exists(cluster: GoalCluster, entry: PlannedObject): Promise<boolean> {
  return (await cluster.request({ method: 'GET', url: urlOf(entry) })) !== undefined;
}

async function create(cluster: GoalCluster, { url, object }: PlannedObject): Promise<void> {
  if (!(await cluster.request({ method: 'POST', url, body: object })))
    throw new Error(t('{url} is missing', { url }));
}

function planManifest(goal: string, manifest: string): PlannedObject[] {
  return parseAllDocuments(manifest).map((document) => planObject(goal, document.toJS()));
}

/** Returns the goal's namespace followed by the objects of all its stages. */
function planGoal(name: string, manifests: readonly string[]): PlannedObject[] {
  const planned = manifests.flatMap((manifest) => planManifest(name, manifest));
  const urls = planned.filter(({ namespaced }) => !namespaced).map(urlOf);
  const annotations = urls.length > 0 && {
    annotations: { [goalObjectsAnnotation]: urls.join(' ') },
  };
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name, ...annotations } };
  return [planObject(name, namespace), ...planned];
}

/**
 * Namespaced objects default to the goal's namespace. Cluster-scoped objects get the goal label.
 */
function planObject(goal: string, object: Unstructured): PlannedObject {
  const { apiVersion, kind, metadata = {} } = object;
  const resource = builtInResources.find(
    (entry) => entry.apiVersion === apiVersion && entry.kind === kind,
  );
  if (!resource)
    throw new Error(`objects.yaml has a ${kind} in ${apiVersion}, which the cluster doesn't serve`);
  const { namespaced } = resource;
  const labels = { ...metadata.labels, [goalLabel]: goal };
  return {
    object: namespaced ? object : { ...object, metadata: { ...metadata, labels } },
    url: resourceUrl(resource, metadata.namespace ?? goal),
    namespaced,
  };
}

function urlOf({ url, object }: PlannedObject): string {
  return `${url}/${object.metadata?.name}`;
}
