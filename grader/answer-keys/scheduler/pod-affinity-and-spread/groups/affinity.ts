import { expect, it } from 'vitest';
import { filterPodAffinity } from '#exercise/scheduler/pod-affinity-and-spread';
import { copyBack } from '#suite';
import { node, pod, selector, term } from '../objects.ts';
import {
  breaksAffinity,
  breaksAntiAffinity,
  expectStatuses,
  fits,
  runAffinityFilter,
} from '../run-filter.ts';

/**
 * Tests that a Pod fits only in domains that contain Pods matching its affinity terms. A domain is
 * the set of nodes with the same value for a term's topology key: `term('app=db', 'zone')` requires
 * a zone with an app=db Pod. `node` takes a name, labels and the Pods on it. Pods are in the
 * namespace `shop` by default.
 */
export function testAffinity(): void {
  const db = pod('app=db');
  const toDb = pod('app=web', { affinity: [term('app=db', 'zone')] });

  it("accepts every node in the other Pod's zone, and no others (rules 2 and 3)", () => {
    const nodes = [node('a', 'zone=1', db), node('b', 'zone=1'), node('c', 'zone=2')];
    const results = runAffinityFilter(toDb, nodes);
    const note =
      results[0]?.status === breaksAntiAffinity
        ? 'Rule 6: The new Pod has no anti-affinity terms, so none of them can match'
        : undefined;
    expectStatuses(results, { a: fits, b: fits, c: breaksAffinity }, note);
  });

  it('accepts every node for a Pod with no terms (rule 3)', () => {
    const dbWithAffinity = pod('app=db', { affinity: [term('app=cache', 'zone')] });
    const nodes = [node('a', 'zone=1', dbWithAffinity), node('b', '')];
    expectStatuses(
      runAffinityFilter(pod('app=web'), nodes),
      { a: fits, b: fits },
      'Rules 3 and 8: The new Pod has no terms, and the placed Pod has only an affinity term',
    );
    expectStatuses(
      runAffinityFilter({}, nodes),
      { a: fits, b: fits },
      'The new Pod has no labels and no spec',
    );
  });

  it('requires the same node if the topology key is the hostname (rule 2)', () => {
    const newPod = pod('app=web', { affinity: [term('app=db', 'host')] });
    const nodes = [node('a', 'zone=1,host=a', db), node('b', 'zone=1,host=b')];
    expectStatuses(runAffinityFilter(newPod, nodes), { a: fits, b: breaksAffinity });
  });

  it('rejects a node without the label, even if the other Pod is on it (rule 3)', () => {
    const nodes = [node('a', 'zone=1', db), node('b', 'rack=1', db), node('c', '')];
    expectStatuses(runAffinityFilter(toDb, nodes), {
      a: fits,
      b: breaksAffinity,
      c: breaksAffinity,
    });
  });

  it('counts a Pod only if it matches all the terms (rule 1)', () => {
    const newPod = pod('', { affinity: [term('app=db', 'zone'), term('tier=back', 'zone')] });
    const nodes = [
      node('a', 'zone=1', db, pod('tier=back')),
      node('b', 'zone=2', pod('app=db,tier=back')),
    ];
    expectStatuses(runAffinityFilter(newPod, nodes), { a: breaksAffinity, b: fits });
  });

  it('requires the right domain for every term (rule 2)', () => {
    const newPod = pod('', { affinity: [term('app=db', 'zone'), term('app=db', 'rack')] });
    const nodes = [
      node('a', 'zone=1,rack=2', db),
      node('b', 'zone=1,rack=1'),
      node('c', 'zone=2,rack=2'),
      node('d', 'zone=1'),
      node('e', 'zone=1,rack=2'),
    ];
    expectStatuses(runAffinityFilter(newPod, nodes), {
      a: fits,
      e: fits,
      b: breaksAffinity,
      c: breaksAffinity,
      d: breaksAffinity,
    });
  });

  it('lets a different Pod satisfy each term (rule 2)', () => {
    const newPod = pod('', { affinity: [term('app=db', 'zone'), term('app=db', 'rack')] });
    const nodes = [
      node('a', 'zone=1,rack=1', db),
      node('b', 'zone=2,rack=2', db),
      node('c', 'zone=1,rack=2'),
    ];
    expectStatuses(runAffinityFilter(newPod, nodes), { a: fits, b: fits, c: fits });
  });

  it('counts a Pod in another namespace only if the term covers that namespace (rule 1)', () => {
    const nodes = [
      node('a', 'zone=1', pod('app=db', { namespace: 'bank' })),
      node('b', 'zone=2', db),
    ];
    expectStatuses(
      runAffinityFilter(toDb, nodes),
      { a: breaksAffinity, b: fits },
      "The term covers only the new Pod's namespace, shop",
    );
    const toRed = { namespaceSelector: selector('team=red') };
    const newPod = pod('app=web', { affinity: [term('app=db', 'zone', toRed)] });
    expectStatuses(
      runAffinityFilter(newPod, nodes, { bank: { team: 'red' } }),
      { a: fits, b: breaksAffinity },
      "The term selects the red team's namespaces, and bank is the only one",
    );
    const toListed = [term('app=db', 'zone', { ...toRed, namespaces: ['bank'] })];
    expectStatuses(
      runAffinityFilter(pod('app=web', { affinity: toListed }), nodes, { shop: { team: 'red' } }),
      { a: fits, b: fits },
      'The term lists bank and selects shop',
    );
  });

  it('treats a label with an empty value as a domain (rule 2)', () => {
    const nodes = [node('a', 'zone=', db), node('b', 'zone='), node('c', '')];
    expectStatuses(runAffinityFilter(toDb, nodes), { a: fits, b: fits, c: breaksAffinity });
  });

  it('counts a Pod that is being deleted (rule 1)', () => {
    const nodes = [node('a', 'zone=1', pod('app=db', { ending: true })), node('b', 'zone=2')];
    expectStatuses(runAffinityFilter(toDb, nodes), { a: fits, b: breaksAffinity });
  });

  it("doesn't modify the Pod or the cluster", () => {
    const newPod = pod('app=web', {
      affinity: [term('app=db', 'zone'), term('app', 'host')],
      antiAffinity: [term('app=cache', 'zone'), term('app=cache', 'host')],
    });
    const [b, a] = ['b', 'a'].map((name) => pod('app=db', { name }));
    const nodes = [
      node('b', 'zone=2,host=b', toDb, b!, a!),
      node('a', 'zone=1,host=a', newPod, db),
    ];
    const input = [newPod, nodes[0]!.node, { nodeInfos: nodes, namespaceLabels: {} }];
    expect(
      copyBack(filterPodAffinity, ...input).args,
      'Compared: the arguments before and after the call',
    ).toEqual(input);
  });
}
