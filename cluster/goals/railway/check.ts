import { checkRunning } from '../engine/check-deployment.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import {
  allowsAny,
  findOpening,
  foreseePod,
  type MadeUpPod,
  outside,
  reachesNameServer,
  selectsNextPod,
} from '../engine/network/ask-plugin.ts';
import { answersUrl } from '../engine/network/follow-call.ts';
import { listStrangers, tellParty } from '../engine/network/strangers.ts';
import { listOwnPods } from '../engine/own-pods.ts';

const url = 'http://signals:8080';
const image = 'web:2';

/** A real upgrade, so that the history of the rollout shows what has changed. */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  if (!(await cluster.waitFor(async () => (await listOwnPods(cluster, 'signals')).length > 0)))
    throw new Error("the signals didn't start.");
  const containers = [{ name: 'signals', image, ports: [{ containerPort: 8080 }] }];
  const labels = { 'railway.example/role': 'control-plane' };
  await cluster.patch('deployments', 'signals', {
    metadata: { annotations: { 'kubernetes.io/change-cause': 'Upgrade to version 2' } },
    spec: { template: { metadata: { labels }, spec: { containers } } },
  });
  await cluster.waitFor(async () => !(await checkRunning(cluster, 'signals')));
};

export const check: GoalRules['check'] = async (cluster) =>
  (await checkRunning(cluster, 'signals', 'train', 'kiosk')) ??
  (await tellStoppedTrains(cluster)) ??
  (await tellStoppedNewPods(cluster)) ??
  tellUnsafeCall(cluster);

async function tellStoppedTrains(cluster: GoalCluster): Promise<string | undefined> {
  const signals = await listOwnPods(cluster, 'signals');
  if (!signals.every(({ spec }) => spec?.containers.some((each) => each.image === image)))
    return `The signals must stay on \`${image}\`.`;
  if (await answersUrl(cluster, await listOwnPods(cluster, 'train'), url, signals))
    return undefined;
  return `The trains get no response from the signals at \`${url}\`.`;
}

async function tellStoppedNewPods(cluster: GoalCluster): Promise<string | undefined> {
  const train = await foreseePod(cluster, 'train');
  const signals = await foreseePod(cluster, 'signals');
  const isFound =
    (await selectsNextPod(cluster, 'signals')) && (await reachesNameServer(cluster, train));
  if (isFound && (await allowsAny(cluster, [train], [signals], 8080))) return undefined;
  return 'The trains are running, but they would stop once the current Pods are replaced.';
}

async function tellUnsafeCall(cluster: GoalCluster): Promise<string | undefined> {
  const listWithNext = async (name: string) => [
    ...(await listOwnPods(cluster, name)),
    await foreseePod(cluster, name),
  ];
  const kiosk = await listWithNext('kiosk');
  const train = await foreseePod(cluster, 'train');
  // Any label of the trains can be the one that marks them.
  const isTrain = ({ namespace, labels }: MadeUpPod) =>
    namespace === train.namespace &&
    Object.entries(labels).some(([key, value]) => train.labels[key] === value);
  const strangers = (await listStrangers(cluster)).filter((each) => !isTrain(each));
  const others = [...kiosk, ...strangers, outside];
  const entry = await findOpening(cluster, others, await listWithNext('signals'), 8080);
  if (entry)
    return `The trains are running, but ${tellParty(entry.caller)} can also reach the signals.`;
  const exit = await findOpening(
    cluster,
    await listWithNext('train'),
    [...kiosk, outside],
    [8080, 80, 443],
  );
  return (
    exit &&
    `The trains are running, but they can also reach ${tellParty(exit.server)} on port ${exit.port}.`
  );
}
