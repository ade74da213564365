export interface NodeLoad {
  name: string;
  pods: number;
  ready: boolean;
}

/** Picks the node for a new Pod and returns its name. */
export function chooseNode(nodes: readonly NodeLoad[]): string | null {
  // TODO step 1: pick the node with the fewest Pods, not the first one.
  // TODO step 2: skip nodes that aren't ready.
  // TODO step 3: if no node is ready, return null so that the Pod waits.
  return nodes[0]?.name ?? null;
}
