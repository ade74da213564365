import { describe, expect, it } from 'vitest';
import { chooseNode, type NodeLoad } from '#exercise/start/warm-up';
import { attachCalls, callAll, copyBack } from '#suite';

const ready = (name: string, pods: number): NodeLoad => ({ name, pods, ready: true });
const notReady = (name: string, pods: number): NodeLoad => ({ name, pods, ready: false });

/** Asks the learner's function. A failure shows this call alone, with one node a line. */
function choose(...nodes: NodeLoad[]): string | null {
  showCall(nodes);
  return chooseNode(nodes);
}

function showCall(nodes: readonly NodeLoad[]): void {
  const lines = nodes.map(
    ({ name, pods, ready }) => `  { name: '${name}', pods: ${pods}, ready: ${ready} },\n`,
  );
  attachCalls(() => [lines.length > 0 ? `chooseNode([\n${lines.join('')}])` : 'chooseNode([])']);
}

/** These numbers in every order. */
function orders(numbers: readonly number[]): number[][] {
  if (numbers.length === 0) return [[]];
  return numbers.flatMap((first) =>
    orders(numbers.filter((each) => each !== first)).map((rest) => [first, ...rest]),
  );
}

describe('Pods go to the node with the fewest Pods', () => {
  it('chooses the node that has fewer Pods than the others (rule 1)', () => {
    const first = choose(ready('node-1', 6), ready('node-2', 1), ready('node-3', 4));
    expect(first, 'node-2 has the fewest Pods').toBe('node-2');
    const second = choose(ready('node-1', 10), ready('node-2', 9));
    expect(second, 'node-2 has the fewest Pods').toBe('node-2');
    const third = choose(ready('node-1', 2), ready('node-2', 3));
    expect(third, 'node-1 has the fewest Pods').toBe('node-1');
  });

  it('chooses any of the nodes that have the fewest Pods (rule 1)', () => {
    const chosen = choose(ready('node-1', 5), ready('node-2', 2), ready('node-3', 2));
    const expected = chosen === 'node-3' ? 'node-3' : 'node-2';
    expect(chosen, 'node-2 and node-3 have the fewest Pods, so both are right').toBe(expected);
  });

  it('also compares nodes that have no Pods, or very many (rule 1)', () => {
    const empty = choose(ready('node-1', 0), ready('node-2', 3));
    expect(empty, 'node-1 has no Pods, so it has the fewest').toBe('node-1');
    const full = choose(ready('node-1', 1200), ready('node-2', 1100));
    expect(full, 'node-2 has the fewest Pods').toBe('node-2');
  });

  it('finds the node at every place of the list (rule 1)', () => {
    const lists = orders([0, 1, 2, 9]).map((numbers) =>
      numbers.map((pods, i) => ready(`node-${i + 1}`, pods)),
    );
    const answers = callAll(lists.map((nodes) => ({ on: chooseNode, args: [nodes] })));
    for (const [i, nodes] of lists.entries()) {
      showCall(nodes);
      const best = nodes.find(({ pods }) => pods === 0)!.name;
      expect(answers[i], `${best} has the fewest Pods`).toBe(best);
    }
  });
});

describe('A node that is not ready gets no Pods', () => {
  it('chooses only among the nodes that are ready (rule 2)', () => {
    const second = choose(notReady('node-1', 0), ready('node-2', 3));
    expect(second, 'node-1 is not ready, so node-2 gets the Pod').toBe('node-2');
    const first = choose(ready('node-1', 3), notReady('node-2', 0));
    expect(first, 'node-2 is not ready, so node-1 gets the Pod').toBe('node-1');
    const fewest = choose(ready('node-1', 5), ready('node-2', 4), notReady('node-3', 0));
    expect(fewest, 'node-1 and node-2 are ready, and node-2 has fewer Pods').toBe('node-2');
  });

  it('does not confuse nodes that have the same number of Pods (rules 1 and 2)', () => {
    const chosen = choose(notReady('node-1', 2), ready('node-2', 2));
    expect(chosen, 'Both have 2 Pods, but only node-2 is ready').toBe('node-2');
  });
});

describe('If no node is ready, the Pod waits', () => {
  it('gives null if no node is ready (rule 3)', () => {
    const chosen = choose(notReady('node-1', 0), notReady('node-2', 3));
    expect(chosen, 'No node is ready, so the answer is null').toBeNull();
    expect(choose(), 'There is no node, so the answer is null').toBeNull();
  });

  it('does not change the list of nodes (rule 4)', () => {
    const nodes = [notReady('node-1', 4), ready('node-2', 3), ready('node-3', 1)];
    showCall(nodes);
    const { args } = copyBack(chooseNode, nodes);
    const why = 'Your code changed the list of nodes. To sort a copy, write toSorted, not sort';
    expect(args[0], why).toEqual(nodes);
  });
});
