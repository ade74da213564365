// @seed 654878553
import { type Assertion, describe, expect, it } from 'vitest';
import { chooseNode, type NodeLoad } from '#exercise/start/warm-up';
import { attachCalls, callAll, copyBack } from '#suite';

const ready = (name: string, pods: number): NodeLoad => ({ name, pods, ready: true });
const notReady = (name: string, pods: number): NodeLoad => ({ name, pods, ready: false });

/**
 * Calls the learner's `chooseNode`. A failure message shows only this call, with one node per line.
 */
function choose(...nodes: NodeLoad[]): string | null {
  showCall(nodes);
  return chooseNode(nodes);
}

function expectChoice(chosen: unknown, note: string): Assertion {
  return expect(chosen, `${note}. Compared: the result of chooseNode`);
}

function showCall(nodes: readonly NodeLoad[]): void {
  const lines = nodes.map(
    ({ name, pods, ready }) => `  { name: '${name}', pods: ${pods}, ready: ${ready} },\n`,
  );
  attachCalls(() => [lines.length > 0 ? `chooseNode([\n${lines.join('')}])` : 'chooseNode([])']);
}

/** Returns all permutations of these distinct numbers. */
function permutations(numbers: readonly number[]): number[][] {
  if (numbers.length === 0) return [[]];
  return numbers.flatMap((first) =>
    permutations(numbers.filter((each) => each !== first)).map((rest) => [first, ...rest]),
  );
}

describe('Pods go to the node with the fewest Pods', () => {
  it('picks the node with the fewest Pods (rule 1)', () => {
    const first = choose(ready('node-1', 6), ready('node-2', 1), ready('node-3', 4));
    expectChoice(first, 'node-2 has the fewest Pods').toBe('node-2');
    const second = choose(ready('node-1', 10), ready('node-2', 9));
    expectChoice(second, 'node-2, the last node, has the fewest Pods: 9 is less than 10').toBe(
      'node-2',
    );
    const third = choose(ready('node-1', 2), ready('node-2', 3));
    expectChoice(third, 'node-1, the first node, has the fewest Pods').toBe('node-1');
  });

  it('picks one of the tied nodes when there is a tie (rule 1)', () => {
    const chosen = choose(ready('node-1', 5), ready('node-2', 2), ready('node-3', 2));
    const expected = chosen === 'node-3' ? 'node-3' : 'node-2';
    expectChoice(chosen, 'node-2 and node-3 tie for the fewest Pods, so either will do').toBe(
      expected,
    );
  });

  it('handles empty nodes and very large Pod counts (rule 1)', () => {
    const empty = choose(ready('node-1', 0), ready('node-2', 3));
    expectChoice(empty, 'node-1 has no Pods, so it has the fewest').toBe('node-1');
    const full = choose(ready('node-1', 1200), ready('node-2', 1100));
    expectChoice(full, 'node-2 has the fewest Pods, and a node can have any number of them').toBe(
      'node-2',
    );
  });

  it('finds the best node wherever it is in the array (rule 1)', () => {
    const lists = permutations([0, 1, 2, 9]).map((numbers) =>
      numbers.map((pods, i) => ready(`node-${i + 1}`, pods)),
    );
    const results = callAll(lists.map((nodes) => ({ on: chooseNode, args: [nodes] })));
    for (const [i, nodes] of lists.entries()) {
      showCall(nodes);
      const best = nodes.find(({ pods }) => pods === 0)!.name;
      expectChoice(results[i], `${best} has the fewest Pods`).toBe(best);
    }
  });
});

describe('A node that is not ready gets no Pods', () => {
  it('skips nodes that are not ready (rule 2)', () => {
    const second = choose(notReady('node-1', 0), ready('node-2', 3));
    expectChoice(second, "node-1 isn't ready, so node-2 gets the Pod").toBe('node-2');
    const first = choose(ready('node-1', 3), notReady('node-2', 0));
    expectChoice(first, "node-2 isn't ready, so node-1 gets the Pod").toBe('node-1');
    const fewest = choose(ready('node-1', 5), ready('node-2', 4), notReady('node-3', 0));
    expectChoice(
      fewest,
      fewest === 'node-1'
        ? 'Rule 1: Skipping node-3 is right. That leaves the ordinary case of two ready nodes, and node-2 has fewer Pods'
        : "Rule 2: node-3 isn't ready. Of the two nodes that are, node-2 has fewer Pods",
    ).toBe('node-2');
  });

  it('picks the ready node when it ties with one that is not ready (rules 1 and 2)', () => {
    const chosen = choose(notReady('node-1', 2), ready('node-2', 2));
    expectChoice(chosen, 'Rule 2: Both have 2 Pods, but only node-2 is ready').toBe('node-2');
  });
});

describe('If no node is ready, the Pod waits', () => {
  it('returns null if no node is ready (rule 3)', () => {
    const chosen = choose(notReady('node-1', 0), notReady('node-2', 3));
    expectChoice(chosen, 'No node is ready, so return null').toBeNull();
    expectChoice(choose(), 'There are no nodes at all, so return null').toBeNull();
  });

  it('does not modify the array of nodes (rule 4)', () => {
    const nodes = [notReady('node-1', 4), ready('node-2', 3), ready('node-3', 1)];
    showCall(nodes);
    const { args } = copyBack(chooseNode, nodes);
    const message = 'Your code modified the array. Compared: the array after the call';
    expect(args[0], message).toEqual(nodes);
  });
});
