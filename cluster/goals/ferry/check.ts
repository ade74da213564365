import { parseIptables, tracePacket } from 'course/kit';
import type { Call } from '#scene';
import { joinItems, t } from '../../../text/messages.ts';
import { checkRunning } from '../engine/check-deployment.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { GoalRules } from '../engine/goal.ts';
import { canReachUrl } from '../engine/network/trace-request.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const url = 'http://ferry:8080';

/**
 * The learner must make the `ferry` Pods, which are already ready, respond at `http://ferry:8080`.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const problem = await checkRunning(cluster, 'ferry', 'passenger');
  if (problem) return problem;
  const passengers = await listReadyPods(cluster, 'passenger');
  if (await canReachUrl(cluster, passengers, url, await listReadyPods(cluster, 'ferry')))
    return undefined;
  return t('The passenger gets no response from the ferry at `{url}`.', { url });
};

export const decisions: Decisions<Call<[unknown, unknown, { name: string }], string>> = {
  exercise: 'proxy/service-proxy',
  listens: ['iptablesRules'],
  async summarize(calls, cluster) {
    const address = (await cluster.get('services', 'ferry'))?.spec?.clusterIP ?? '';
    const packet = {
      source: '127.0.0.1',
      destination: address,
      port: 8080,
      protocol: 'tcp',
    } as const;
    const traces = calls.map(({ args: [, , node], result }) => ({
      node: node.name,
      targets: tracePacket(parseIptables(result), packet, { addresses: [packet.source] }).filter(
        ({ destination }) => destination !== address,
      ),
    }));
    const routed = traces.filter(({ targets }) => targets.length > 0);
    const after = routed.at(-1);
    const before = routed.findLast(({ targets }) => targets[0]!.port !== after!.targets[0]!.port);
    const pods = await cluster.list('pods');
    const getName = (ip: string): string =>
      pods.find(({ status }) => status?.podIP === ip)?.metadata.name ?? t('an earlier Pod');
    return [before, after].map(
      (trace) =>
        trace && {
          asked: `iptablesRules(Services, endpoints, ${trace.node})`,
          answered: t('DNAT from {address} to {targets}', {
            address: `ferry:${packet.port}`,
            targets: joinItems(
              trace.targets.map(({ destination, port }) => `${getName(destination)}:${port}`),
            ),
          }),
          meaning:
            before && trace === after
              ? t('When the endpoints changed, your function wrote new rules.')
              : t('Your rules followed the endpoints, whether or not anything listened there.'),
        },
    );
  },
};
