import { setTimeout } from 'node:timers/promises';
import {
  findCluster,
  type GoalConnection,
  getThrowawayCluster,
  openStageFiles,
  type RunningCluster,
  type ThrowawayCluster,
} from '../../../../cluster/index.ts';
import { MachineFault } from '../../../../grader/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { t } from '../../../../text/messages.ts';
import {
  type ClusterOptions,
  findWorkspaceRoot,
  requireUpToDateCluster,
} from '../current-cluster.ts';
import { outdatedClusterError } from '../outdated-cluster.ts';

const pauseMs = 250;

/** Runs a request against one particular cluster. */
type WithCluster = <T>(send: (cluster: RunningCluster) => Promise<T>) => Promise<T>;

/**
 * Connects to the cluster where this workspace's goal runs: the learner's own or a throwaway one.
 * Setting up a goal switches the connection to the right one. A throwaway cluster stops when
 * this process exits. Requests throw UsageError if the cluster isn't running or stops.
 */
export async function connectGoal(
  options: ClusterOptions,
  followsThrowaway = true,
): Promise<GoalConnection> {
  const workspace = findWorkspaceRoot(options);
  const throwaway = await getThrowawayCluster(workspace);
  const ownStore = await openStageFiles(workspace);
  const throwawayStore = await openStageFiles(throwaway.root);
  let isOnThrowaway = false;
  let withCluster: WithCluster;
  const switchCluster = (toThrowaway: boolean): void => {
    isOnThrowaway = toThrowaway;
    withCluster = toThrowaway ? withThrowawayCluster(throwaway) : withOwnCluster(options);
  };
  switchCluster(followsThrowaway && (await throwaway.isRunning()));
  return {
    request: (request) => withCluster((cluster) => cluster.request(request)),
    accessContainer: (request) => withCluster((cluster) => cluster.accessContainer(request)),
    async findHttpsPort() {
      const { addons } = await withCluster((cluster) => cluster.view());
      return addons.find(({ httpsPort }) => httpsPort)?.httpsPort;
    },
    workspace,
    pause: () => setTimeout(pauseMs),
    throwaway: {
      async start(goal, mistake, own) {
        await throwaway.start(goal, mistake, own);
        switchCluster(true);
      },
      async remove() {
        const existed = throwaway.goal !== undefined;
        await throwaway.remove();
        switchCluster(false);
        return existed;
      },
      view: () => withThrowawayCluster(throwaway)((cluster) => cluster.view()),
      backUp: (name) => throwaway.backUp(name),
      canRollBack: (index) => isOnThrowaway && throwaway.canRollBack(index),
      saveStage: (index) => {
        if (isOnThrowaway) throwaway.saveStage(index);
      },
    },
    get stageStore() {
      return isOnThrowaway ? throwawayStore : ownStore;
    },
  };
}

function withOwnCluster(options: ClusterOptions): WithCluster {
  let cluster: Promise<RunningCluster> | undefined;
  return async (send) => {
    cluster ??= requireUpToDateCluster(options);
    return send(await cluster).catch((error: Error) => {
      if (error instanceof MachineFault) throw new UsageError(error.what, error.fix);
      throw new UsageError(
        t('Your cluster has stopped.'),
        t('To restart it, run: npx course cluster up'),
      );
    });
  };
}

/** Looks up the cluster on every request, because restoring a snapshot restarts it. */
function withThrowawayCluster(throwaway: ThrowawayCluster): WithCluster {
  const { goal, root } = throwaway;
  return async (send) => {
    const cluster = await findCluster(root).catch(() => undefined);
    const fix = t('To start the goal again, run: npx course cluster goal {goal}', { goal: goal! });
    if (cluster?.isOutdated) throw outdatedClusterError(cluster);
    const response = cluster && (await send(cluster).catch(() => undefined));
    if (response !== undefined) return response;
    if (throwaway.goal === goal && throwaway.isReleased)
      throw new UsageError(
        t('The throwaway cluster for the "{goal}" goal has stopped.', { goal: goal! }),
        t('To continue later: npx course cluster goal {name}', { name: goal! }),
      );
    if (throwaway.goal === goal) throw new Error(t("it isn't running right now"));
    throw new UsageError(
      t('The throwaway cluster for the "{goal}" goal no longer exists.', { goal: goal! }),
      fix,
    );
  };
}
