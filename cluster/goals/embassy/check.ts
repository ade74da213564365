import { checkDemands } from '../engine/demands.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { listAppPods, tellStoppedApp } from '../engine/network/app-pods.ts';
import {
  allowsAny,
  findNameServer,
  findOpening,
  outside,
  type Party,
} from '../engine/network/ask-plugin.ts';
import { listBlockAddresses } from '../engine/network/block-addresses.ts';
import { answersUrl } from '../engine/network/follow-call.ts';
import { listPorts, listStrangers, tellParty, tellRoute } from '../engine/network/strangers.ts';

const [namespace, home] = ['embassy', 'embassy-home'];
const consul = { namespace, labels: { app: 'consul' } };
const url = `http://ministry.${home}:8080`;
const protocols = ['TCP', 'UDP'] as const;
/** RFC 5737 keeps this network for examples. Only the network plugin is asked about it. */
const [network, spy] = ['203.0.113.', '203.0.113.13'];
const partners = [1, 12, 14, 127, 128, 254].map((host) => network + host);

export const check = checkDemands({
  'Let the consul reach the ministry, and no other Pods': async (cluster) => {
    const others = (await listMadeUp(cluster)).filter(
      (each) => each.namespace !== home || each.labels.app !== 'ministry',
    );
    return (await tellOpening(cluster, others, '53/TCP', '53/UDP')) ?? tellMinistry(cluster);
  },
  'Allow port 53 only in `kube-system`': async (cluster) => {
    const others = (await listMadeUp(cluster)).filter((each) => each.namespace !== 'kube-system');
    const nameServer = await findNameServer(cluster);
    for (const protocol of protocols) {
      const found = await findOpening(cluster, [consul], others, 53, protocol);
      if (found) return `The consul can reach ${tellParty(found.server)} on ${protocol} port 53.`;
      if (!(await allowsAny(cluster, [consul], [nameServer], 53, protocol)))
        return `The consul can't reach the DNS server over ${protocol}.`;
    }
    return undefined;
  },
  'Outside the cluster, allow only partners on port 443': async (cluster) => {
    const nameServer = await findNameServer(cluster);
    const addresses = [spy, ...(await listBlockAddresses(cluster))];
    const isPartner = (address: string) => address.startsWith(network) && address !== spy;
    const others = addresses.filter((each) => !isPartner(each) && each !== nameServer);
    const allPartners = [...partners, ...addresses.filter(isPartner)];
    const wide =
      (await tellOpening(cluster, others)) ?? (await tellOpening(cluster, allPartners, '443/TCP'));
    if (wide) return wide;
    for (const partner of partners)
      if (!(await allowsAny(cluster, [consul], [partner], 443)))
        return `The consul can't reach \`${partner}\` on port 443.`;
    return undefined;
  },
  "Keep all Pods running, and don't restrict the others": async (cluster) => {
    const there = cluster.inNamespace(home);
    const stopped =
      (await tellStoppedApp(cluster, 'consul', 'visitor')) ??
      (await tellStoppedApp(there, 'ministry', 'press'));
    if (stopped) return stopped;
    const servers = (await there.list('pods')).filter(({ status }) => status?.podIP);
    for (const caller of [...(await listAppPods(cluster, 'visitor')), { namespace, labels: {} }])
      for (const server of [...servers, outside])
        if (!(await allowsAny(cluster, [caller], [server], 8080)))
          return `Traffic on port 8080 no longer gets through ${tellRoute(caller, server)}.`;
    return undefined;
  },
});

function listMadeUp(cluster: GoalCluster) {
  return listStrangers(cluster, { app: 'ministry' }, { app: 'press' }, { app: 'visitor' });
}

async function tellMinistry(cluster: GoalCluster): Promise<string | undefined> {
  const ministries = await listAppPods(cluster.inNamespace(home), 'ministry');
  const wide = await tellOpening(cluster, ministries, '8080/TCP');
  if (wide) return wide;
  if (!(await answersUrl(cluster, await listAppPods(cluster, 'consul'), url, ministries)))
    return `The consul gets no response from the ministry at \`${url}\`.`;
  const ministry = { namespace: home, labels: { app: 'ministry' }, spec: ministries[0]?.spec };
  if (await allowsAny(cluster, [consul], [ministry], 8080)) return undefined;
  return "A new Pod with `app=consul` couldn't reach a new ministry Pod.";
}

/** Names a port of these servers that a consul reaches, other than the welcome ones, such as `53/UDP`. */
async function tellOpening(
  cluster: GoalCluster,
  servers: readonly Party[],
  ...welcome: readonly string[]
): Promise<string | undefined> {
  const callers = [...(await listAppPods(cluster, 'consul')), consul];
  const all = [...(await listPorts(cluster)), 53, 9090];
  for (const protocol of protocols) {
    const ports = all.filter((port) => !welcome.includes(`${port}/${protocol}`));
    const found = await findOpening(cluster, callers, servers, ports, protocol);
    if (found)
      return `A Pod with \`app=consul\` can reach ${tellParty(found.server)} on ${protocol} port ${found.port}.`;
  }
  return undefined;
}
