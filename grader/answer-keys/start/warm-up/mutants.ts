import type { Mutant } from '../../../author/mutant.ts';

const fewestPodsTest =
  'Pods go to the node with the fewest Pods > picks the node with the fewest Pods (rule 1)';
const emptyNodesTest =
  'Pods go to the node with the fewest Pods > handles empty nodes and very large Pod counts (rule 1)';
const readyOnlyTest =
  'A node that is not ready gets no Pods > skips nodes that are not ready (rule 2)';
const anyPositionTest =
  'Pods go to the node with the fewest Pods > finds the best node wherever it is in the array (rule 1)';
const tieTest =
  'A node that is not ready gets no Pods > picks the ready node when it ties with one that is not ready (rules 1 and 2)';
const noReadyNodeTest =
  'If no node is ready, the Pod waits > returns null if no node is ready (rule 3)';
const unmodifiedTest =
  'If no node is ready, the Pod waits > does not modify the array of nodes (rule 4)';

/** Common mistakes in `chooseNode`, each with the tests that must catch it. */
export const mutants: Mutant[] = [
  {
    name: 'takes-the-first-ready-node',
    find: 'ready.toSorted((a, b) => a.pods - b.pods)',
    replace: 'ready',
    fails: [fewestPodsTest],
  },
  {
    name: 'takes-the-node-with-the-most-pods',
    find: 'a.pods - b.pods',
    replace: 'b.pods - a.pods',
    fails: [fewestPodsTest],
  },
  {
    name: 'compares-numbers-as-texts',
    find: 'a.pods - b.pods',
    replace: 'String(a.pods).localeCompare(String(b.pods))',
    fails: [fewestPodsTest],
  },
  {
    name: 'sorts-by-name',
    find: 'a.pods - b.pods',
    replace: 'a.name.localeCompare(b.name)',
    fails: [fewestPodsTest],
  },
  {
    name: 'takes-0-pods-for-no-number',
    find: 'const [best] = ready.toSorted((a, b) => a.pods - b.pods);',
    replace: `let best: NodeLoad | undefined;
  for (const node of ready) if (!best?.pods || node.pods < best.pods) best = node;`,
    fails: [emptyNodesTest],
  },
  {
    name: 'begins-with-a-number-that-is-too-small',
    find: 'const [best] = ready.toSorted((a, b) => a.pods - b.pods);',
    replace: `let best: NodeLoad | undefined;
  let fewest = 1000;
  for (const node of ready) if (node.pods < fewest) [best, fewest] = [node, node.pods];`,
    fails: [emptyNodesTest],
  },
  {
    name: 'gives-the-node-instead-of-its-name',
    find: 'best?.name ?? null',
    replace: '(best as unknown as string) ?? null',
    fails: [fewestPodsTest],
  },
  {
    name: 'also-takes-nodes-that-are-not-ready',
    find: 'nodes.filter((node) => node.ready)',
    replace: 'nodes',
    fails: [readyOnlyTest],
  },
  {
    name: 'lets-the-pod-wait-if-the-emptiest-node-is-not-ready',
    find: `const ready = nodes.filter((node) => node.ready);
  const [best] = ready.toSorted((a, b) => a.pods - b.pods);
  return best?.name ?? null;`,
    replace: `const [best] = nodes.toSorted((a, b) => a.pods - b.pods);
  return best?.ready ? best.name : null;`,
    fails: [readyOnlyTest],
  },
  {
    name: 'takes-the-first-node-if-none-is-ready',
    find: 'best?.name ?? null',
    replace: 'best?.name ?? nodes[0]?.name ?? null',
    fails: [noReadyNodeTest],
  },
  {
    name: 'gives-undefined-if-no-node-is-ready',
    find: 'best?.name ?? null',
    replace: 'best?.name as string',
    fails: [noReadyNodeTest],
  },
  {
    name: 'throws-if-no-node-is-ready',
    find: 'best?.name ?? null',
    replace: 'best!.name',
    fails: [noReadyNodeTest],
  },
  {
    name: 'sorts-the-list-that-it-was-given',
    find: `nodes.filter((node) => node.ready);
  const [best] = ready.toSorted((a, b) => a.pods - b.pods);`,
    replace: `(nodes as NodeLoad[]).sort((a, b) => a.pods - b.pods);
  const best = ready.find((node) => node.ready);`,
    fails: [unmodifiedTest],
  },
  {
    name: 'compares-each-node-with-the-one-before',
    find: 'const [best] = ready.toSorted((a, b) => a.pods - b.pods);',
    replace: `let best = ready[0];
  for (let i = 1; i < ready.length; i++) if (ready[i]!.pods < ready[i - 1]!.pods) best = ready[i];`,
    fails: [anyPositionTest],
  },
  {
    name: 'takes-another-node-with-the-same-number',
    find: 'const [best] = ready.toSorted((a, b) => a.pods - b.pods);',
    replace: `const fewest = Math.min(...ready.map((node) => node.pods));
  const best = nodes.find((node) => node.pods === fewest);`,
    fails: [tieTest],
  },
];
