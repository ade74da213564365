// Queries the network plugin for what the NetworkPolicies allow, without creating objects or
// opening sockets. A query lists sources and destinations, and the result has, for each source, the
// indexes of the destinations that it can't reach.
import type { Pod, Stored } from 'course/kit';
import { t } from '../../../../text/messages.ts';
import type {
  Destination,
  Peer,
  PolicyQuery,
  PolicyQueryResult,
} from '../../../kubernetes/components/network-policy/query.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { CannotTestError } from '../trials/cannot-test.ts';

/** A Pod that doesn't exist, for what-if queries. Its namespace doesn't have to exist either. */
export interface HypotheticalPod {
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Needed for policies that use named ports. */
  readonly spec?: Pod['spec'];
}

/** One end of a connection: a real Pod, a hypothetical Pod or an external IP address. */
export type NetworkEndpoint = Stored<Pod> | HypotheticalPod | string;

/** Represents any address outside the cluster. RFC 5737 reserves it for documentation. */
export const externalAddress = '192.0.2.1';

export interface AllowedConnection<Caller, Server> {
  readonly caller: Caller;
  readonly server: Server;
  readonly port: number;
}

/** Returns the first combination of caller, server and port that the policies allow. */
export async function findAllowedConnection<
  Caller extends NetworkEndpoint,
  Server extends NetworkEndpoint,
>(
  cluster: GoalCluster,
  callers: readonly Caller[],
  servers: readonly Server[],
  ports: number | readonly number[],
  protocol: Destination['protocol'] = 'TCP',
): Promise<AllowedConnection<Caller, Server> | undefined> {
  const subnet = findPodSubnet([...callers, ...servers]);
  const targets = servers.flatMap((server) => [ports].flat().map((port) => ({ server, port })));
  const denied = await queryNetworkPlugin(cluster, {
    from: callers.map((caller) => toPeer(caller, `${subnet}.253`)),
    to: targets.map(({ server, port }) => ({
      ...toPeer(server, `${subnet}.254`),
      port,
      protocol,
    })),
  });
  for (const [row, caller] of callers.entries()) {
    const target = targets.find((_, index) => !denied[row]!.includes(index));
    if (target) return { caller, ...target };
  }
  return undefined;
}

/** Returns whether the policies allow any of these connections. */
export async function allowsAny(
  ...args: Parameters<typeof findAllowedConnection>
): Promise<boolean> {
  return (await findAllowedConnection(...args)) !== undefined;
}

/** Returns whether the policies allow a Pod to reach the DNS server. */
export async function canReachDns(cluster: GoalCluster, pod: NetworkEndpoint): Promise<boolean> {
  return allowsAny(cluster, [pod], [await findDnsAddress(cluster)], 53, 'UDP');
}

/** Returns the DNS server's cluster IP, or '' if there is none. */
export async function findDnsAddress(cluster: GoalCluster): Promise<string> {
  const service = await cluster.inNamespace('kube-system').get('services', 'kube-dns');
  return service?.spec?.clusterIP ?? '';
}

async function queryNetworkPlugin(cluster: GoalCluster, about: PolicyQuery) {
  const denied = await cluster.queryComponent<PolicyQueryResult>({ to: 'network plugin', about });
  if (denied) return denied;
  throw new CannotTestError(
    t("The check can't test a connection, because the network plugin isn't ready."),
  );
}

/**
 * Returns the first three octets of a real Pod's IP. Hypothetical Pods get the addresses .253 and
 * .254 in that subnet, so that an `ipBlock` for the Pod network covers them too.
 */
function findPodSubnet(endpoints: readonly NetworkEndpoint[]): string {
  const realPod = endpoints.find((each) => typeof each !== 'string' && 'metadata' in each);
  return (realPod?.status?.podIP ?? '10.244.0.0').replace(/\.\d+$/, '');
}

function toPeer(endpoint: NetworkEndpoint, spareAddress: string): Peer {
  if (typeof endpoint === 'string') return { ip: endpoint };
  if ('metadata' in endpoint) {
    const { namespace = '', name } = endpoint.metadata;
    return { ip: endpoint.status?.podIP ?? '', pod: { namespace, name } };
  }
  const { namespace, labels, spec = { containers: [] } } = endpoint;
  // A Pod can always connect to itself, so the two ends need different names.
  const metadata = { name: spareAddress, namespace, labels };
  return { ip: spareAddress, madeUp: { metadata, spec } };
}
