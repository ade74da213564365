import { it } from 'vitest';
import { node, pod, selector, term } from '../objects.ts';
import {
  breaksAffinity,
  breaksAntiAffinity,
  expectStatuses,
  fits,
  runAffinityFilter,
} from '../run-filter.ts';

/**
 * Tests that a Pod stays out of domains that contain Pods matching its anti-affinity terms. A
 * domain is the set of nodes with the same value for a term's topology key:
 * `term('app=db', 'zone')` rules out zones with an app=db Pod. `node` takes a name, labels and the
 * Pods on it. Pods are in the namespace `shop` by default.
 */
export function testAntiAffinity(): void {
  const db = pod('app=db');
  const avoidsDb = pod('app=web', { antiAffinity: [term('app=db', 'zone')] });

  it("rejects every node in the other Pod's zone, and no others (rule 6)", () => {
    const nodes = [
      ...[node('a', 'zone=10', db), node('b', 'zone=10')],
      ...[node('c', 'zone=1'), node('d', 'zone=100')],
    ];
    expectStatuses(runAffinityFilter(avoidsDb, nodes), {
      a: breaksAntiAffinity,
      b: breaksAntiAffinity,
      c: fits,
      d: fits,
    });
  });

  it('accepts a node without the label, even if the other Pod is on it (rule 7)', () => {
    const nodes = [node('a', 'zone=1', db), node('b', '', db), node('c', 'rack=1')];
    expectStatuses(runAffinityFilter(avoidsDb, nodes), { a: breaksAntiAffinity, b: fits, c: fits });
  });

  it("rejects the node if any term matches, using that term's topology key (rule 6)", () => {
    const newPod = pod('', { antiAffinity: [term('app=db', 'rack'), term('app=cache', 'zone')] });
    const nodes = [
      node('a', 'zone=1,rack=1', db),
      node('b', 'zone=1,rack=2'),
      node('c', 'zone=2,rack=1'),
      node('d', 'zone=3,rack=3', pod('app=cache')),
      node('e', 'zone=3,rack=4'),
      node('f', 'zone=1,rack=3'),
    ];
    expectStatuses(runAffinityFilter(newPod, nodes), {
      a: breaksAntiAffinity,
      c: breaksAntiAffinity,
      d: breaksAntiAffinity,
      e: breaksAntiAffinity,
      b: fits,
      f: fits,
    });
  });

  it("still applies the other terms when the node lacks one term's label (rule 7)", () => {
    const newPod = pod('', { antiAffinity: [term('app=db', 'rack'), term('app=db', 'zone')] });
    expectStatuses(runAffinityFilter(newPod, [node('a', 'zone=1', db)]), { a: breaksAntiAffinity });
  });

  it('counts a Pod in another namespace only if the term covers that namespace (rule 6)', () => {
    const nodes = [node('a', 'zone=1', pod('app=db', { namespace: 'bank' })), node('b', 'zone=2')];
    expectStatuses(
      runAffinityFilter(avoidsDb, nodes),
      { a: fits, b: fits },
      "The term covers only the new Pod's namespace, shop",
    );
    const redNamespaces = { namespaceSelector: selector('team=red') };
    const newPod = pod('app=web', { antiAffinity: [term('app=db', 'zone', redNamespaces)] });
    expectStatuses(
      runAffinityFilter(newPod, nodes, { bank: { team: 'red' } }),
      { a: breaksAntiAffinity, b: fits },
      "The term selects the red team's namespaces, which include bank",
    );
  });

  it('counts a Pod in another namespace even if it has the same name (rule 6)', () => {
    const shopNamespace = { namespaces: ['shop'] };
    const newPod = pod('app=web', {
      name: 'web-0',
      namespace: 'shop2',
      antiAffinity: [term('app=db', 'zone', shopNamespace)],
    });
    const nodes = [node('a', 'zone=1', pod('app=db', { name: 'web-0' })), node('b', 'zone=2')];
    expectStatuses(runAffinityFilter(newPod, nodes), { a: breaksAntiAffinity, b: fits });
  });

  it('counts a Pod that is being deleted (rule 6)', () => {
    const nodes = [node('a', 'zone=1', pod('app=db', { ending: true }))];
    expectStatuses(runAffinityFilter(avoidsDb, nodes), { a: breaksAntiAffinity });
  });

  it('treats a label with an empty value as a domain (rules 6 and 7)', () => {
    const nodes = [node('a', 'zone=', pod('app=cache'), db), node('b', 'zone='), node('c', '')];
    expectStatuses(runAffinityFilter(avoidsDb, nodes), {
      a: breaksAntiAffinity,
      b: breaksAntiAffinity,
      c: fits,
    });
  });

  it('applies anti-affinity to the first Pod of a group too (rules 4 and 6)', () => {
    const newPod = pod('app=web', {
      affinity: [term('app=web', 'zone')],
      antiAffinity: [term('app=db', 'zone')],
    });
    expectStatuses(
      runAffinityFilter(newPod, [node('a', 'zone=1', db), node('b', 'zone=2')]),
      { a: breaksAntiAffinity, b: fits },
      'Rules 6 and 4',
    );
  });

  it("doesn't let a Pod that matches its own term keep itself out (rule 6)", () => {
    const newPod = pod('app=db', { antiAffinity: [term('app=db', 'zone')] });
    expectStatuses(runAffinityFilter(newPod, [node('a', 'zone=1', db), node('b', 'zone=2')]), {
      a: breaksAntiAffinity,
      b: fits,
    });
  });

  it('reports affinity first if it also rejects the node (rule 9)', () => {
    const newPod = pod('app=web', {
      affinity: [term('app=cache', 'zone')],
      antiAffinity: [term('app=db', 'host')],
    });
    const nodes = [
      node('a', 'zone=1,host=a', pod('app=cache')),
      node('b', 'zone=1,host=b', db),
      node('c', 'zone=2,host=c', db),
    ];
    expectStatuses(runAffinityFilter(newPod, nodes), {
      a: fits,
      b: breaksAntiAffinity,
      c: breaksAffinity,
    });
  });
}
