// The two places where a goal can run. `openGoalHome` chooses one, so nothing else has to ask which.
import {
  clearGoals,
  findCluster,
  type Goal,
  type GoalConnection,
  getThrowawayCluster,
  isGoalSetUp,
  openGoalCluster,
  type ThrowawayCluster,
} from '../../../../cluster/index.ts';
import { getGoalLifetime } from '../../../../content/index.ts';
import { readCatalog } from '../../../../exercises/index.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { t } from '../../../../text/messages.ts';
import { chooseOwnParts, clusterTarget, type OwnPartsOptions } from '../../own-parts.ts';
import {
  type ClusterOptions,
  findWorkspaceRoot,
  requireUpToDateCluster,
} from '../current-cluster.ts';
import { connectGoal } from './connect-goal.ts';

export interface HomeOptions extends ClusterOptions {
  readonly references?: boolean;
  /** Starts the learner's own cluster. Without it, a goal that needs that cluster throws instead. */
  readonly startCluster?: () => Promise<void>;
}

/** The cluster that a goal runs on. */
export interface GoalHome {
  readonly root: string;
  /** The clusters whose goals are discarded when this one is set up. */
  readonly replacedRoots: readonly string[];
  connect(): Promise<GoalConnection>;
  /** Runs a setup, and passes it the exercises that use the learner's file. */
  setUp(build: (own: readonly string[]) => Promise<unknown>): Promise<void>;
  /** Whether the goal is set up on the running cluster that commands go to. */
  isReady(): Promise<boolean>;
  /** Whether the goal's throwaway cluster is waiting for the learner to come back. */
  isSuspended(): Promise<boolean>;
  /** Makes the goal ready, if it was kept. */
  resume(): Promise<void>;
  /** Takes the cluster back to the moment before stage `index` was set up. */
  rollBack(index: number): Promise<void>;
  /** Stops whatever only runs while the learner is there. A finished goal's cluster isn't kept. */
  release(isFinished: boolean): Promise<void>;
  remove(): Promise<void>;
}

export async function openGoalHome(goal: Goal, options: HomeOptions): Promise<GoalHome> {
  const throwaway = await getThrowawayCluster(findWorkspaceRoot(options));
  const open = getGoalLifetime(goal) === 'own-cluster' ? openOwnHome : openThrowawayHome;
  return open(goal, throwaway, options);
}

function openOwnHome({ name }: Goal, throwaway: ThrowawayCluster, options: HomeOptions): GoalHome {
  const root = findWorkspaceRoot(options);
  const connect = () => connectGoal(options, false);
  const isSetUp = async () => isGoalSetUp(await openGoalCluster(name, await connect()));
  const requireCluster = async () => {
    if (options.references)
      throw new UsageError(
        t("This goal runs on your own cluster, so --references doesn't apply."),
        t('Stop your cluster, then run: npx course cluster up --references'),
      );
    if (options.startCluster && !(await findCluster(root))) await options.startCluster();
    await requireUpToDateCluster(options);
  };
  return {
    root,
    replacedRoots: [root, throwaway.root],
    connect,
    async setUp(build) {
      await requireCluster();
      await build([]);
    },
    isReady: async () => !(await throwaway.isRunning()) && isSetUp(),
    isSuspended: async () => false,
    async resume() {
      await requireCluster();
      if (await isSetUp()) await throwaway.release();
    },
    async rollBack() {
      throw new UsageError(
        t('This goal runs on your own cluster, which the course never rolls back.'),
        t('To start over, run `npx course cluster goal {name} --restart`.', { name }),
      );
    },
    release: async () => {},
    async remove() {
      const { throwaway: _, ...ownOnly } = await connect();
      await clearGoals(ownOnly);
    },
  };
}

function openThrowawayHome(
  goal: Goal,
  throwaway: ThrowawayCluster,
  options: HomeOptions,
): GoalHome {
  const { name } = goal;
  const chooseParts = () => chooseGoalParts(goal, options);
  return {
    root: throwaway.root,
    replacedRoots: [throwaway.root],
    connect: () => connectGoal(options),
    async setUp(build) {
      await build(await chooseParts());
      if (getGoalLifetime(goal) === 'saved') throwaway.makeResumable();
    },
    // Its control plane may be too broken to respond, so don't query it.
    isReady: async () => throwaway.goal === name && throwaway.isRunning(),
    isSuspended: () => throwaway.isSuspended(name),
    async resume() {
      if (await throwaway.isSuspended(name)) await throwaway.resume(await chooseParts());
    },
    async rollBack(index) {
      if (!throwaway.canRollBack(index))
        throw new UsageError(
          t("The course has no copy of the cluster from this stage's beginning."),
          t('To start over, run `npx course cluster goal {name} --restart`.', { name }),
        );
      await throwaway.rollBack(index, await chooseParts());
    },
    async release(isFinished) {
      if (throwaway.goal !== name || throwaway.isWatchedElsewhere) return;
      await (isFinished ? throwaway.remove() : throwaway.release());
    },
    async remove() {
      if (throwaway.goal === name) await throwaway.remove();
    },
  };
}

/**
 * Returns the exercises that use the learner's file on a goal's throwaway cluster. Only checkpoints
 * and outages have any.
 */
export async function chooseGoalParts(
  goal: Goal,
  options: OwnPartsOptions,
): Promise<readonly string[]> {
  if (getGoalLifetime(goal) !== 'saved') return [];
  return (await chooseOwnParts(clusterTarget, readCatalog(courseRoot), options)).own;
}
