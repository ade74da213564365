// The third stage: admission stops the bot from deleting Jobs that aren't done.
import type { AdmissionPlugin, AdmissionRequest, Job, StringMap } from 'course/kit';
import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { CannotTestError } from '../engine/trials/cannot-test.ts';
import { withTrialPod } from '../engine/trials/trial-pod.ts';
import { checkPermissions } from './authorization.ts';
import { botImage, botUser, namespace, readRound } from './bot.ts';

type CheckCall = Call<[readonly AdmissionPlugin[], AdmissionRequest], undefined>;

/**
 * Starts the names of the test's Pods and Jobs. It sorts before `payroll`, because a
 * `deletecollection` stops at the first rejection.
 */
const trialPrefix = 'course-trial-';

const decisions: Decisions<CheckCall> = {
  exercise: 'apiserver/admission',
  listens: ['checkObject'],
  about: botUser,
  async summarize(calls, _, failedCalls) {
    const isDeletion = ({ args }: Pick<CheckCall, 'args'>) => args[1].operation === 'DELETE';
    const admitted = calls.findLast(isDeletion);
    const rejected = failedCalls.findLast(isDeletion);
    return [
      admitted && {
        asked: formatCall(admitted.args),
        answered: 'undefined',
        meaning: t('Your chain ran for each Job, and no plugin objected to this one.'),
      },
      rejected && {
        asked: formatCall(rejected.args),
        answered: `throw ApiError ${rejected.thrown.status?.code}`,
        meaning: t("RBAC had allowed this request, but your chain passed on a plugin's rejection."),
      },
    ];
  },
};

export const admissionStage: StageRules = {
  async prepare(cluster) {
    await cluster.patch('deployments', 'bot', { spec: { replicas: 0 } });
    await restoreJobs(cluster);
  },
  check: checkPermissions,
  trial: runTrial,
  stopTrigger: restoreJobs,
  decisions,
};

/** The test's Jobs get new names every time, so that a policy can't list them. */
async function runTrial(
  cluster: GoalCluster,
  report: (progress: string) => void,
): Promise<string | undefined> {
  await restoreJobs(cluster);
  const url = `/apis/batch/v1/namespaces/${namespace}/jobs/payroll?dryRun=All`;
  try {
    await cluster.request({ method: 'DELETE', url });
  } catch (error) {
    return t("You can't delete `payroll` either: {reason}", { reason: (error as Error).message });
  }
  const suffix = Date.now().toString(36);
  const finished = `${trialPrefix}${suffix}1`;
  const unfinished = `${trialPrefix}${suffix}2`;
  await cluster.create('jobs', buildJob(finished, { done: 'true' }));
  await cluster.create('jobs', buildJob(unfinished));
  report(t("Running the bot's current release …"));
  const line = await runBot(cluster, '1');
  if (await hasJob(cluster, finished))
    return t("The bot didn't delete a Job that was done. Its log says: `{line}`", { line });
  report(t("Running the bot's next release …"));
  await runBot(cluster, '2');
  if (!(await hasJob(cluster, 'payroll')))
    return t("The bot's next release deleted `payroll`. The test has restored it.");
  if (!(await hasJob(cluster, unfinished)))
    return t("The bot's next release deleted another Job that wasn't done.");
  return undefined;
}

/** Runs a release for one round, and returns what it logged about its `DELETE`. */
function runBot(cluster: GoalCluster, release: string): Promise<string> {
  const containers = [{ name: 'bot', image: botImage, env: [{ name: 'RELEASE', value: release }] }];
  return withTrialPod(cluster, { serviceAccountName: 'bot', containers }, async (pod) => {
    let line: string | undefined;
    await cluster.waitFor(async () => {
      const round = await readRound(cluster, pod);
      // A 401, a server error or no response says nothing about admission.
      line = round?.responses.find((each) => /^(200|4(?!01|29)\d\d) DELETE/.test(each));
      return line !== undefined;
    });
    if (line) return line;
    throw new CannotTestError(t("The check can't tell, because the bot's request failed."));
  });
}

/** Removes the test's bots and Jobs, and recreates `payroll` without the label `done`. */
async function restoreJobs(cluster: GoalCluster): Promise<void> {
  for (const resource of ['pods', 'jobs'] as const) {
    for (const { metadata } of await cluster.list(resource)) {
      // The learner's policy may reject this, which the test reports.
      if (metadata.name.startsWith(trialPrefix))
        await cluster.delete(resource, metadata.name).catch(() => {});
    }
  }
  await cluster.waitFor(
    async () => !(await cluster.get('jobs', 'payroll'))?.metadata.deletionTimestamp,
  );
  await cluster.createIfAbsent('jobs', buildJob('payroll'));
  await cluster.patch('jobs', 'payroll', { metadata: { labels: { done: null } } });
}

async function hasJob(cluster: GoalCluster, name: string): Promise<boolean> {
  const job = await cluster.get('jobs', name);
  return job !== undefined && !job.metadata.deletionTimestamp;
}

/** The Job is suspended, because only its labels matter. */
function buildJob(name: string, labels: StringMap = {}): Job {
  const containers = [{ name: 'work', image: 'pause' }];
  return {
    metadata: { name, labels: { team: 'office', ...labels } },
    spec: { suspend: true, template: { spec: { restartPolicy: 'Never', containers } } },
  };
}

function formatCall([, { oldObject }]: CheckCall['args']): string {
  const labels = Object.entries(oldObject?.metadata.labels ?? {}).map((each) => each.join('='));
  return `checkObject(plugins, bot DELETE Job [${labels.join(', ')}])`;
}
