import { openGrader } from '../../grader/index.ts';
import type { RegradePort } from './ports.ts';

/** Regrades the files in the workspace at `root`. Each call opens and closes its own grader. */
export function createRegradePort(root: string): RegradePort {
  return {
    async *regrade(exercises, signal) {
      const grader = await openGrader();
      try {
        for (const exercise of exercises)
          yield await grader.grade({ exercise, root, pointsOnly: true, owner: root, signal });
      } finally {
        await grader.close();
      }
    },
  };
}
