import type { chooseNode, NodeLoad } from '#exercise/start/warm-up';
import { t } from '#simulation';
import type { WarmUpCluster } from './warm-up-cluster.ts';

export type ChooseNode = typeof chooseNode;

/** The result of scheduling one Pod. */
export type Placement =
  { readonly node: NodeLoad; readonly hadFewestPods: boolean } | { readonly waitsBecause: string };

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
    return t('because your code always picks the first node');
  if (alwaysPicksFirst(nodes, choose, true))
    return t('because your code always picks the first ready node');
  return t('even though another node had fewer Pods');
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
  if (threw) return { waitsBecause: t('your code threw {error}', { error: threw }) };
  if (answer !== null)
    return {
      waitsBecause: t("your code returned {value}, which isn't a node name", {
        value: describeValue(answer),
      }),
    };
  if (!ready[0]) return { waitsBecause: t('no node is ready') };
  return {
    waitsBecause: t('your code returned null even though {node} is ready', { node: ready[0].name }),
  };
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
  if (typeof value === 'function') return t('a function');
  return typeof value === 'object' ? t('an object') : String(value);
}
