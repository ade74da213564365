// While a checkpoint's goal is in progress, the cluster records the calls to the learner's file, as
// it does for a scene. Afterward, the goal picks the calls that decided the outcome.
import type { ApiError } from 'course/kit';
import type { Call, CallSummary } from '#scene';
import type { GoalCluster } from './goal-cluster.ts';

/** A call that threw. Only an `ApiError` has a status. */
export interface FailedCall<Args = unknown> extends Pick<Call<Args>, 'name' | 'args'> {
  readonly thrown: Partial<Pick<ApiError, 'status'>>;
}

/** Which calls a goal records, and how it describes them. */
export interface Decisions<RecordedCall extends Call<unknown> = Call<unknown>> {
  readonly exercise: string;
  /** The functions and methods to record. */
  readonly listens: readonly string[];
  /** Only calls that mention this text are kept. Defaults to the goal's name. */
  readonly about?: string;
  /**
   * Describes the calls that mattered. `calls` is oldest first, and lacks any from before the
   * cluster last restarted, so an entry of the result may be undefined. The calls that threw are
   * only in `failedCalls`.
   */
  summarize(
    calls: readonly RecordedCall[],
    cluster: GoalCluster,
    failedCalls: readonly FailedCall<RecordedCall['args']>[],
  ): Promise<readonly (CallSummary | undefined)[]>;
}

/** Starts or continues the recording. */
export async function recordCalls(
  { connection, namespace }: GoalCluster,
  { exercise, listens, about = namespace }: Decisions,
): Promise<void> {
  await connection.request({ goalTap: { calls: { [exercise]: listens }, about } });
}

/** Stops the recording and summarizes it. A reference solution's calls are never recorded. */
export async function readDecisions(
  cluster: GoalCluster,
  decisions: Decisions,
): Promise<CallSummary[]> {
  const response = await cluster.connection.request({ goalTap: 'stop' });
  const recorded = 'told' in response ? (response.told as string[]) : [];
  const all = recorded.map((text): Call | FailedCall => JSON.parse(text));
  const calls = all.filter((call) => 'wrote' in call);
  const failedCalls = all.filter((call) => 'thrown' in call);
  const summaries = await decisions.summarize(calls, cluster, failedCalls);
  return summaries.filter((summary) => summary !== undefined);
}
