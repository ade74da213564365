// The parts of a goal's life that take time, and that the learner may interrupt.
import { t } from '../../../../text/messages.ts';
import { listDecidingFiles, listDecisions, readDecisions, recordCalls } from '../decisions.ts';
import { type Goal, type GoalRules, getStageRules } from '../goal.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { createGoalObjects, createStageObjects, findNameConflict } from '../goal-objects.ts';
import { collectEvidence } from '../outage/evidence.ts';
import { explainFailedSetup, requireOwnParts, trackOwnParts } from '../outage/learner-code.ts';
import { CannotTestError } from '../trials/cannot-test.ts';
import { makeAbortable } from './abortable.ts';
import type { GoalHost } from './goal-host.ts';
import type { WorkState } from './goal-machine.ts';

const timeoutMinutes = 3;
/** The slowest check watches a Pod for just over a minute. */
const checkTimeoutSeconds = 120;
const cleanUpTimeoutMs = 20_000;

/** A goal in one of its stages. */
interface StageContext {
  readonly goal: Pick<Goal, 'objects' | 'laterStages'>;
  readonly rules: GoalRules;
  readonly host: GoalHost;
  readonly index: number;
}

interface WorkContext extends StageContext {
  /** Its requests reject once the work has been interrupted, or has lost the lock. */
  readonly cluster: GoalCluster;
  readonly report: (progress: string) => void;
}

/** What has to be done in each state. It rejects with the reason if it fails. */
export const goalWork: Record<WorkState, (context: WorkContext) => Promise<void>> = {
  async starting(context) {
    const { host, rules, cluster } = context;
    const own = await host.boot();
    try {
      await requireOwnParts(host.cluster.connection, own);
      await setUpFirstStage(context);
      await requireOwnParts(host.cluster.connection, own);
    } catch (error) {
      throw await explainFailedSetup(cluster, error as Error, own, listDecidingFiles(rules, own));
    }
  },

  trial: ({ rules, index, cluster, report }) =>
    runWithTimeout(cluster, rules.trialMinutes ?? timeoutMinutes, (bounded) =>
      getStageRules(rules, index).trial!(bounded, report).catch((cause: Error) => {
        if (cause instanceof CannotTestError) throw cause;
        const message = t('The cluster returned an error: {message}', { message: cause.message });
        throw new CannotTestError(message, { cause });
      }),
    ),

  preparing: ({ goal, rules, index, cluster, report }) =>
    runWithTimeout(cluster, timeoutMinutes, async (bounded) => {
      const { prepare, decisions } = getStageRules(rules, index + 1);
      await recordCalls(bounded, decisions);
      await createStageObjects(bounded, goal.laterStages?.[index]?.objects ?? '');
      await prepare?.(bounded, report);
      return undefined;
    }),

  restoring: ({ host, index }) => host.restore(index + 1),
};

async function setUpFirstStage({ goal, rules, cluster, report }: WorkContext): Promise<void> {
  const { findConflict, prepare, decisions, causes } = rules;
  const manifests = [goal, ...(goal.laterStages ?? [])].map((stage) => stage.objects);
  const conflict = (await findNameConflict(cluster, manifests)) ?? (await findConflict?.(cluster));
  if (conflict) throw new Error(conflict);
  await recordCalls(cluster, decisions);
  await createGoalObjects(cluster, manifests);
  await prepare?.(cluster, report);
  await collectEvidence(cluster, causes);
}

/** Rejects with the failure that `run` returns, or because it took too long. */
async function runWithTimeout(
  cluster: GoalCluster,
  minutes: number,
  run: (cluster: GoalCluster) => Promise<string | undefined>,
): Promise<void> {
  const timeout = AbortSignal.timeout(minutes * 60_000);
  const failure = await run(makeAbortable(cluster, timeout)).catch((error: Error) => error);
  // The goal's code may have caught the timeout's error, so its own result doesn't count.
  if (timeout.aborted)
    throw new CannotTestError(t("It didn't finish within {minutes} minutes.", { minutes }));
  if (failure !== undefined) throw typeof failure === 'string' ? new Error(failure) : failure;
}

/** Returns what the stage still needs. */
export function checkStage({ rules, host, index }: StageContext): Promise<string | undefined> {
  const message = t(
    "The check didn't finish within {seconds} seconds, so it can't tell whether you've reached the goal. To check on your cluster, run `npx course cluster status`.",
    { seconds: checkTimeoutSeconds },
  );
  const { promise, resolve } = Promise.withResolvers<string>();
  const timer = setTimeout(resolve, checkTimeoutSeconds * 1000, message).unref();
  const missing = getStageRules(rules, index).check(host.cluster);
  return Promise.race([missing, promise]).finally(() => clearTimeout(timer));
}

/** Ignores errors, because the stage's check reports a service that is still down. */
export async function stopTrigger({ rules, host, index }: StageContext): Promise<void> {
  const cluster = makeAbortable(host.cluster, AbortSignal.timeout(cleanUpTimeoutMs));
  await getStageRules(rules, index)
    .stopTrigger?.(cluster)
    .catch(() => {});
  await collectEvidence(host.cluster, rules.causes);
}

/** Reads a completed stage's calls now, because the next one changes the objects they refer to. */
export async function saveCalls({ rules, host, index }: StageContext): Promise<void> {
  const all = listDecisions(getStageRules(rules, index));
  const finished = all.filter((each) => !listDecisions(rules.laterStages?.[index]).includes(each));
  const cluster = makeAbortable(host.cluster, AbortSignal.timeout(cleanUpTimeoutMs));
  const calls = await readDecisions(cluster, finished).catch(() => []);
  await trackOwnParts(cluster.connection).catch(() => {});
  host.store.write('calls', [...(host.store.read('calls') ?? []), ...calls]);
  if (finished.length === all.length)
    await cluster.connection.request({ goalTap: 'clear' }).catch(() => {});
}
