import { expect, it } from 'vitest';
import { OwnershipGraph } from '#exercise/controllers/garbage-collector';
import { advise, attachCalls, batch, countLeft, countLooks } from '#suite';

const pods = Array.from({ length: 200 }, (_, i) => `pod ${i}`);
const lookupCall = 'graph.dependentsOf("set")';

const addAndRemove = (pod: string) =>
  [
    ['setOwners', pod, ['set']],
    ['setOwners', pod, []],
  ] as const;

/**
 * Tests that lookups stay fast in a cluster where thousands of Pods come and go. Solutions from
 * earlier releases keep empty entries or scan all objects once, so those two pass with advice.
 */
export function testGraphCost(): void {
  it("doesn't scan deleted Pods during a lookup (rules 4 and 5)", () => {
    const graph = new OwnershipGraph();
    if (countLeft(graph, pods.flatMap(addAndRemove), 1) >= pods.length)
      advise(
        `After ${pods.length} Pods have come and gone, your graph still has an entry for each one. In a real cluster, it would grow until memory ran out. Delete empty entries (rule 4).`,
      );
    const visits = countLooks(graph, ['dependentsOf', 'set']);
    attachCalls(() => [`${lookupCall}, after ${pods.length} Pods in this set have come and gone`]);
    const observed = visits < pods.length ? 'only existing objects' : 'all the deleted Pods';
    expect(
      observed,
      `The lookup visited ${visits} entries, although no Pod is left. Compared: what ${lookupCall} scans`,
    ).toBe('only existing objects');
  });

  it("doesn't rescan all objects for each object during a lookup (rule 5)", () => {
    const graph = new OwnershipGraph();
    batch(
      graph,
      pods.map((pod) => ['setOwners', pod, ['set']]),
    );
    const visits = countLooks(graph, ['dependentsOf', 'set']);
    attachCalls(() => [`${lookupCall}, in a graph with ${pods.length} Pods in this set`]);
    const observed = visits < 20 * pods.length ? 'a few times' : 'over and over';
    expect(
      observed,
      `The lookup made ${visits} visits for ${pods.length} Pods. Compared: how often ${lookupCall} visits an object`,
    ).toBe('a few times');
    if (countLooks(graph, ['dependentsOf', 'another set']) >= pods.length)
      advise(
        'Your dependentsOf scans every object in the graph, so it would be slow in a large cluster. Keep a second map from each owner to its dependents (rule 5).',
      );
  });
}
