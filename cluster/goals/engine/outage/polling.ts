// Trials count polls instead of seconds, so that they give a busy computer more time.
import { t } from '../../../../text/messages.ts';
import { type GoalCluster, pollsPerSecond } from '../goal-cluster.ts';

/** A step of the setup that takes longer than this has failed, even on a busy computer. */
const maxSetupPolls = 480;

/** Wraps a condition for `waitFor`, so that it's only true after that many polls in a row. */
export function holdsFor(polls: number, condition: () => Promise<boolean>): () => Promise<boolean> {
  let streak = 0;
  return async () => {
    streak = (await condition()) ? streak + 1 : 0;
    return streak >= polls;
  };
}

/** Looks for a problem once a second for at least this long, and returns the first one. */
export async function watchFor(
  cluster: GoalCluster,
  seconds: number,
  findProblem: () => Promise<string | undefined>,
): Promise<string | undefined> {
  for (let second = 0; second < seconds; second++) {
    for (let pause = 0; pause < pollsPerSecond; pause++) await cluster.connection.pause();
    const problem = await findProblem();
    if (problem) return problem;
  }
  return undefined;
}

/** Polls until a check passes. Returns its last message if it never does. */
export async function waitUntilPasses(
  cluster: GoalCluster,
  check: () => Promise<string | undefined>,
  maxPolls?: number,
): Promise<string | undefined> {
  let problem: string | undefined;
  await cluster.waitFor(async () => {
    problem = await check();
    return problem === undefined;
  }, maxPolls);
  return problem;
}

/** Polls until a step of the setup is done, and rejects with the check's message if it never is. */
export async function requireStep(
  cluster: GoalCluster,
  check: () => Promise<string | undefined>,
): Promise<void> {
  const problem = await waitUntilPasses(cluster, check, maxSetupPolls);
  if (problem) throw new Error(problem);
}

/** Polls until a symptom of the outage appears, and rejects if it never does. */
export function requireSymptom(
  cluster: GoalCluster,
  hasAppeared: () => Promise<unknown>,
): Promise<void> {
  return requireStep(cluster, async () =>
    (await hasAppeared())
      ? undefined
      : t("the outage didn't begin in time. Try again when your computer is less busy."),
  );
}
