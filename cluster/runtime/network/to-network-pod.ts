import type { LocalPod } from '../pod/local-pod.ts';
import { listHostPorts } from './host-ports.ts';
import type { NetworkPod } from './network-types.ts';

/**
 * Describes a local Pod for the cluster network. Only in an isolated Pod can its programs shadow
 * the ports of peers.
 */
export function toNetworkPod(pod: LocalPod, isIsolated: boolean, node = ''): NetworkPod {
  const { uid, name, namespace } = pod.identity;
  const { hostname = name, disk: _, ...config } = pod.config;
  const containers = pod.runs.map(({ container }) => container);
  return {
    uid,
    name,
    ...config,
    hostname,
    namespace,
    address: pod.ip,
    ports: [...new Set(pod.runs.flatMap(({ image }) => image.ports.tcp))],
    datagrams: [...new Set(pod.runs.flatMap(({ image }) => image.ports.udp))],
    node,
    hostPorts: listHostPorts(containers, node),
    wildcardPorts: pod.runs
      .filter(({ hasEnded }) => isIsolated && !hasEnded)
      .flatMap(({ image }) => image.ports.wildcard),
    dial: (port, caller) => pod.process.dial(port, caller),
    dialDatagrams: (caller) => pod.process.dialDatagrams(caller),
    updateNetwork: (networkConfig) => pod.process.updateNetwork(networkConfig),
  };
}
