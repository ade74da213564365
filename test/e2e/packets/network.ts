import type { NetnsSandbox } from './netns-sandbox.ts';

/**
 * The hosts in the test network: a node, its Pods and an external client. Each has a network
 * namespace of the same name.
 */
export const addresses = {
  node: '192.0.2.1',
  client: '192.0.2.2',
  'pod-1': '10.244.0.1',
  'pod-2': '10.244.0.2',
  'pod-3': '10.244.0.3',
} as const;

export type Host = keyof typeof addresses;

export const pods = ['pod-1', 'pod-2', 'pod-3'] as const;

/** The node's address on its links to the Pods. */
export const podGateway = '10.244.0.254';

export const podNetwork = '10.244.0.0/24';

/** Creates the namespaces and links. The client and the Pods route all traffic through the node. */
export async function buildNetwork(sandbox: NetnsSandbox): Promise<void> {
  const script = [
    ...Object.keys(addresses).flatMap((host) => [
      `ip netns add ${host}`,
      `ip -n ${host} link set lo up`,
    ]),
    ...vethCommands('client', addresses.node),
    ...pods.flatMap((pod) => vethCommands(pod, podGateway)),
    // Cluster IPs need a route, even though the rules rewrite the destination before the packet
    // leaves.
    `ip -n node route add default via ${addresses.client}`,
    ...Object.entries({
      ip_forward: 1,
      // Otherwise the kernel rate-limits ICMP, and only the first few rejections each second are
      // sent.
      icmp_ratemask: 0,
    }).map(([name, value]) => onNode(`echo ${value} > /proc/sys/net/ipv4/${name}`)),
  ];
  await sandbox.run(['sh', '-ec', script.join('\n')]);
}

/**
 * Returns the commands that link the node to a host with a veth pair. `gateway` is the node's
 * address on that link.
 */
function vethCommands(to: Exclude<Host, 'node'>, gateway: string): string[] {
  return [
    `ip -n node link add ${to} type veth peer name eth0 netns ${to}`,
    `ip -n node address add ${gateway} peer ${addresses[to]} dev ${to}`,
    `ip -n node link set ${to} up`,
    `ip -n ${to} address add ${addresses[to]} peer ${gateway} dev eth0`,
    `ip -n ${to} link set eth0 up`,
    `ip -n ${to} route add default via ${gateway}`,
    // The kernel takes a moment to notice that the peer is up, and drops all packets until then.
    `until ip -n node link show dev ${to} | grep -q 'state UP'; do sleep 0.05; done`,
  ];
}

function onNode(command: string): string {
  return `ip netns exec node sh -c '${command}'`;
}
