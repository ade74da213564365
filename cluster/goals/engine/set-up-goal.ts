import type { Unstructured } from 'course/kit';
import { parseAllDocuments } from 'yaml';
import { MachineFault } from '../../../grader/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import { resourceUrl } from '../../kubernetes/objects/resource-url.ts';
import { clearGoals } from './clear-goals.ts';
import { recordCalls } from './decisions.ts';
import { builtInResources } from './dynamic-objects.ts';
import type { Goal, GoalRules } from './goal.ts';
import { GoalCluster, type GoalConnection } from './goal-cluster.ts';
import { goalLabel, goalObjectsAnnotation } from './goal-label.ts';
import { collectEvidence } from './outage/evidence.ts';
import { explainFailedSetup, requireOwnParts } from './outage/learner-code.ts';
import { withInProgressMarker } from './setup-marker.ts';

/** One of a goal's initial objects, with the URL of the collection to create it in. */
interface PlannedObject {
  readonly object: Unstructured;
  readonly url: string;
  readonly namespaced: boolean;
}

/**
 * Sets up a goal (a practice task) from scratch, after removing any earlier one: creates its
 * namespace and the objects in its objects.yaml, then runs its `prepare` hook. A goal marked
 * `throwaway` breaks the control plane, so it gets a temporary cluster, which uses the learner's
 * files for the exercises in `own`. On failure or abort, it removes what it created and rejects.
 */
export async function setUpGoal(
  { name, objects, throwaway }: Pick<Goal, 'name' | 'objects' | 'throwaway'>,
  rules: GoalRules,
  connection: GoalConnection,
  signal?: AbortSignal,
  own: readonly string[] = [],
): Promise<GoalCluster> {
  await connection.throwaway?.remove();
  const cluster = new GoalCluster(name, withAbortSignal(signal, connection));
  const planned = planObjects(name, objects);
  if (throwaway) await buildOnThrowaway(cluster, planned, rules, own, signal);
  else {
    await clearGoals(connection);
    const build = () => buildGoal(cluster, planned, rules);
    await withInProgressMarker(cluster, build)
      .then(() => signal?.throwIfAborted())
      .catch(async (error) => {
        await clearGoals(connection).catch(() => {});
        throw error;
      });
  }
  return new GoalCluster(name, connection);
}

/**
 * A throwaway cluster needs no in-progress marker: its broken control plane may not accept writes,
 * and it's deleted anyway.
 */
async function buildOnThrowaway(
  cluster: GoalCluster,
  planned: readonly PlannedObject[],
  rules: GoalRules,
  own: readonly string[],
  signal: AbortSignal | undefined,
): Promise<void> {
  const name = cluster.namespace;
  const { throwaway } = cluster.connection;
  if (!throwaway) throw new Error(`the goal ${name} needs a throwaway cluster`);
  try {
    await throwaway.start(name, rules.mistake, own);
    await requireOwnParts(throwaway, own);
    await buildGoal(cluster, planned, rules);
    await requireOwnParts(throwaway, own);
    signal?.throwIfAborted();
  } catch (error) {
    const hasOtherCause =
      signal?.aborted || error instanceof UsageError || error instanceof MachineFault;
    const mayBeOwnParts = own.length > 0 && !hasOtherCause;
    const failure = mayBeOwnParts
      ? await explainFailedSetup(throwaway, name, error as Error)
      : error;
    await throwaway.remove().catch(() => {});
    throw failure;
  }
}

function withAbortSignal(
  signal: AbortSignal | undefined,
  connection: GoalConnection,
): GoalConnection {
  if (!signal) return connection;
  const send: GoalConnection['request'] = async (request) => {
    signal.throwIfAborted();
    return connection.request(request);
  };
  return { ...connection, request: send };
}

async function buildGoal(
  cluster: GoalCluster,
  planned: readonly PlannedObject[],
  { findConflict, prepare, decisions, outage }: GoalRules,
): Promise<void> {
  const conflict = (await checkNameConflicts(cluster, planned)) ?? (await findConflict?.(cluster));
  if (conflict) throw new Error(conflict);
  if (decisions) await recordCalls(cluster, decisions);
  for (const { url, object } of planned)
    if (!(await cluster.request({ method: 'POST', url, body: object })))
      throw new Error(t('{url} is missing', { url }));
  await prepare?.(cluster);
  if (outage) await collectEvidence(cluster, outage.causes);
}

async function checkNameConflicts(
  cluster: GoalCluster,
  planned: readonly PlannedObject[],
): Promise<string | undefined> {
  for (const entry of planned) {
    const { kind, metadata } = entry.object;
    if (!entry.namespaced && (await cluster.request({ method: 'GET', url: urlOf(entry) })))
      return t('you already have a {kind} "{name}", and the goal needs that name.', {
        kind: kind!,
        name: metadata?.name ?? '',
      });
  }
  return undefined;
}

/** Returns the goal's namespace followed by the objects in its objects.yaml. */
function planObjects(name: string, objects: string): PlannedObject[] {
  const planned = parseAllDocuments(objects).map((document) => planObject(name, document.toJS()));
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
