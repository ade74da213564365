import type { Unstructured } from 'course/kit';
import { parseAllDocuments } from 'yaml';
import { resourceUrl } from '../../kubernetes/objects/resource-url.ts';
import { clearGoals } from './clear-goals.ts';
import { builtInResources } from './dynamic-objects.ts';
import type { Goal, GoalRules } from './goal.ts';
import { GoalCluster, type GoalConnection } from './goal-cluster.ts';
import { goalLabel, ownObjectsAnnotation } from './goal-label.ts';
import { changeGoal } from './goal-standing.ts';

/** An object that a goal begins with, and the collection in which it is created. */
interface Planned {
  readonly object: Unstructured;
  readonly url: string;
  readonly namespaced: boolean;
}

/**
 * Sets a goal up from the start, in a namespace of its own. What an earlier goal has left is removed.
 * If it fails, or `signal` ends it, it removes what it has made and rejects.
 */
export async function setUpGoal(
  { name, objects, throwaway }: Pick<Goal, 'name' | 'objects' | 'throwaway'>,
  rules: GoalRules,
  connection: GoalConnection,
  signal?: AbortSignal,
): Promise<GoalCluster> {
  await connection.throwaway?.remove();
  await (throwaway ? startThrowaway(name, rules, connection) : clearGoals(connection));
  const cluster = new GoalCluster(name, endWith(signal, connection));
  const build = () => buildGoal(cluster, planObjects(name, objects), rules);
  // A broken control plane takes no more writes, and nobody keeps that cluster.
  await (throwaway ? build() : changeGoal(cluster, build)).catch(async (error) => {
    await (throwaway ? connection.throwaway?.remove() : clearGoals(connection))?.catch(() => {});
    throw error;
  });
  return new GoalCluster(name, connection);
}

function startThrowaway(
  name: string,
  { mistake }: GoalRules,
  { throwaway }: GoalConnection,
): Promise<void> {
  if (!throwaway) throw new Error(`the goal ${name} needs a throwaway cluster`);
  return throwaway.start(name, mistake);
}

function endWith(signal: AbortSignal | undefined, connection: GoalConnection): GoalConnection {
  if (!signal) return connection;
  const ask: GoalConnection['ask'] = async (request) => {
    signal.throwIfAborted();
    return connection.ask(request);
  };
  return { ...connection, ask };
}

async function buildGoal(
  cluster: GoalCluster,
  planned: readonly Planned[],
  { tellObstacle, prepare }: GoalRules,
): Promise<void> {
  const obstacle = (await tellTakenName(cluster, planned)) ?? (await tellObstacle?.(cluster));
  if (obstacle) throw new Error(obstacle);
  for (const { url, object } of planned)
    if (!(await cluster.request({ method: 'POST', url, body: object })))
      throw new Error(`${url} is missing`);
  await prepare?.(cluster);
}

async function tellTakenName(
  cluster: GoalCluster,
  planned: readonly Planned[],
): Promise<string | undefined> {
  for (const each of planned) {
    const { kind, metadata } = each.object;
    if (!each.namespaced && (await cluster.request({ method: 'GET', url: urlOf(each) })))
      return `you already have a ${kind} "${metadata?.name}", and the goal needs that name.`;
  }
  return undefined;
}

/** The goal's namespace, and then what its objects.yaml has. */
function planObjects(name: string, objects: string): Planned[] {
  const planned = parseAllDocuments(objects).map((document) => planObject(name, document.toJS()));
  const urls = planned.filter(({ namespaced }) => !namespaced).map(urlOf);
  const own = urls.length > 0 && { annotations: { [ownObjectsAnnotation]: urls.join(' ') } };
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name, ...own } };
  return [planObject(name, namespace), ...planned];
}

/** In the goal's namespace, unless it names another one. Without a namespace, it gets the goal's label. */
function planObject(goal: string, object: Unstructured): Planned {
  const { apiVersion, kind, metadata = {} } = object;
  const resource = builtInResources.find(
    (each) => each.apiVersion === apiVersion && each.kind === kind,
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

function urlOf({ url, object }: Planned): string {
  return `${url}/${object.metadata?.name}`;
}
