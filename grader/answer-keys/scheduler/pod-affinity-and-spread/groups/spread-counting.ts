import * as fc from 'fast-check';
import { it } from 'vitest';
import { filterTopologySpread } from '#exercise/scheduler/pod-affinity-and-spread';
import { modelSpread } from '../model.ts';
import { node, pod, spread } from '../objects.ts';
import { anyCases, anySpreadPod, expectModelResults } from '../random-cluster.ts';
import {
  breaksSpread,
  expectStatuses,
  fits,
  lacksSpreadLabel,
  runSpreadFilter,
} from '../run-filter.ts';

/**
 * Tests which nodes and Pods count toward a topology spread constraint. `spread('app=web', 'zone')`
 * lets a zone have at most one more app=web Pod than the emptiest zone. `node` takes a name, labels
 * and the Pods on it. Pods are in the namespace `shop` by default.
 */
export function testSpreadCounting(): void {
  const web = pod('app=web');
  const byZone = pod('app=web', { spread: [spread('app=web', 'zone')] });

  it("doesn't count Pods in other namespaces (rule 14)", () => {
    for (const namespace of ['bank', 'shop2', 'sho', 'default']) {
      const other = pod('app=web', { namespace });
      const nodes = [node('a', 'zone=1', other, other), node('b', 'zone=2', web)];
      expectStatuses(
        runSpreadFilter(byZone, nodes),
        { a: fits, b: breaksSpread },
        "The two Pods in zone 1 aren't in the new Pod's namespace",
      );
    }
  });

  it("doesn't count Pods that are being deleted (rule 14)", () => {
    const terminating = pod('app=web', { ending: true });
    const nodes = [node('a', 'zone=1', terminating, terminating), node('b', 'zone=2', web)];
    expectStatuses(
      runSpreadFilter(byZone, nodes),
      { a: fits, b: breaksSpread },
      'The two Pods in zone 1 are being deleted',
    );
  });

  it("ignores a node for every constraint if it lacks one constraint's label (rule 15)", () => {
    const newPod = pod('app=web', {
      spread: [spread('app=web', 'zone'), spread('app=web', 'host')],
    });
    const nodes = [
      node('a', 'zone=1,host=a', web),
      node('b', 'zone=2,host=b', web),
      node('c', 'zone=1', web),
      node('d', 'zone=3'),
    ];
    expectStatuses(
      runSpreadFilter(newPod, nodes),
      { a: fits, b: fits, c: lacksSpreadLabel, d: lacksSpreadLabel },
      "Nodes c and d have no host label, so they don't count",
    );
  });

  it("ignores a node that lacks the third constraint's label (rule 15)", () => {
    const looseConstraints = ['host', 'rack'].map((key) => spread('app=web', key, { maxSkew: 9 }));
    const newPod = pod('app=web', { spread: [spread('app=web', 'zone'), ...looseConstraints] });
    const nodes = [
      node('a', 'zone=1,host=a,rack=x', web),
      node('b', 'zone=2,host=b,rack=x'),
      node('c', 'zone=2,host=c', web),
    ];
    expectStatuses(
      runSpreadFilter(newPod, nodes),
      { a: breaksSpread, b: fits, c: lacksSpreadLabel },
      "Node c has no rack label, so it doesn't count",
    );
  });

  it("counts a node that lacks only a ScheduleAnyway constraint's label (rule 15)", () => {
    const soft = spread('app=web', 'host', { whenUnsatisfiable: 'ScheduleAnyway' });
    const newPod = pod('app=web', { spread: [soft, spread('app=web', 'zone')] });
    const nodes = [node('a', 'zone=1', web), node('b', 'zone=2,host=b')];
    expectStatuses(runSpreadFilter(newPod, nodes), { a: breaksSpread, b: fits });
  });

  it("doesn't count a zone toward minDomains if none of its nodes count (rules 13 and 15)", () => {
    const byBoth = [spread('app=web', 'zone', { minDomains: 2 }), spread('app=web', 'host')];
    const nodes = [node('a', 'zone=1,host=a', web), node('b', 'zone=2')];
    expectStatuses(
      runSpreadFilter(pod('app=web', { spread: byBoth }), nodes),
      { a: breaksSpread, b: lacksSpreadLabel },
      'Rules 15 and 13: Node b has no host label, so only one zone counts, and minDomains is 2',
    );
  });

  it("counts Pods in the new Pod's namespace (rule 14)", () => {
    const newPod = pod('app=web', { namespace: 'bank', spread: [spread('app=web', 'zone')] });
    const nodes = [
      node('a', 'zone=1', web, web),
      node('b', 'zone=2', pod('app=web', { namespace: 'bank' })),
    ];
    expectStatuses(runSpreadFilter(newPod, nodes), { a: fits, b: breaksSpread });
  });

  it('treats a zone as having 0 Pods if none of its nodes count (rules 10 and 15)', () => {
    const newPod = pod('app=web', {
      spread: [spread('app=web', 'zone'), spread('app=web', 'rack')],
    });
    const nodes = [node('a', 'zone=1', web, web), node('b', 'zone=2')];
    expectStatuses(
      runSpreadFilter(newPod, nodes),
      { a: lacksSpreadLabel, b: lacksSpreadLabel },
      'Rules 15 and 10: Neither node has both labels, so no Pod counts and the zone constraint is met',
    );
  });

  it("uses each constraint's own maxSkew and minDomains (rules 12 and 13)", () => {
    const newPod = pod('app=web', {
      spread: [spread('app=web', 'zone', { maxSkew: 9, minDomains: 3 }), spread('app=web', 'host')],
    });
    const nodes = [node('a', 'zone=1,host=a', web, web), node('b', 'zone=2,host=b', web)];
    expectStatuses(runSpreadFilter(newPod, nodes), { a: breaksSpread, b: fits });
  });

  it("uses each constraint's own selector (rule 12)", () => {
    const newPod = pod('app=web,tier=front', {
      spread: [spread('app=web', 'zone'), spread('tier=front', 'host')],
    });
    const nodes = [
      node('a', 'zone=1,host=a', web),
      node('b', 'zone=2,host=b', pod('tier=front')),
      node('c', 'zone=2,host=c'),
    ];
    expectStatuses(runSpreadFilter(newPod, nodes), { a: breaksSpread, b: breaksSpread, c: fits });
  });

  it('handles random Pods and nodes', async () => {
    const property = fc.property(anyCases(anySpreadPod), (cases) =>
      expectModelResults(filterTopologySpread, cases, modelSpread),
    );
    await fc.assert(property, { numRuns: 1 });
  });
}
