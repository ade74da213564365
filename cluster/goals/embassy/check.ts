// Checks the practice task in goal.md: restricting the egress of the `consul` Pods with a
// NetworkPolicy. Each requirement returns a description of the problem, or undefined if it's met.
// Policies are also tested against hypothetical Pods (just a namespace and labels), so that they
// must cover future Pods too.

import { msg, t } from '../../../text/messages.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkAppsRunning, listAppPods } from '../engine/network/app-pods.ts';
import { listBlockAddresses } from '../engine/network/block-addresses.ts';
import {
  allowsAny,
  externalAddress,
  findAllowedConnection,
  findDnsAddress,
  type NetworkEndpoint,
} from '../engine/network/policy-queries.ts';
import {
  describeConnection,
  describeEndpoint,
  findOpenPort,
  listSamplePods,
} from '../engine/network/policy-samples.ts';
import { canReachUrl } from '../engine/network/trace-request.ts';
import { checkRequirements } from '../engine/requirements.ts';

const namespace = 'embassy';
const homeNamespace = 'embassy-home';
const consul = { namespace, labels: { app: 'consul' } };
const url = `http://ministry.${homeNamespace}:8080`;
const protocols = ['TCP', 'UDP'] as const;
// RFC 5737 reserves this network for documentation. No traffic is sent to it: the check only
// queries the network plugin.
const network = '203.0.113.';
const blockedAddress = '203.0.113.13';
const partners = [1, 12, 14, 127, 128, 254].map((host) => network + host);

/**
 * The learner must limit egress from the `consul` Pods to the `ministry` Pods, cluster DNS and one
 * external network.
 */
export const check = checkRequirements({
  [msg('Let the consul reach the ministry, and no other Pods')]: async (cluster) => {
    const others = (await listPossibleServers(cluster)).filter(
      (each) => each.namespace !== homeNamespace || each.labels.app !== 'ministry',
    );
    return (
      (await checkBlocked(cluster, others, '53/TCP', '53/UDP')) ?? checkMinistryAccess(cluster)
    );
  },
  [msg('Allow port 53 only in `kube-system`')]: async (cluster) => {
    const others = (await listPossibleServers(cluster)).filter(
      (each) => each.namespace !== 'kube-system',
    );
    const nameServer = await findDnsAddress(cluster);
    for (const protocol of protocols) {
      const allowedConnection = await findAllowedConnection(
        cluster,
        [consul],
        others,
        53,
        protocol,
      );
      if (allowedConnection)
        return t('The consul can reach {server} on {protocol} port 53.', {
          server: describeEndpoint(allowedConnection.server),
          protocol,
        });
      if (!(await allowsAny(cluster, [consul], [nameServer], 53, protocol)))
        return t("The consul can't reach the DNS server over {protocol}.", { protocol });
    }
    return undefined;
  },
  [msg('Outside the cluster, allow only partners on port 443')]: async (cluster) => {
    const nameServer = await findDnsAddress(cluster);
    const addresses = [blockedAddress, ...(await listBlockAddresses(cluster))];
    const isPartner = (address: string) =>
      address.startsWith(network) && address !== blockedAddress;
    const others = addresses.filter((each) => !isPartner(each) && each !== nameServer);
    const allPartners = [...partners, ...addresses.filter(isPartner)];
    const problem =
      (await checkBlocked(cluster, others)) ??
      (await checkBlocked(cluster, allPartners, '443/TCP'));
    if (problem) return problem;
    for (const partner of partners) {
      if (!(await allowsAny(cluster, [consul], [partner], 443)))
        return t("The consul can't reach `{partner}` on port 443.", { partner });
    }
    return undefined;
  },
  [msg("Keep all Pods running, and don't restrict the others")]: async (cluster) => {
    const homeCluster = cluster.inNamespace(homeNamespace);
    const problem =
      (await checkAppsRunning(cluster, 'consul', 'visitor')) ??
      (await checkAppsRunning(homeCluster, 'ministry', 'press'));
    if (problem) return problem;
    const servers = (await homeCluster.list('pods')).filter(({ status }) => status?.podIP);
    for (const caller of [...(await listAppPods(cluster, 'visitor')), { namespace, labels: {} }]) {
      for (const server of [...servers, externalAddress]) {
        if (!(await allowsAny(cluster, [caller], [server], 8080)))
          return t('Traffic on port 8080 no longer gets through {connection}.', {
            connection: describeConnection(caller, server),
          });
      }
    }
    return undefined;
  },
});

function listPossibleServers(cluster: GoalCluster) {
  return listSamplePods(cluster, { app: 'ministry' }, { app: 'press' }, { app: 'visitor' });
}

async function checkMinistryAccess(cluster: GoalCluster): Promise<string | undefined> {
  const ministries = await listAppPods(cluster.inNamespace(homeNamespace), 'ministry');
  const problem = await checkBlocked(cluster, ministries, '8080/TCP');
  if (problem) return problem;
  if (!(await canReachUrl(cluster, await listAppPods(cluster, 'consul'), url, ministries)))
    return t('The consul gets no response from the ministry at `{url}`.', { url });
  const ministry = {
    namespace: homeNamespace,
    labels: { app: 'ministry' },
    spec: ministries[0]?.spec,
  };
  if (await allowsAny(cluster, [consul], [ministry], 8080)) return undefined;
  return t("A new Pod with `app=consul` couldn't reach a new ministry Pod.");
}

/**
 * Reports any port on these servers that a consul Pod can reach, except for the allowed ones, which
 * are written like `53/UDP`.
 */
async function checkBlocked(
  cluster: GoalCluster,
  servers: readonly NetworkEndpoint[],
  ...allowedPorts: readonly string[]
): Promise<string | undefined> {
  const callers = [...(await listAppPods(cluster, 'consul')), consul];
  const open = await findOpenPort(cluster, callers, servers, allowedPorts);
  if (!open) return undefined;
  return t('A Pod with `app=consul` can reach {server} on {protocol} port {port}.', {
    server: describeEndpoint(open.server),
    protocol: open.protocol,
    port: open.port,
  });
}
