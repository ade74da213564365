import type { chooseNode, NodeLoad } from '#exercise/start/warm-up';
import type { SmallNodes } from './small-nodes.ts';

export type ChooseNode = typeof chooseNode;

/** What became of one Pod. */
export type Placement =
  | { readonly node: NodeLoad; readonly hadFewest: boolean }
  | { readonly waitsBecause: string };

/** Has the function choose a node for each Pod that waits, and gives what became of each. */
export function placePods(cluster: SmallNodes, choose: ChooseNode): Placement[] {
  return cluster.waiting.map((pod) => {
    const placement = placeNext(cluster.nodes, choose);
    if ('node' in placement) cluster.bind(pod, placement.node.name);
    return placement;
  });
}

/** Why the function chooses a node that does not have the fewest Pods, as far as some more questions show it. */
export function explainChoice(nodes: readonly NodeLoad[], choose: ChooseNode): string {
  if (takesFirst(nodes, choose, false)) return 'because your code always picks the first node';
  if (takesFirst(nodes, choose, true)) return 'because your code always picks the first ready node';
  return 'even though another node had fewer Pods';
}

/** Puts each node first, ready or not: does the function take it every time? */
function takesFirst(nodes: readonly NodeLoad[], choose: ChooseNode, ready: boolean): boolean {
  return nodes.every((node) => {
    const others = nodes.filter((other) => other !== node);
    return ask(choose, [{ ...node, ready }, ...others]).answer === node.name;
  });
}

function placeNext(nodes: readonly NodeLoad[], choose: ChooseNode): Placement {
  const { answer, threw } = ask(choose, nodes);
  const ready = nodes.filter((node) => node.ready);
  const node = nodes.find(({ name }) => name === answer);
  if (node) return { node, hadFewest: ready.every(({ pods }) => pods >= node.pods) };
  if (threw) return { waitsBecause: `your code threw ${threw}` };
  if (answer !== null)
    return { waitsBecause: `your code returned ${describe(answer)}, which isn't a node name` };
  if (!ready[0]) return { waitsBecause: 'no node is ready' };
  return { waitsBecause: `your code returned null even though ${ready[0].name} is ready` };
}

/** Here each error is expected: while a beginner tries things out, the cluster must stay in sight. */
function ask(choose: ChooseNode, nodes: readonly NodeLoad[]): { answer?: unknown; threw?: string } {
  try {
    return { answer: choose(nodes) };
  } catch (error) {
    return { threw: String(error) };
  }
}

function describe(answer: unknown): string {
  if (typeof answer === 'string') return JSON.stringify(answer);
  if (typeof answer === 'function') return 'a function';
  return typeof answer === 'object' ? 'an object' : String(answer);
}
