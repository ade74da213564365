import { MachineFault } from '../../../grader/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { clearGoals } from './clear-goals.ts';
import { listDecidingFiles, recordCalls } from './decisions.ts';
import type { Goal, GoalRules } from './goal.ts';
import { GoalCluster, type GoalConnection } from './goal-cluster.ts';
import { createGoalObjects, findNameConflict } from './goal-objects.ts';
import { collectEvidence } from './outage/evidence.ts';
import { explainFailedSetup, NeedsReferences, requireOwnParts } from './outage/learner-code.ts';
import { withInProgressMarker } from './setup-marker.ts';

type GoalSetup = Pick<Goal, 'name' | 'objects' | 'laterStages' | 'throwaway'>;

export interface SetUpOptions {
  readonly signal?: AbortSignal | undefined;
  /** The exercises for which a throwaway cluster uses the learner's file. */
  readonly own?: readonly string[];
  readonly onProgress?: (progress: string) => void;
}

/**
 * Sets up a goal (a practice task) from scratch, after removing any earlier one: creates its
 * namespace and the objects in its objects.yaml, then runs its `prepare` hook. A goal marked
 * `throwaway` breaks the control plane, so it gets a temporary cluster. On failure or abort, it
 * removes what it created and rejects.
 */
export async function setUpGoal(
  { name, objects, laterStages = [], throwaway }: GoalSetup,
  rules: GoalRules,
  connection: GoalConnection,
  { signal, own = [], onProgress = () => {} }: SetUpOptions = {},
): Promise<GoalCluster> {
  await connection.throwaway?.remove();
  const cluster = new GoalCluster(name, withAbortSignal(signal, connection));
  const manifests = [objects, ...laterStages.map((stage) => stage.objects)];
  const build = () => buildGoal(cluster, manifests, rules, onProgress);
  if (throwaway) await buildOnThrowaway(cluster, build, rules, own, signal);
  else {
    await clearGoals(connection);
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
  build: () => Promise<void>,
  rules: GoalRules,
  own: readonly string[],
  signal: AbortSignal | undefined,
): Promise<void> {
  const name = cluster.namespace;
  const { throwaway } = cluster.connection;
  if (!throwaway) throw new Error(`the goal ${name} needs a throwaway cluster`);
  try {
    await throwaway.start(name, rules.mistake, own);
    await requireOwnParts(cluster.connection, own);
    await build();
    await requireOwnParts(cluster.connection, own);
    signal?.throwIfAborted();
  } catch (error) {
    if (error instanceof NeedsReferences && own.length > 0)
      return buildOnThrowaway(cluster, build, rules, [], signal);
    const hasOtherCause =
      signal?.aborted || error instanceof UsageError || error instanceof MachineFault;
    const mayBeOwnParts = own.length > 0 && !hasOtherCause;
    const failure = mayBeOwnParts
      ? await explainFailedSetup(throwaway, name, error as Error, listDecidingFiles(rules, own))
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
  return {
    ...connection,
    request: send,
    // Starting a throwaway cluster changes the store, so a copy would be out of date.
    get stageStore() {
      return connection.stageStore;
    },
  };
}

async function buildGoal(
  cluster: GoalCluster,
  manifests: readonly string[],
  { findConflict, prepare, decisions, causes, laterStages }: GoalRules,
  onProgress: (progress: string) => void,
): Promise<void> {
  const conflict = (await findNameConflict(cluster, manifests)) ?? (await findConflict?.(cluster));
  if (conflict) throw new Error(conflict);
  await recordCalls(cluster, decisions);
  await createGoalObjects(cluster, manifests);
  await prepare?.(cluster, onProgress);
  await collectEvidence(cluster, causes);
  const { namespace: goal, connection } = cluster;
  if (laterStages) connection.stageStore?.write('stage', { goal, index: 0, state: 'open' });
}
