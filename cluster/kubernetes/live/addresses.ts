/**
 * A cluster's IP ranges. They're all loopback addresses, so any process on the host can reach them.
 */
export interface ClusterAddresses {
  readonly services: string;
  readonly pods: string;
  /** Returns the first three octets of a node's Pod IPs. Nodes are numbered from 1. */
  podsOf(node: number): string;
  nodeOf(node: number): string;
}

/** The number of clusters that one user can run side by side. */
export const maxNetworks = 32;

/**
 * Returns the IP ranges for a network number. Most users have network 0, which is the one that
 * lessons show.
 */
export function planAddresses(network = 0): ClusterAddresses {
  const pods = `127.${244 - network}`;
  return {
    services: `127.${96 + network}.0.0/16`,
    pods: `${pods}.0.0/16`,
    podsOf: (node) => `${pods}.${node}`,
    nodeOf: (node) => `127.168.${network}.${node}`,
  };
}
