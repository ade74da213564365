// Checks whether a Pod can reach a server by tracing the request: DNS resolves the name, kube-proxy
// picks an endpoint, and the network plugin applies the NetworkPolicies. A real request is only
// sent if all three succeed.
import { isIPv4 } from 'node:net';
import type { Pod, Stored } from 'course/kit';
import type { ClusterDnsResponse } from '../../../kubernetes/components/cluster-dns/query.ts';
import { listServedPorts } from '../../../runtime/images/served-ports.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { cacheTrial } from '../trials/cache-trial.ts';
import { curlFrom } from '../trials/container-exec.ts';
import { allowsAny, canReachDns } from './policy-queries.ts';

/** A port of a Service, node or Pod. */
interface Target {
  readonly address: string;
  readonly port: number;
}

/**
 * Evenly spaced stand-ins for kube-proxy's random number, so that each of up to six endpoints is
 * picked.
 */
const randomSamples = [1, 3, 5, 7, 9, 11].map((twelfths) => twelfths / 12);

/**
 * Returns whether each caller's requests to a URL, such as `http://ferry:8080`, always reach one of
 * the servers. After a successful trace, each caller also sends real requests until one gets a
 * response. Returns false if there are no callers.
 */
export async function canReachUrl(
  cluster: GoalCluster,
  callers: readonly Stored<Pod>[],
  url: string,
  servers: readonly Stored<Pod>[],
): Promise<boolean> {
  for (const caller of callers) {
    const destinations = await traceUrl(cluster, caller, url, servers);
    if (destinations.length === 0 || destinations.includes(undefined)) return false;
    if (!(await getsRealResponse(cluster, caller, url, servers))) return false;
  }
  return callers.length > 0;
}

/**
 * Returns one entry per endpoint that a request to this URL can reach: the server there, or
 * undefined if none of `servers` would respond.
 */
export async function traceUrl(
  cluster: GoalCluster,
  caller: Stored<Pod>,
  url: string,
  servers: readonly Stored<Pod>[],
): Promise<(Stored<Pod> | undefined)[]> {
  const parsed = URL.parse(url.includes('://') ? url : `http://${url}`);
  if (parsed?.protocol !== 'http:') return [];
  const port = Number(parsed.port || 80);
  const addresses = await lookUp(cluster, caller, parsed.hostname);
  const destinations = addresses.map((address) =>
    traceTarget(cluster, caller, { address, port }, servers),
  );
  return (await Promise.all(destinations)).flat();
}

/**
 * Returns whether every connection to the target reaches one of the servers. The caller is a Pod or
 * an IP address.
 */
export async function canReachTarget(
  cluster: GoalCluster,
  caller: Stored<Pod> | string,
  target: Target,
  servers: readonly Stored<Pod>[],
): Promise<boolean> {
  return !(await traceTarget(cluster, caller, target, servers)).includes(undefined);
}

/**
 * Returns one entry per endpoint that a connection to this address and port can reach: the server
 * there, or undefined if none of `servers` would respond.
 */
async function traceTarget(
  cluster: GoalCluster,
  caller: Stored<Pod> | string,
  target: Target,
  servers: readonly Stored<Pod>[],
): Promise<(Stored<Pod> | undefined)[]> {
  const findServer = (ip?: string) => servers.find(({ status }) => ip && status?.podIP === ip);
  const from =
    typeof caller === 'string' ? {} : { node: caller.spec?.nodeName, source: caller.status?.podIP };
  const destinations = findServer(target.address)
    ? [target]
    : await Promise.all(
        randomSamples.map((sample) => cluster.dial({ ...from, ...target, dice: sample })),
      );
  const distinct = new Map(
    destinations.map((destination) => [
      `${destination?.address}:${destination?.port}`,
      destination,
    ]),
  );
  return Promise.all(
    [...distinct.values()].map(async (destination) => {
      const server = findServer(destination?.address);
      if (
        !destination ||
        !server?.spec?.containers.flatMap(listServedPorts).includes(destination.port)
      )
        return undefined;
      return (await allowsAny(cluster, [caller], [server], destination.port)) ? server : undefined;
    }),
  );
}

async function getsRealResponse(
  cluster: GoalCluster,
  pod: Stored<Pod>,
  url: string,
  servers: readonly Stored<Pod>[],
): Promise<boolean> {
  const cacheKey = [url, ...[pod, ...servers].map(({ metadata }) => metadata.uid)];
  const call = async () => (await curlFrom(cluster, { pod }, url)).status > 0 || undefined;
  return (await cacheTrial(cluster, cacheKey, call)) ?? false;
}

/**
 * Resolves a host name as the Pod would: from its /etc/hosts, or else through its DNS search list.
 */
async function lookUp(cluster: GoalCluster, pod: Stored<Pod>, host: string): Promise<string[]> {
  if (isIPv4(host)) return [host];
  const alias = pod.spec?.hostAliases?.find(({ hostnames }) => hostnames?.includes(host));
  if (alias?.ip) return [alias.ip];
  if (!(await canReachDns(cluster, pod))) return [];
  for (const name of listSearchNames(pod, host)) {
    const reply = await cluster.queryComponent<ClusterDnsResponse>({
      to: 'cluster DNS',
      about: { name, type: 'A' },
    });
    const addresses = reply.answers.flatMap((each) => (each.type === 'A' ? [each.data] : []));
    if (addresses.length > 0) return addresses;
  }
  return [];
}

function listSearchNames({ metadata, spec }: Stored<Pod>, host: string): string[] {
  if (host.endsWith('.')) return [host.slice(0, -1)];
  const defaultDomains = [
    `${metadata.namespace}.svc.cluster.local`,
    'svc.cluster.local',
    'cluster.local',
  ];
  const domains = [
    ...(spec?.dnsPolicy === 'None' ? [] : defaultDomains),
    ...(spec?.dnsConfig?.searches ?? []),
  ];
  return [...domains.map((domain) => `${host}.${domain}`), host];
}
