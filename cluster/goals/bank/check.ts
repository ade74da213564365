import { msg, t } from '../../../text/messages.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkAppsRunning, listAppPods } from '../engine/network/app-pods.ts';
import { listBlockAddresses } from '../engine/network/block-addresses.ts';
import {
  allowsAny,
  findAllowedConnection,
  type NetworkEndpoint,
} from '../engine/network/policy-queries.ts';
import {
  describeConnection,
  listSamplePods,
  listSamplePorts,
} from '../engine/network/policy-samples.ts';
import { canReachUrl } from '../engine/network/trace-request.ts';
import { checkRequirements } from '../engine/requirements.ts';

const namespace = 'bank';
const teller = { namespace, labels: { app: 'teller' } };
const url = 'http://vault:8080';

/**
 * The learner must deny all ingress in the namespace, except from its `teller` Pods to `vault` on
 * port 8080.
 */
export const check = checkRequirements({
  [msg('Block traffic to all other Pods, including new ones')]: async (cluster) => {
    const hypotheticalPods = (
      await listSamplePods(cluster, teller.labels, { app: 'lobby' })
    ).filter((each) => each.namespace === namespace && each.labels.app !== 'vault');
    const servers = [...(await listAppPods(cluster, 'lobby')), ...hypotheticalPods];
    return checkBlocked(cluster, await listCallers(cluster), servers);
  },
  [msg('Let the teller reach the vault, on port 8080 only')]: async (cluster) => {
    const vaults = await listAppPods(cluster, 'vault');
    const problem = await checkBlocked(cluster, [teller], vaults, 8080);
    if (problem) return problem;
    if (!(await canReachUrl(cluster, await listAppPods(cluster, 'teller'), url, vaults)))
      return t('The teller gets no response from the vault at `{url}`.', { url });
    const vault = { namespace, labels: { app: 'vault' }, spec: vaults[0]?.spec };
    if (await allowsAny(cluster, [teller], [vault], 8080)) return undefined;
    return t("A new Pod with `app=teller` couldn't reach a new Pod with `app=vault`.");
  },
  [msg('Block all other traffic to the vault')]: async (cluster) => {
    const others = (await listCallers(cluster)).filter(
      (each) =>
        typeof each === 'string' || each.namespace !== namespace || each.labels.app !== 'teller',
    );
    return checkBlocked(cluster, others, await listAppPods(cluster, 'vault'));
  },
  [msg('Leave the three Deployments running')]: (cluster) =>
    checkAppsRunning(cluster, 'vault', 'teller', 'lobby'),
});

async function listCallers(cluster: GoalCluster) {
  const pods = await listSamplePods(cluster, teller.labels, { app: 'lobby' }, { app: 'vault' });
  return [...pods, ...(await listBlockAddresses(cluster))];
}

/** Reports any port other than `allowedPort` on which a caller can reach a server. */
async function checkBlocked(
  cluster: GoalCluster,
  callers: readonly NetworkEndpoint[],
  servers: readonly NetworkEndpoint[],
  allowedPort?: number,
): Promise<string | undefined> {
  if (servers.length === 0) return t('No Pod with the label `app=vault` is running.');
  for (const protocol of ['TCP', 'UDP'] as const) {
    const ports = [9090, ...(await listSamplePorts(cluster))].filter(
      (port) => protocol === 'UDP' || port !== allowedPort,
    );
    const opening = await findAllowedConnection(cluster, callers, servers, ports, protocol);
    if (opening)
      return t('{protocol} traffic on port {port} still gets through {connection}.', {
        protocol,
        port: opening.port,
        connection: describeConnection(opening.caller, opening.server),
      });
  }
  return undefined;
}
