import type { Pod, ReplicaSet } from 'course/kit';
import { ReplicaSetController } from '#exercise/controllers/replicaset';
import type { InitialState } from '../describe.ts';
import { World } from '../world.ts';

/** Creates a fake cluster that runs the learner's controller. */
export const createWorld = (initialState: InitialState) =>
  new World(ReplicaSetController, initialState);

/**
 * Like `createWorld`, but a failure also shows what `claimOf` returns for the first ReplicaSet and
 * each Pod in the default namespace.
 */
export function createClaimingWorld(initialState: InitialState): World {
  const { replicaSets: [set] = [], pods = [] } = initialState;
  const world = createWorld(initialState);
  const defaultNamespacePods = pods.filter(
    ({ metadata }) => (metadata?.namespace ?? 'default') === 'default',
  );
  world.attachLog(() => defaultNamespacePods.flatMap((pod) => describeClaim(set!, pod)));
  return world;
}

/**
 * Infers the result of `claimOf`, which isn't exported, by syncing a cluster that contains only
 * this Pod.
 */
function describeClaim(set: ReplicaSet, pod: Pod): string[] {
  const isolated = new World(ReplicaSetController, { replicaSets: [set], pods: [pod] }, false);
  try {
    isolated.sync();
  } catch {
    return [];
  }
  const isPatched = isolated.cluster.writes.some(({ verb }) => verb === 'patch');
  const isCounted = isolated.status()?.replicas === 1;
  // A ReplicaSet that is being deleted neither adopts nor releases Pods.
  const unclaimed = set.metadata?.deletionTimestamp ? 'not "count"' : '"leave"';
  const [ifCounted, ifNotCounted] = isPatched ? ['"adopt"', '"release"'] : ['"count"', unclaimed];
  return [`claimOf(web, ${pod.metadata?.name}) -> ${isCounted ? ifCounted : ifNotCounted}`];
}
