import { setTimeout } from 'node:timers/promises';
import {
  findCluster,
  type GoalConnection,
  type RunningCluster,
  type ThrowawayCluster,
  throwawayOf,
} from '../../../../cluster/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { type ClusterOptions, findWorkspaceRoot, requireCluster } from '../current-cluster.ts';

const pauseMs = 250;

/** Asks the cluster for something. */
type Reach = <T>(ask: (cluster: RunningCluster) => Promise<T>) => Promise<T>;

/**
 * Reaches the cluster in which the goal of this workspace is played: its own, or a throwaway cluster. Setting a goal up leads it to
 * the right one. A throwaway cluster goes when this process ends. Requests throw UsageError when the cluster does not run, or stops.
 */
export async function connectGoal(options: ClusterOptions): Promise<GoalConnection> {
  const throwaway = await throwawayOf(findWorkspaceRoot(options));
  let reach = (await throwaway.isRunning()) ? reachThrowaway(throwaway) : reachOwn(options);
  return {
    ask: (request) => reach((cluster) => cluster.request(request)),
    inside: (request) => reach((cluster) => cluster.accessContainer(request)),
    async findHttpsPort() {
      const { addons } = await reach((cluster) => cluster.view());
      return addons.find(({ httpsPort }) => httpsPort)?.httpsPort;
    },
    pause: () => setTimeout(pauseMs),
    throwaway: {
      async start(goal, mistake) {
        await throwaway.start(goal, mistake);
        reach = reachThrowaway(throwaway);
      },
      async remove() {
        const wasThere = throwaway.goal !== undefined;
        await throwaway.remove();
        reach = reachOwn(options);
        return wasThere;
      },
      backUp: (name) => throwaway.backUp(name),
    },
  };
}

function reachOwn(options: ClusterOptions): Reach {
  let cluster: ReturnType<typeof requireCluster> | undefined;
  return async (ask) => {
    cluster ??= requireCluster(options, findWorkspaceRoot(options));
    return ask(await cluster).catch(() => {
      throw new UsageError(
        'Your cluster has stopped.',
        'To restart it, run: npx course cluster up',
      );
    });
  };
}

/** It looks for the cluster at each request, because a restore starts it again. */
function reachThrowaway(throwaway: ThrowawayCluster): Reach {
  const { goal, root } = throwaway;
  return async (ask) => {
    const answer = await findCluster(root)
      .then((cluster) => cluster && ask(cluster))
      .catch(() => undefined);
    if (answer !== undefined) return answer;
    if (throwaway.goal === goal) throw new Error("it isn't running right now");
    throw new UsageError(
      `The throwaway cluster for the "${goal}" goal no longer exists.`,
      `To start the goal again, run: npx course cluster goal ${goal}`,
    );
  };
}
