// Which cluster a goal runs on, whose files it uses, and how the learner gets back to it.
import {
  type Goal,
  getThrowawayCluster,
  loadRules,
  openStageFiles,
  runsLearnerFiles,
} from '../../../../cluster/index.ts';
import { readCatalog } from '../../../../exercises/index.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { chooseOwnParts, clusterTarget, type OwnPartsOptions } from '../../own-parts.ts';
import { type ClusterOptions, findWorkspaceRoot } from '../current-cluster.ts';

/** Returns the stage that the learner is in, if any, even if the goal's cluster isn't running. */
export async function findStage(
  { name, throwaway }: Goal,
  workspace: string,
): Promise<number | undefined> {
  const root = throwaway ? (await getThrowawayCluster(workspace)).root : workspace;
  const record = (await openStageFiles(root)).read('stage');
  return record?.goal === name ? record.index : undefined;
}

/** Starts the goal's throwaway cluster if the learner had quit it. Returns whether they had. */
export async function resumeThrowaway(selected: Goal, options: ClusterOptions): Promise<boolean> {
  const throwaway = await getThrowawayCluster(findWorkspaceRoot(options));
  if (!(await throwaway.isSuspended(selected.name))) return false;
  await throwaway.resume(await chooseGoalParts(selected, options));
  return true;
}

/**
 * Returns the exercises that use the learner's file on a goal's throwaway cluster. Only a goal
 * that shows what those files did has any.
 */
export async function chooseGoalParts(
  { name, throwaway }: Goal,
  options: OwnPartsOptions,
): Promise<readonly string[]> {
  if (!throwaway || !runsLearnerFiles(await loadRules(name))) return [];
  return (await chooseOwnParts(clusterTarget, readCatalog(courseRoot), options)).own;
}
