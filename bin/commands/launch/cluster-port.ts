import {
  connectCluster,
  findCluster,
  type Goal,
  readScore,
  startCluster,
} from '../../../cluster/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import type { LearnerContext } from '../../../presenter/index.ts';
import type { ClusterPort } from '../../tui/ports.ts';
import { withOutdatedWarning } from '../cluster/outdated-cluster.ts';
import { chooseOwnParts, clusterTarget } from '../own-parts.ts';
import { findSymptom } from './find-symptom.ts';

/** Gives the terminal UI access to the live cluster of the learner's workspace. */
export function createClusterPort(context: Pick<LearnerContext, 'path'>): ClusterPort {
  return {
    async connect(goal) {
      const root = goal ? await findGoalRoot(goal, context.path) : context.path;
      const isOutdated = (await findCluster(root))?.isOutdated;
      const cluster = await connectCluster(root);
      return cluster && isOutdated ? withOutdatedWarning(cluster) : cluster;
    },
    score: () => readScore(context.path),
    async *playScene(scene, signal) {
      const { playScene } = await import('../scene/play.ts');
      yield* playScene(context.path, scene, signal);
    },
    findSymptom: (exercise, nextStep, signal) =>
      findSymptom({ root: context.path, exercise, nextStep }, signal),
    async start() {
      const own = (
        await chooseOwnParts(clusterTarget, readCatalog(courseRoot), {
          workspace: context.path,
        })
      ).own;
      await startCluster({ root: context.path, own });
    },
  };
}

async function findGoalRoot(goal: Goal, workspace: string): Promise<string> {
  const { openGoal } = await import('../cluster/goal/open-goal.ts');
  return (await openGoal(goal, { workspace })).host.root;
}
