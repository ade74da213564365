import { connectCluster, readScore, startCluster, throwawayOf } from '../../../cluster/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import type { ClusterPort } from '../../tui/ports.ts';
import { chooseOwnParts, clusterTarget } from '../own-parts.ts';
import type { LearnerDesk } from './learner-desk.ts';

/** The running cluster of the learner's workspace. */
export function clusterPort(desk: Pick<LearnerDesk, 'path'>): ClusterPort {
  return {
    connect: async (goal) =>
      connectCluster(goal?.throwaway ? (await throwawayOf(desk.path)).root : desk.path),
    score: () => readScore(desk.path),
    async *playScene(scene, signal) {
      const { playScene } = await import('../scene/play.ts');
      yield* playScene(desk.path, scene, signal);
    },
    async start() {
      const own = chooseOwnParts(clusterTarget, readCatalog(courseRoot), {
        workspace: desk.path,
      }).own;
      await startCluster({ root: desk.path, own });
    },
  };
}
