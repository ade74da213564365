import {
  findCluster,
  type Goal,
  type GoalRules,
  listDecidingFiles,
  type StageRules,
} from '../../../../cluster/index.ts';

/** Returns the exercises for which a cluster runs the learner's file, or undefined if it's down. */
export async function listRunningFiles(root: string): Promise<string[] | undefined> {
  const view = await findCluster(root)
    .then((running) => running?.view())
    .catch(() => undefined);
  return view?.parts.filter(({ own }) => own).map(({ exercise }) => exercise);
}

/** Returns the exercises among `own` that decide a stage, or else those that the goal is about. */
export function findSuspects(
  { exercises }: Pick<Goal, 'exercises'>,
  rules: GoalRules,
  index: number,
  own: readonly string[],
): string[] {
  const deciding = listDecidingFiles(getStageRules(rules, index), own);
  return deciding.length > 0 ? deciding : own.filter((id) => exercises.includes(id));
}

export function getStageRules(rules: GoalRules, index: number): StageRules | undefined {
  return index === 0 ? rules : rules.laterStages?.[index - 1];
}
