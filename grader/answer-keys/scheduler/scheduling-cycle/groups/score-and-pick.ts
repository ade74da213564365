import { type SchedulerPlugin, seededRandom } from 'course/kit';
import { expect, it } from 'vitest';
import { pickNode, scoreNodes } from '#exercise/scheduler/scheduling-cycle';
import { attachCalls, callAll, runBeside } from '#suite';
import { emptyNodes, pod, podLimitPlugin, scorePlugin } from '../objects.ts';

/** Tests that the highest-scoring node is picked, and that ties are broken at random. */
export function testScoreAndPick(): void {
  const score = (plugins: SchedulerPlugin[], ...names: string[]) =>
    scoreNodes(plugins, pod('web'), emptyNodes(...names), emptyNodes(...names, 'full'));
  const toScoreList = (scores: Record<string, number>) =>
    Object.entries(scores).map(([nodeName, each]) => ({ nodeName, score: each }));
  const pick = (scores: Record<string, number>, seed = 1) =>
    pickNode(toScoreList(scores), seededRandom(seed));
  /**
   * The random generator runs in the learner's sandbox, because calling back into the suite is
   * slow.
   */
  const pickRepeatedly = (scores: Record<string, number>, times: number) => {
    const args = [toScoreList(scores), runBeside(pickNode, seededRandom, 1)];
    attachCalls(() => [`pickNode(scores, random), ${times} times, with ${JSON.stringify(scores)}`]);
    return callAll(Array.from({ length: times }, () => ({ on: pickNode, args })));
  };

  it('sums the weighted scores from all plugins (rule 3)', () => {
    const plugins = [
      scorePlugin('A', { n1: 10, n2: 100 }, 3),
      podLimitPlugin(1),
      scorePlugin('B', { n1: 7 }, 2),
    ];
    expect(
      score(plugins, 'n1', 'n2', 'n3'),
      'Plugin A (weight 3) gives 10 to n1 and 100 to n2, and B (weight 2) gives 7 to n1, so n1 scores 3 · 10 + 2 · 7 = 44. The plugins give 0 otherwise',
    ).toEqual(toScoreList({ n1: 44, n2: 300, n3: 0 }));
  });

  it('defaults the weight to 1, and respects a weight of 0 (rule 3)', () => {
    expect(
      score([scorePlugin('A', { n1: 10 })], 'n1'),
      'The only plugin gives 10 to n1, and has no weight',
    ).toEqual(toScoreList({ n1: 10 }));
    expect(
      score([scorePlugin('A', { n1: 10 }, 0)], 'n1'),
      'The only plugin gives 10 to n1, and has weight 0',
    ).toEqual(toScoreList({ n1: 0 }));
  });

  it("returns the scores in node order, whatever the nodes' names (rule 3)", () => {
    const scoreByNode = new Map([
      ['node-10', 7],
      ['constructor', 8],
      ['10', 100],
      ['9', 0],
    ]);
    const plugin = (name: string, weight: number): SchedulerPlugin => ({
      name,
      weight,
      score: (_pod, feasible) =>
        feasible.map(({ node }) => scoreByNode.get(node.metadata?.name ?? '') ?? 0),
    });
    const weights = [3_000_000_000, 1] as const;
    const scores = score([plugin('A', weights[0]), plugin('B', weights[1])], ...scoreByNode.keys());
    const description = [...scoreByNode].map(([name, each]) => `${each} to "${name}"`).join(', ');
    attachCalls(() => [
      `scoreNodes([a, b], web, feasible, nodeInfos)\n  The weights are ${weights.join(' and ')}.\n  Each plugin gives ${description}.`,
    ]);
    expect(
      scores,
      'The feasible nodes are named "node-10", "constructor", "10" and "9", in that order',
    ).toEqual(
      [...scoreByNode].map(([nodeName, each]) => ({ nodeName, score: each * 3_000_000_001 })),
    );
  });

  it('scores every node 0 if no plugin has a score function (rule 3)', () => {
    expect(score([podLimitPlugin(1)], 'n1', 'n2')).toEqual(toScoreList({ n1: 0, n2: 0 }));
  });

  it('has each plugin score the feasible nodes, and passes it all the nodes (rule 3)', () => {
    const receivedArgs: unknown[] = [];
    const plugin: SchedulerPlugin = {
      name: 'A',
      score: (_pod, feasible, nodeInfos, ...extra: unknown[]) => {
        receivedArgs.push({ feasible, nodeInfos, ...extra });
        return [1, 2];
      },
    };
    score([plugin], 'n1', 'n2');
    expect(
      receivedArgs,
      "The plugin must run once. n1 and n2 are feasible, and the node named `full` isn't. Compared: the arguments of each call to the plugin's score",
    ).toEqual([{ feasible: emptyNodes('n1', 'n2'), nodeInfos: emptyNodes('n1', 'n2', 'full') }]);
  });

  it('picks the highest score wherever it is in the array (rule 4)', () => {
    const compared = 'Compared: the result of pickNode';
    expect(pick({ a: 3, b: 1, c: 2 }), compared).toBe('a');
    expect(pick({ a: 1, b: 3, c: 2 }), compared).toBe('b');
    expect(pick({ a: 9, b: 1000, c: 10_000 }), compared).toBe('c');
    expect(pick({ only: 0 }), compared).toBe('only');
  });

  it('can pick any of the nodes that tie for the highest score (rule 4)', () => {
    const best = [...'abcdefghijkl'];
    const scores = { low: 999, ...Object.fromEntries(best.map((name) => [name, 1000])) };
    const picks = pickRepeatedly(scores, 150);
    const picked = [...new Set(picks)].sort().join(' ');
    expect(
      picked,
      'The 12 nodes a to l tie for the highest score. Compared: the nodes picked at least once in 150 calls',
    ).toBe(best.join(' '));
  });

  it('picks each tied node with equal probability (rule 4)', () => {
    const scores = { low: 4, lower: 3, 'also-low': 4, low2: 4, a: 5, b: 5, c: 5 };
    const picks = pickRepeatedly(scores, 350);
    const aboutOneThird = 'about 117 times';
    const count = (name: string) => {
      const times = picks.filter((pick) => pick === name).length;
      return times > 82 && times < 152 ? aboutOneThird : `${times} times`;
    };
    const counts = { a: count('a'), b: count('b'), c: count('c') };
    expect(
      counts,
      'The nodes a, b and c tie for the highest score, and follow four with lower scores. Compared: how often each was picked in 350 calls',
    ).toEqual({
      a: aboutOneThird,
      b: aboutOneThird,
      c: aboutOneThird,
    });
  });

  it('uses only `random`, so the same numbers lead to the same pick (rule 4)', () => {
    const choices = Array.from({ length: 6 }, () => pick({ a: 1, b: 1, c: 1, d: 1 }, 7));
    expect(
      new Set(choices).size,
      'Four nodes tie, and `random` returns the same numbers in each of 6 calls. Compared: the number of different nodes picked',
    ).toBe(1);
  });
}
