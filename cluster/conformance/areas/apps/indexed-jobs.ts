import type { JobSpec, JobStatus, SuccessPolicyRule } from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { busybox, shellCommand } from '../../pods.ts';
import { makeTemplate } from '../../workloads.ts';
import { createJob, waitForJobFinished } from './jobs.ts';

const failOddIndexes = 'exit $((JOB_COMPLETION_INDEX % 2))';
const finishOnlyFirstIndex = '[ "$JOB_COMPLETION_INDEX" = 0 ] || exec sleep 1000000';

/** Runs a script in an indexed Job, waits for the outcome, and returns the Job's status. */
async function runIndexedJob(
  cluster: ConformanceClient,
  script: string,
  outcome: 'Complete' | 'Failed',
  spec: Partial<JobSpec>,
): Promise<JobStatus> {
  const container = { image: busybox, command: shellCommand(script) };
  const template = makeTemplate('work', container, { restartPolicy: 'Never' });
  const url = await createJob(cluster, { completionMode: 'Indexed', template, ...spec });
  return (await waitForJobFinished(cluster, url, outcome)).status!;
}

/** Verifies that a rule completes a Job with two indexes, and which of them have succeeded. */
async function verifySuccessRule(
  cluster: ConformanceClient,
  script: string,
  rule: SuccessPolicyRule,
  completedIndexes: string,
): Promise<void> {
  const spec = { completions: 2, successPolicy: { rules: [rule] } };
  const status = await runIndexedJob(cluster, script, 'Complete', spec);
  const condition = status.conditions?.find(({ type }) => type === 'SuccessCriteriaMet');
  cluster.expect(condition?.reason, 'SuccessPolicy');
  cluster.expect(status.completedIndexes, completedIndexes);
  cluster.expect([status.active ?? 0, status.ready ?? 0, status.terminating ?? 0], [0, 0, 0]);
}

/** Upstream: test/e2e/apps/job.go. */
export const indexedJobChecks: readonly ConformanceCheck[] = [
  {
    name: 'Job should execute all indexes despite some failing when using backoffLimitPerIndex',
    async run(cluster) {
      const spec = { backoffLimitPerIndex: 1 };
      const status = await runIndexedJob(cluster, failOddIndexes, 'Failed', spec);
      cluster.expect([status.completedIndexes, status.failedIndexes], ['0,2', '1,3']);
      cluster.expect([status.succeeded, status.failed], [2, 4]);
    },
  },
  {
    name: 'Job should mark indexes as failed when the FailIndex action is matched in podFailurePolicy',
    async run(cluster) {
      const rules = [{ action: 'FailIndex', onExitCodes: { operator: 'In', values: [1] } }];
      const spec = { completions: 2, backoffLimitPerIndex: 1, podFailurePolicy: { rules } };
      const status = await runIndexedJob(cluster, failOddIndexes, 'Failed', spec);
      cluster.expect([status.completedIndexes, status.failedIndexes], ['0', '1']);
      cluster.expect([status.succeeded, status.failed], [1, 1]);
    },
  },
  {
    name: 'Job should terminate job execution when the number of failed indexes exceeds maxFailedIndexes',
    async run(cluster) {
      const spec = { parallelism: 1, backoffLimitPerIndex: 0, maxFailedIndexes: 0 };
      const status = await runIndexedJob(cluster, 'exit 1', 'Failed', spec);
      cluster.expect(status.conditions?.at(-1)?.reason, 'MaxFailedIndexesExceeded');
      cluster.expect([status.failedIndexes, status.failed], ['0', 1]);
    },
  },
  {
    name: 'Job with successPolicy should succeeded when all indexes succeeded',
    run: (cluster) => verifySuccessRule(cluster, 'exit 0', { succeededCount: 2 }, '0,1'),
  },
  {
    name: 'Job with successPolicy succeededCount rule should succeeded even when some indexes remain pending',
    run: (cluster) => verifySuccessRule(cluster, finishOnlyFirstIndex, { succeededCount: 1 }, '0'),
  },
  {
    name: 'Job with successPolicy succeededIndexes rule should succeeded even when some indexes remain pending',
    run: (cluster) =>
      verifySuccessRule(cluster, finishOnlyFirstIndex, { succeededIndexes: '0' }, '0'),
  },
];
