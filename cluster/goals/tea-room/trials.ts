import { isPodReady } from 'course/kit';
import { joinSentences, t } from '../../../text/messages.ts';
import { checkRunning } from '../engine/check-deployment.ts';
import { type GoalCluster, pollsPerSecond } from '../engine/goal-cluster.ts';
import { holdsFor, watchFor } from '../engine/outage/polling.ts';
import { readLog } from '../engine/trials/container-exec.ts';
import { listReadyPods } from '../engine/workload-pods.ts';
import { checkNextOrders, countOrders } from './guests.ts';
import {
  brokenImage,
  findServer,
  getGoodImages,
  listServers,
  name,
  runsImage,
  setImage,
} from './releases.ts';

type Report = (progress: string) => void;

/** A rollout in which no Pod comes or goes for this long has stalled. */
const stallSeconds = 45;
/** How long the broken release stays after its first error. */
const brokenSeconds = 6;

/** The rollout must finish without help, and no order may be lost until the old Pods are gone. */
export async function shipGoodRelease(
  cluster: GoalCluster,
  report: Report,
): Promise<string | undefined> {
  const image = (await getGoodImages(cluster)).next;
  await setImage(cluster, image);
  const stall = await followRollout(cluster, image, report, async () => {
    const isReplaced = (await listServers(cluster)).every((pod) => runsImage(pod, image));
    return isReplaced && !(await checkRunning(cluster, name));
  });
  return (await checkNextOrders(cluster)) ?? stall;
}

/** The release must get as far as its first error, but no guest may be the one to see it. */
export async function shipBrokenRelease(
  cluster: GoalCluster,
  report: Report,
): Promise<string | undefined> {
  await setImage(cluster, brokenImage);
  const stall = await followRollout(cluster, brokenImage, report, () => hasFailedAPot(cluster));
  if (stall) return (await checkNextOrders(cluster)) ?? stall;
  report(t('Leaving `{image}` in place for a few more seconds …', { image: brokenImage }));
  // A long preStop hook can hide this from the guests, but only until it ends.
  const outage = await watchFor(cluster, brokenSeconds, async () =>
    (await listReadyPods(cluster, name)).length === 0
      ? t('`tea` was left without a single available Pod.')
      : undefined,
  );
  return joinSentences([(await checkNextOrders(cluster)) ?? '', outage ?? '']) || undefined;
}

/** Reports each step of a rollout until `isDone`. Returns a message if it stalls first. */
async function followRollout(
  cluster: GoalCluster,
  image: string,
  report: Report,
  isDone: () => Promise<boolean>,
): Promise<string | undefined> {
  // A Pod whose readiness keeps changing only repeats earlier steps, which isn't progress.
  const steps = new Set<string>();
  const hasStalled = holdsFor(stallSeconds, async () => {
    const pods = await listServers(cluster);
    const ready = pods.filter((pod) => runsImage(pod, image) && isPodReady(pod)).length;
    const old = pods.filter((pod) => !runsImage(pod, image)).length;
    const { served, lostCount: lost } = await countOrders(cluster);
    const values = { image, ready, old, served, lost };
    report(
      t(
        'Shipping `{image}`. Pods: {ready} new and ready, {old} old. Orders: {served} served, {lost} lost.',
        values,
      ),
    );
    const isRepeated = steps.has(`${ready} ${old}`);
    steps.add(`${ready} ${old}`);
    return isRepeated;
  });
  while (!(await isDone())) {
    if (await hasStalled())
      return t('The rollout of `{image}` made no progress for {seconds} seconds.', {
        image,
        seconds: stallSeconds,
      });
    for (let poll = 0; poll < pollsPerSecond; poll++) await cluster.connection.pause();
  }
  return undefined;
}

/** The request may have come from a guest, a probe or a hook. */
async function hasFailedAPot(cluster: GoalCluster): Promise<boolean> {
  for (const pod of (await listServers(cluster)).filter((each) => runsImage(each, brokenImage))) {
    const log = await readLog(cluster, { pod, container: findServer(pod.spec)!.name });
    if (log.includes('/pot 500')) return true;
  }
  return false;
}
