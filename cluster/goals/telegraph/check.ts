import { listServedPorts } from '../../runtime/images/served-ports.ts';
import { checkRunning } from '../engine/check-deployment.ts';
import type { GoalRules } from '../engine/goal.ts';
import { allowsAny, foreseePod, outside } from '../engine/network/ask-plugin.ts';
import { answersUrl } from '../engine/network/follow-call.ts';
import { listOwnPods } from '../engine/own-pods.ts';

const url = 'http://receiver:8080';

export const check: GoalRules['check'] = async (cluster) => {
  const stopped = await checkRunning(cluster, 'sender', 'receiver', 'newspaper');
  if (stopped) return stopped;
  const senders = await listOwnPods(cluster, 'sender');
  if (!(await answersUrl(cluster, senders, url, await listOwnPods(cluster, 'receiver'))))
    return `The sender gets no response from the receiver at \`${url}\`.`;
  const newspaper = await listOwnPods(cluster, 'newspaper');
  const ports = newspaper.flatMap(({ spec }) => spec?.containers.flatMap(listServedPorts) ?? []);
  if (await allowsAny(cluster, senders, newspaper, ports))
    return 'Telegrams arrive, but the sender can also reach the newspaper.';
  if (await allowsAny(cluster, senders, [await foreseePod(cluster, 'newspaper')], ports))
    return 'Telegrams arrive, but the sender could reach a new newspaper Pod.';
  if (await allowsAny(cluster, senders, [outside], [80, 443, 8080]))
    return 'Telegrams arrive, but the sender can also reach web servers outside the cluster.';
  return undefined;
};
