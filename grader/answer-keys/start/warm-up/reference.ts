/** What the scheduler knows about a node. */
export interface NodeLoad {
  name: string;
  pods: number;
  ready: boolean;
}

/**
 * Picks the node for a new Pod and returns its name. The real kube-scheduler takes the same two steps: it filters out the
 * nodes that can't run the Pod, then compares the rest.
 */
export function chooseNode(nodes: readonly NodeLoad[]): string | null {
  const ready = nodes.filter((node) => node.ready);
  const [best] = ready.toSorted((a, b) => a.pods - b.pods);
  return best?.name ?? null;
}
