import { findCluster, openGoalCluster } from '../../../../cluster/index.ts';
import { readCatalog } from '../../../../exercises/index.ts';
import { courseRoot, courseVersion } from '../../../../grader/index.ts';
import { describeDecision, findWorkspace, openProgress } from '../../../../learner/index.ts';
import { connectGoal } from './connect-goal.ts';

/** Timestamps in Kubernetes are rounded down to the second. */
const timestampResolutionMs = 1000;

/**
 * Returns Markdown that says what the learner's code decided during a goal that they've just
 * reached. Returns undefined unless it's a checkpoint's goal.
 */
export async function creditLearner(goal: string, workspace: string): Promise<string | undefined> {
  const exercise = readCatalog(courseRoot).find(({ milestone }) => milestone?.goal === goal);
  const view = exercise && (await (await findCluster(workspace))?.view());
  if (!exercise || !view) return undefined;
  const cluster = await openGoalCluster(goal, await connectGoal({ workspace }));
  const createdAt = (await cluster.get('namespaces', goal))?.metadata?.creationTimestamp;
  if (!createdAt) return undefined;
  const progress = openProgress(findWorkspace({ from: workspace, flag: workspace, courseVersion }));
  return describeDecision(exercise, progress.read(), {
    isOwn: view.parts.some((part) => part.exercise === exercise.id && part.own),
    setUpAt: Date.parse(createdAt) + timestampResolutionMs,
  });
}
