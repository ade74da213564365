import type { chooseNode, NodeLoad } from '#exercise/start/warm-up';
import type { WarmUpCluster } from './warm-up-cluster.ts';

export type ChooseNode = typeof chooseNode;

/** The result of scheduling one Pod. */
export type Placement =
  | { readonly node: NodeLoad; readonly hadFewestPods: boolean }
  | { readonly waitsBecause: string };

/** Calls `choose` for each pending Pod, binds it if possible, and returns the results. */
export function placePods(cluster: WarmUpCluster, choose: ChooseNode): Placement[] {
  return cluster.waiting.map((pod) => {
    const placement = placeNext(cluster.nodes, choose);
    if ('node' in placement) cluster.bind(pod, placement.node.name);
    return placement;
  });
}

/**
 * Explains why `choose` picks a node that doesn't have the fewest Pods, by probing it with other
 * inputs.
 */
export function explainChoice(nodes: readonly NodeLoad[], choose: ChooseNode): string {
  if (alwaysPicksFirst(nodes, choose, false))
    return 'because your code always picks the first node';
  if (alwaysPicksFirst(nodes, choose, true))
    return 'because your code always picks the first ready node';
  return 'even though another node had fewer Pods';
}

/**
 * Reports whether `choose` always picks the first node, by trying each node in that position with
 * the given readiness.
 */
function alwaysPicksFirst(nodes: readonly NodeLoad[], choose: ChooseNode, ready: boolean): boolean {
  return nodes.every((node) => {
    const others = nodes.filter((other) => other !== node);
    return tryChoose(choose, [{ ...node, ready }, ...others]).answer === node.name;
  });
}

function placeNext(nodes: readonly NodeLoad[], choose: ChooseNode): Placement {
  const { answer, threw } = tryChoose(choose, nodes);
  const ready = nodes.filter((node) => node.ready);
  const node = nodes.find(({ name }) => name === answer);
  if (node) return { node, hadFewestPods: ready.every(({ pods }) => pods >= node.pods) };
  if (threw) return { waitsBecause: `your code threw ${threw}` };
  if (answer !== null)
    return { waitsBecause: `your code returned ${describeValue(answer)}, which isn't a node name` };
  if (!ready[0]) return { waitsBecause: 'no node is ready' };
  return { waitsBecause: `your code returned null even though ${ready[0].name} is ready` };
}

/** Catches every error, so that the cluster stays visible while a beginner experiments. */
function tryChoose(
  choose: ChooseNode,
  nodes: readonly NodeLoad[],
): { answer?: unknown; threw?: string } {
  try {
    return { answer: choose(nodes) };
  } catch (error) {
    return { threw: String(error) };
  }
}

function describeValue(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'function') return 'a function';
  return typeof value === 'object' ? 'an object' : String(value);
}
