import fc from 'fast-check';
import { expect, it } from 'vitest';
import { filterTopologySpread } from '#exercise/scheduler/pod-affinity-and-spread';
import { findSpreadViolation } from '../model.ts';
import { node, pod, spread } from '../objects.ts';
import { anyCases, anySpreadPod, expectModelResults } from '../random-cluster.ts';
import { breaksSpread, fits, lacksSpreadLabel, runSpreadFilter } from '../run-filter.ts';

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
      expect(runSpreadFilter(byZone, nodes)).toEqual({ a: fits, b: breaksSpread });
    }
  });

  it("doesn't count Pods that are being deleted (rule 14)", () => {
    const terminating = pod('app=web', { ending: true });
    const nodes = [node('a', 'zone=1', terminating, terminating), node('b', 'zone=2', web)];
    expect(runSpreadFilter(byZone, nodes)).toEqual({ a: fits, b: breaksSpread });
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
    expect(
      runSpreadFilter(newPod, nodes),
      'Ignoring c and d, which have no host label, zones 1 and 2 have one Pod each',
    ).toEqual({ a: fits, b: fits, c: lacksSpreadLabel, d: lacksSpreadLabel });
  });

  it("ignores a node that lacks the third constraint's label (rule 15)", () => {
    const looseConstraints = ['host', 'rack'].map((key) => spread('app=web', key, { maxSkew: 9 }));
    const newPod = pod('app=web', { spread: [spread('app=web', 'zone'), ...looseConstraints] });
    const nodes = [
      node('a', 'zone=1,host=a,rack=x', web),
      node('b', 'zone=2,host=b,rack=x'),
      node('c', 'zone=2,host=c', web),
    ];
    expect(
      runSpreadFilter(newPod, nodes),
      'Ignoring c, which has no rack label, zone 2 is empty',
    ).toEqual({
      a: breaksSpread,
      b: fits,
      c: lacksSpreadLabel,
    });
  });

  it("counts a node that lacks only a ScheduleAnyway constraint's label (rule 15)", () => {
    const soft = spread('app=web', 'host', { whenUnsatisfiable: 'ScheduleAnyway' });
    const newPod = pod('app=web', { spread: [soft, spread('app=web', 'zone')] });
    const nodes = [node('a', 'zone=1', web), node('b', 'zone=2,host=b')];
    expect(runSpreadFilter(newPod, nodes)).toEqual({ a: breaksSpread, b: fits });
  });

  it("doesn't count a zone toward minDomains if none of its nodes count (rules 13 and 15)", () => {
    const byBoth = [spread('app=web', 'zone', { minDomains: 2 }), spread('app=web', 'host')];
    const nodes = [node('a', 'zone=1,host=a', web), node('b', 'zone=2')];
    expect(
      runSpreadFilter(pod('app=web', { spread: byBoth }), nodes),
      'Ignoring b, which has no host label, there is one zone, and minDomains is 2',
    ).toEqual({ a: breaksSpread, b: lacksSpreadLabel });
  });

  it("counts Pods in the new Pod's namespace (rule 14)", () => {
    const newPod = pod('app=web', { namespace: 'bank', spread: [spread('app=web', 'zone')] });
    const nodes = [
      node('a', 'zone=1', web, web),
      node('b', 'zone=2', pod('app=web', { namespace: 'bank' })),
    ];
    expect(runSpreadFilter(newPod, nodes)).toEqual({ a: fits, b: breaksSpread });
  });

  it('treats a zone as having 0 Pods if none of its nodes count (rules 10 and 15)', () => {
    const newPod = pod('app=web', {
      spread: [spread('app=web', 'zone'), spread('app=web', 'rack')],
    });
    const nodes = [node('a', 'zone=1', web, web), node('b', 'zone=2')];
    expect(runSpreadFilter(newPod, nodes), 'No node has a rack').toEqual({
      a: lacksSpreadLabel,
      b: lacksSpreadLabel,
    });
  });

  it("uses each constraint's own maxSkew and minDomains (rules 12 and 13)", () => {
    const newPod = pod('app=web', {
      spread: [spread('app=web', 'zone', { maxSkew: 9, minDomains: 3 }), spread('app=web', 'host')],
    });
    const nodes = [node('a', 'zone=1,host=a', web, web), node('b', 'zone=2,host=b', web)];
    expect(runSpreadFilter(newPod, nodes)).toEqual({ a: breaksSpread, b: fits });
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
    expect(runSpreadFilter(newPod, nodes)).toEqual({ a: breaksSpread, b: breaksSpread, c: fits });
  });

  it('handles random Pods and nodes', () => {
    const statusByViolation = { label: lacksSpreadLabel, skew: breaksSpread } as const;
    const property = fc.property(anyCases(anySpreadPod), (cases) => {
      expectModelResults(filterTopologySpread, cases, (...args) => {
        const violation = findSpreadViolation(...args);
        return violation ? statusByViolation[violation] : fits;
      });
    });
    fc.assert(property, { numRuns: 1 });
  });
}
