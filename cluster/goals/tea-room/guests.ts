import { joinItems, t } from '../../../text/messages.ts';
import type { Tally } from '../../runtime/shim/web/tea-room-sites.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { readLog } from '../engine/trials/container-exec.ts';

const name = 'guests';
/** About two seconds of orders. */
const sampleSize = 20;

/** Starts the Pod that keeps ordering. A restart would reset its tally, so it never restarts. */
export async function startGuests(cluster: GoalCluster): Promise<string | undefined> {
  await stopGuests(cluster);
  const spec = { restartPolicy: 'Never', containers: [{ name, image: 'course-guests' }] };
  await cluster.create('pods', { metadata: { name }, spec });
  return checkNextOrders(cluster);
}

export async function stopGuests(cluster: GoalCluster): Promise<void> {
  await cluster.delete('pods', name);
  await cluster.waitFor(async () => !(await cluster.get('pods', name)));
}

/** Returns an empty tally unless the guests are running. */
export async function countOrders(cluster: GoalCluster): Promise<Tally & { lostCount: number }> {
  const pod = await cluster.get('pods', name);
  const log = pod?.status?.phase === 'Running' ? await readLog(cluster, { pod }) : '';
  const line = log.match(/^\{.*\}\}$/gm)?.at(-1);
  const tally: Tally = line ? JSON.parse(line) : { served: 0, lost: {} };
  return { ...tally, lostCount: Object.values(tally.lost).reduce((sum, each) => sum + each, 0) };
}

/** Waits for a few more orders, then reports all that have been lost since the guests arrived. */
export async function checkNextOrders(cluster: GoalCluster): Promise<string | undefined> {
  const countAll = async (): Promise<number> => {
    const { served, lostCount } = await countOrders(cluster);
    return served + lostCount;
  };
  const target = (await countAll()) + sampleSize;
  if (!(await cluster.waitFor(async () => (await countAll()) >= target)))
    return t("The Pod `guests` isn't getting any orders through.");
  const { served, lost, lostCount } = await countOrders(cluster);
  if (lostCount === 0) return undefined;
  const failures = Object.entries(lost).map(([failure, count]) => `${count} × \`${failure}\``);
  return t('The guests lost {lost} of {total} orders: {failures}.', {
    lost: lostCount,
    total: served + lostCount,
    failures: joinItems(failures),
  });
}
