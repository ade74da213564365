// Follows a call through the name server, kube-proxy and the network plugin. Only a call that all of them let through is really made.
import { isIPv4 } from 'node:net';
import type { Pod, Stored } from 'course/kit';
import type { ClusterDnsResponse } from '../../../kubernetes/components/cluster-dns/query.ts';
import { listServedPorts } from '../../../runtime/images/served-ports.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { callFrom } from '../trials/inside.ts';
import { rememberTrial } from '../trials/remember-trial.ts';
import { allowsAny, reachesNameServer } from './ask-plugin.ts';

/** A port of a Service, a node or a Pod. */
interface Target {
  readonly address: string;
  readonly port: number;
}

/** Evenly spread, so that they find each of up to six endpoints. */
const throws = [1, 3, 5, 7, 9, 11].map((twelfths) => twelfths / 12);

/**
 * Whether each caller always gets its answer from one of the servers when it calls this URL, such as `http://ferry:8080`. If all on the
 * way say yes, the caller really calls, until it has had one answer. Without callers, nobody gets one.
 */
export async function answersUrl(
  cluster: GoalCluster,
  callers: readonly Stored<Pod>[],
  url: string,
  servers: readonly Stored<Pod>[],
): Promise<boolean> {
  for (const caller of callers) {
    const ends = await traceUrl(cluster, caller, url, servers);
    if (ends.length === 0 || ends.includes(undefined)) return false;
    if (!(await reallyAnswers(cluster, caller, url, servers))) return false;
  }
  return callers.length > 0;
}

/** For each end at which a call of this URL can arrive, the server that answers there; undefined where none of them does. */
export async function traceUrl(
  cluster: GoalCluster,
  caller: Stored<Pod>,
  url: string,
  servers: readonly Stored<Pod>[],
): Promise<(Stored<Pod> | undefined)[]> {
  const called = URL.parse(url.includes('://') ? url : `http://${url}`);
  if (called?.protocol !== 'http:') return [];
  const port = Number(called.port || 80);
  const addresses = await lookUp(cluster, caller, called.hostname);
  const ends = addresses.map((address) =>
    listAnswering(cluster, caller, { address, port }, servers),
  );
  return (await Promise.all(ends)).flat();
}

/** Whether each call to this target ends at one of the servers. A caller without a Pod is an address. */
export async function answers(
  cluster: GoalCluster,
  caller: Stored<Pod> | string,
  target: Target,
  servers: readonly Stored<Pod>[],
): Promise<boolean> {
  return !(await listAnswering(cluster, caller, target, servers)).includes(undefined);
}

/** The same as `traceUrl`, for an address. */
async function listAnswering(
  cluster: GoalCluster,
  caller: Stored<Pod> | string,
  target: Target,
  servers: readonly Stored<Pod>[],
): Promise<(Stored<Pod> | undefined)[]> {
  const findServer = (ip?: string) => servers.find(({ status }) => ip && status?.podIP === ip);
  const from =
    typeof caller === 'string' ? {} : { node: caller.spec?.nodeName, source: caller.status?.podIP };
  const ends = findServer(target.address)
    ? [target]
    : await Promise.all(throws.map((dice) => cluster.dial({ ...from, ...target, dice })));
  const distinct = new Map(ends.map((end) => [`${end?.address}:${end?.port}`, end]));
  return Promise.all(
    [...distinct.values()].map(async (end) => {
      const server = findServer(end?.address);
      if (!end || !server?.spec?.containers.flatMap(listServedPorts).includes(end.port))
        return undefined;
      return (await allowsAny(cluster, [caller], [server], end.port)) ? server : undefined;
    }),
  );
}

async function reallyAnswers(
  cluster: GoalCluster,
  pod: Stored<Pod>,
  url: string,
  servers: readonly Stored<Pod>[],
): Promise<boolean> {
  const subject = [url, ...[pod, ...servers].map(({ metadata }) => metadata.uid)];
  const call = async () => (await callFrom(cluster, { pod }, url)).status > 0 || undefined;
  return (await rememberTrial(cluster, subject, call)) ?? false;
}

/** The addresses that a Pod finds for a host: in its /etc/hosts, or else with its search list. */
async function lookUp(cluster: GoalCluster, pod: Stored<Pod>, host: string): Promise<string[]> {
  if (isIPv4(host)) return [host];
  const alias = pod.spec?.hostAliases?.find(({ hostnames }) => hostnames?.includes(host));
  if (alias?.ip) return [alias.ip];
  if (!(await reachesNameServer(cluster, pod))) return [];
  for (const name of listFullNames(pod, host)) {
    const reply = await cluster.ask<ClusterDnsResponse>({
      to: 'cluster DNS',
      about: { name, type: 'A' },
    });
    const addresses = reply.answers.flatMap((each) => (each.type === 'A' ? [each.data] : []));
    if (addresses.length > 0) return addresses;
  }
  return [];
}

function listFullNames({ metadata, spec }: Stored<Pod>, host: string): string[] {
  if (host.endsWith('.')) return [host.slice(0, -1)];
  const usual = [`${metadata.namespace}.svc.cluster.local`, 'svc.cluster.local', 'cluster.local'];
  const domains = [
    ...(spec?.dnsPolicy === 'None' ? [] : usual),
    ...(spec?.dnsConfig?.searches ?? []),
  ];
  return [...domains.map((domain) => `${host}.${domain}`), host];
}
