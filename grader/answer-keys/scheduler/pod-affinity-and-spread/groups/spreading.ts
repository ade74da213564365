import { expect, it } from 'vitest';
import { filterTopologySpread } from '#exercise/scheduler/pod-affinity-and-spread';
import { copyBack } from '#suite';
import { node, pod, spread } from '../objects.ts';
import {
  breaksSpread,
  expectStatuses,
  fits,
  lacksSpreadLabel,
  runSpreadFilter,
} from '../run-filter.ts';

/**
 * Tests that no domain (such as a zone) gets more than maxSkew Pods ahead of the emptiest one. A
 * constraint is a selector, a topology key and overrides, with maxSkew 1 by default. `node` takes a
 * name, labels and the Pods on it.
 */
export function testSpreading(): void {
  const web = pod('app=web');
  const webs = (count: number) => Array.from({ length: count }, () => web);
  const spreadBy = (...constraints: Parameters<typeof spread>[]) =>
    pod('app=web', { spread: constraints.map((each) => spread(...each)) });
  const byZone = spreadBy(['app=web', 'zone']);

  it('rejects the fuller zone and accepts the emptier one (rule 12)', () => {
    const nodes = [node('a', 'zone=1', web), node('b', 'zone=1', web), node('c', 'zone=2', web)];
    expectStatuses(runSpreadFilter(byZone, nodes), { a: breaksSpread, b: breaksSpread, c: fits });
  });

  it('accepts every zone if they all have the same number of Pods (rule 12)', () => {
    const nodes = [node('a', 'zone=1', ...webs(3)), node('b', 'zone=2', ...webs(3))];
    expectStatuses(runSpreadFilter(byZone, nodes), { a: fits, b: fits });
  });

  it('uses a minimum of 0 when a zone has no Pods (rule 12)', () => {
    const nodes = [node('a', 'zone=1', web), node('b', 'zone=2', web), node('c', 'zone=3')];
    expectStatuses(runSpreadFilter(byZone, nodes), { a: breaksSpread, b: breaksSpread, c: fits });
  });

  it('lets a zone get at most maxSkew ahead, counting the new Pod (rule 12)', () => {
    const nodes = [
      node('a', 'zone=1', ...webs(2)),
      node('b', 'zone=2', ...webs(1)),
      node('c', 'zone=3'),
      node('d', 'zone=4', ...webs(3)),
    ];
    const feasibleNodes = (maxSkew: number) =>
      runSpreadFilter(spreadBy(['app=web', 'zone', { maxSkew }]), nodes)
        .filter(({ status }) => status === fits)
        .map(({ name }) => name);
    const message = (maxSkew: number) =>
      `With the new Pod, the skew would be 3 on node a, 2 on b, 1 on c and 4 on d, and maxSkew is ${maxSkew}. Compared: the nodes that fit`;
    expect(feasibleNodes(1), message(1)).toEqual(['c']);
    expect(feasibleNodes(2), message(2)).toEqual(['b', 'c']);
    expect(feasibleNodes(3), message(3)).toEqual(['a', 'b', 'c']);
    expect(feasibleNodes(4), message(4)).toEqual(['a', 'b', 'c', 'd']);
  });

  it('compares counts as numbers, and allows any zone name (rule 12)', () => {
    const names = ['1', '10', '', 'eu'];
    const nodes = names.map((name, i) => node(`zone-${name}`, `zone=${name}`, ...webs(9 + i)));
    const expected = [fits, breaksSpread, breaksSpread, breaksSpread];
    expectStatuses(
      runSpreadFilter(byZone, nodes),
      Object.fromEntries(names.map((name, i) => [`zone-${name}`, expected[i]])),
      'The zones have 9, 10, 11 and 12 Pods',
    );
  });

  it('rejects a node without the label (rule 11)', () => {
    const nodes = [node('a', 'rack=1'), node('b', 'zone=2')];
    expectStatuses(runSpreadFilter(byZone, nodes), { a: lacksSpreadLabel, b: fits });
    expectStatuses(runSpreadFilter(byZone, [node('a', '')]), { a: lacksSpreadLabel });
  });

  it("adds nothing for a new Pod that doesn't match its own constraint (rule 12)", () => {
    const cache = pod('app=cache', { spread: [spread('app=web', 'zone')] });
    const nodes = [node('a', 'zone=1', ...webs(2)), node('b', 'zone=2', web), node('c', 'zone=3')];
    expectStatuses(runSpreadFilter(cache, nodes), { a: breaksSpread, b: fits, c: fits });
  });

  it('counts only Pods that match the selector (rule 12)', () => {
    const nodes = [node('a', 'zone=1', pod('app=db'), pod('')), node('b', 'zone=2', web)];
    expectStatuses(runSpreadFilter(byZone, nodes), { a: fits, b: breaksSpread });
  });

  it('treats a lone domain as the emptiest (rules 12 and 13)', () => {
    expectStatuses(
      runSpreadFilter(byZone, [node('a', 'zone=1', ...webs(3))]),
      { a: fits },
      "Rules 13 and 12: There is one domain, and minDomains isn't set",
    );
  });

  it('matches no Pods with a missing selector, and all Pods with an empty one (rule 12)', () => {
    const nodes = [node('a', 'zone=1', web, pod('')), node('b', 'zone=2')];
    const { labelSelector: _, ...withoutSelector } = spread('app', 'zone');
    expectStatuses(
      runSpreadFilter(pod('app=web', { spread: [withoutSelector] }), nodes),
      { a: fits, b: fits },
      'The constraint has no labelSelector',
    );
    expectStatuses(
      runSpreadFilter(spreadBy(['app', 'zone', { labelSelector: {} }]), nodes),
      { a: breaksSpread, b: fits },
      "The constraint's labelSelector is empty",
    );
  });

  it('accepts every node if the Pod has no constraints, or only ScheduleAnyway ones (rule 10)', () => {
    const soft = spreadBy(['app=web', 'zone', { whenUnsatisfiable: 'ScheduleAnyway' }]);
    const nodes = [node('a', 'zone=1', ...webs(5)), node('b', 'zone=2'), node('c', '')];
    for (const newPod of [web, {}, soft])
      expectStatuses(
        runSpreadFilter(newPod, nodes),
        { a: fits, b: fits, c: fits },
        'The new Pod has no DoNotSchedule constraint',
      );
  });

  it('requires every constraint to be satisfied (rule 10)', () => {
    const both = spreadBy(['app=web', 'zone'], ['app=web', 'host']);
    const nodes = [
      node('a', 'zone=1,host=a', ...webs(2)),
      node('b', 'zone=1,host=b'),
      node('c', 'zone=2,host=c', web),
      node('d', 'zone=2,host=d'),
    ];
    expectStatuses(runSpreadFilter(both, nodes), {
      a: breaksSpread,
      b: breaksSpread,
      c: breaksSpread,
      d: fits,
    });
  });

  it('reports the first constraint that rejects the node (rule 10)', () => {
    const nodes = [
      node('a', 'zone=1,rack=1', ...webs(2)),
      node('b', 'zone=2,rack=2'),
      node('c', 'zone=1'),
    ];
    const zoneFirst = spreadBy(['app=web', 'zone'], ['app=web', 'rack']);
    expectStatuses(
      runSpreadFilter(zoneFirst, nodes),
      { a: breaksSpread, b: fits, c: breaksSpread },
      'The zone constraint comes before the rack constraint',
    );
    const rackFirst = spreadBy(['app=web', 'rack'], ['app=web', 'zone']);
    expectStatuses(
      runSpreadFilter(rackFirst, nodes),
      { a: breaksSpread, b: fits, c: lacksSpreadLabel },
      'The rack constraint comes before the zone constraint',
    );
  });

  it('uses a minimum of 0 if there are fewer domains than minDomains (rule 13)', () => {
    const nodes = [node('a', 'zone=1', ...webs(2)), node('b', 'zone=2', ...webs(1))];
    const atLeast = (minDomains: number) =>
      spreadBy(['app=web', 'zone', { maxSkew: 2, minDomains }]);
    expectStatuses(
      runSpreadFilter(atLeast(3), nodes),
      { a: breaksSpread, b: fits },
      'There are 2 zones, and minDomains is 3',
    );
    expectStatuses(
      runSpreadFilter(atLeast(2), nodes),
      { a: fits, b: fits },
      'There are 2 zones, and minDomains is 2',
    );
  });

  it('compares minDomains with the number of domains, not nodes (rule 13)', () => {
    const newPod = spreadBy(['app=web', 'zone', { minDomains: 2 }]);
    const nodes = [node('a', 'zone=1', web), node('b', 'zone=1', web)];
    expectStatuses(
      runSpreadFilter(newPod, nodes),
      { a: breaksSpread, b: breaksSpread },
      'Both nodes are in one zone, and minDomains is 2',
    );
  });

  it("doesn't modify the Pod or the cluster", () => {
    const newPod = spreadBy(['app=web', 'zone', { maxSkew: 5 }], ['app=web', 'host']);
    const [b, a] = ['b', 'a'].map((name) => pod('app=web', { name }));
    const nodes = [node('b', 'zone=2,host=b', b!, a!), node('a', 'zone=1,host=a', web)];
    const input = [newPod, nodes[0]!.node, { nodeInfos: nodes, namespaceLabels: {} }];
    expect(
      copyBack(filterTopologySpread, ...input).args,
      'Compared: the arguments before and after the call',
    ).toEqual(input);
  });
}
