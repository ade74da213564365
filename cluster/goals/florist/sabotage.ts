// The first stage's trial damages the Websites' children, and shows how the operator repairs them.
import { t } from '../../../text/messages.ts';
import type { StageRules } from '../engine/goal.ts';
import { type GoalCluster, pollsPerSecond } from '../engine/goal-cluster.ts';
import { waitUntilPasses, watchFor } from '../engine/outage/polling.ts';
import { checkOnline, findDeployment, listChildren, siteNames } from './websites.ts';

type Step = NonNullable<StageRules['trial']>;

/** An operator repairs things too fast to see, so each result stays on the screen for this long. */
const readingSeconds = 2;
const maxRepairPolls = 60 * pollsPerSecond;

export const trial: Step = async (cluster, report) =>
  (await scaleToZero(cluster, report)) ?? deleteChildren(cluster, report);

const scaleToZero: Step = async (cluster, report) => {
  const action = t('The test scaled the Deployment of `roses` to 0.');
  const { metadata } = (await findDeployment(cluster, 'roses')) ?? {};
  if (metadata) await cluster.patch('deployments', metadata.name, { spec: { replicas: 0 } });
  const problem = await waitForRepair(cluster, report, action);
  if (problem) return problem;
  const count = (await findDeployment(cluster, 'roses'))?.spec?.replicas ?? 0;
  return showResult(cluster, report, [
    action,
    t('Your operator scaled it back to {count}, as the Website says.', { count }),
  ]);
};

/** A fix that was made to a child disappears with it, so only the Websites' specs count. */
const deleteChildren: Step = async (cluster, report) => {
  const action = t('The test deleted every ConfigMap, Deployment and Service of both Websites.');
  for (const name of siteNames) {
    for (const { url } of await listChildren(cluster, name)) {
      await cluster.request({ method: 'DELETE', url });
    }
  }
  const result = t('Your operator rebuilt them, and both pages are online again.');
  return (
    (await waitForRepair(cluster, report, action)) ?? showResult(cluster, report, [action, result])
  );
};

function waitForRepair(
  cluster: GoalCluster,
  report: Parameters<Step>[1],
  action: string,
): Promise<string | undefined> {
  const findProblem = async (): Promise<string | undefined> => {
    const problems = await Promise.all(siteNames.map((name) => checkRepaired(cluster, name)));
    const problem = problems.find(Boolean);
    if (problem) report(`${action}\n${problem}`);
    return problem;
  };
  return waitUntilPasses(cluster, findProblem, maxRepairPolls);
}

/** A Pod keeps serving for a moment after its Deployment has been scaled down. */
async function checkRepaired(cluster: GoalCluster, name: string): Promise<string | undefined> {
  const problem = await checkOnline(cluster, name);
  if ((await findDeployment(cluster, name))?.spec?.replicas !== 0) return problem;
  return t('The Deployment of `{name}` is still scaled to 0.', { name });
}

function showResult(
  cluster: GoalCluster,
  report: Parameters<Step>[1],
  lines: readonly string[],
): Promise<string | undefined> {
  report(lines.join('\n'));
  return watchFor(cluster, readingSeconds, async () => undefined);
}
