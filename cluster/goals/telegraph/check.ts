import { t } from '../../../text/messages.ts';
import { listServedPorts } from '../../runtime/images/served-ports.ts';
import { checkRunning } from '../engine/check-deployment.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { GoalRules } from '../engine/goal.ts';
import {
  type DecideCall,
  keepLatest,
  summarizeDecision,
} from '../engine/network/policy-decisions.ts';
import { allowsAny, canReachDns, externalAddress } from '../engine/network/policy-queries.ts';
import { canReachUrl } from '../engine/network/trace-request.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const url = 'http://receiver:8080';

/**
 * The learner must let `sender` reach `receiver` by name, while still blocking it from `newspaper`
 * and external web servers.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const problem = await checkRunning(cluster, 'sender', 'receiver', 'newspaper');
  if (problem) return problem;
  const senders = await listReadyPods(cluster, 'sender');
  if (!(await canReachUrl(cluster, senders, url, await listReadyPods(cluster, 'receiver'))))
    return t('The sender gets no response from the receiver at `{url}`.', { url });
  if (!(await canReachDns(cluster, senders[0]!)))
    return t("Telegrams arrive, but only because the receiver's address is hard-coded.");
  const newspaper = await listReadyPods(cluster, 'newspaper');
  const ports = newspaper.flatMap(({ spec }) => spec?.containers.flatMap(listServedPorts) ?? []);
  if (await allowsAny(cluster, senders, newspaper, ports))
    return t('Telegrams arrive, but the sender can also reach the newspaper.');
  if (await allowsAny(cluster, senders, [externalAddress], [80, 443, 8080]))
    return t('Telegrams arrive, but the sender can also reach web servers outside the cluster.');
  return undefined;
};

export const decisions: Decisions<DecideCall> = {
  exercise: 'proxy/network-policy',
  listens: ['decide'],
  // Every call mentions the goal's name, because it's given all the policies.
  about: '"name":"sender-',
  async summarize(calls) {
    const dns = 'sender → coredns:53/UDP';
    const newspaper = 'sender → newspaper:8080/TCP';
    return [
      summarizeDecision(
        calls,
        dns,
        'denied',
        t('The sender was isolated, and no rule matched its DNS query.'),
      ),
      summarizeDecision(keepLatest(calls), dns, 'allowed', t('Now the DNS query gets through.')),
      summarizeDecision(
        keepLatest(calls),
        newspaper,
        'denied',
        t('The newspaper is still out of reach.'),
      ),
    ];
  },
};
