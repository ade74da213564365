/** Where the things of one cluster are. All of it belongs to this computer, so its programs can reach them there. */
export interface ClusterAddresses {
  readonly services: string;
  readonly pods: string;
  /** The Pods of node 1. */
  podsOf(node: number): string;
  nodeOf(node: number): string;
}

/** So many clusters of one person can run beside each other. */
export const mostNetworks = 32;

/** The addresses of a cluster by the number of its network. The first one is what most people have, and what lessons show. */
export function planAddresses(network = 0): ClusterAddresses {
  const pods = `127.${244 - network}`;
  return {
    services: `127.${96 + network}.0.0/16`,
    pods: `${pods}.0.0/16`,
    podsOf: (node) => `${pods}.${node}`,
    nodeOf: (node) => `127.168.${network}.${node}`,
  };
}
