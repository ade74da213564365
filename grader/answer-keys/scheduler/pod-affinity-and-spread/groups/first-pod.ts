import { it } from 'vitest';
import { node, pod, selector, term } from '../objects.ts';
import { breaksAffinity, expectStatuses, fits, runAffinityFilter } from '../run-filter.ts';

/**
 * Tests the exception for the first Pod of a group whose Pods require affinity to each other, which
 * could otherwise never be scheduled. If a Pod matches all its own terms, and no Pod that does is
 * in any of their domains (zones or racks), it fits on every node that has the topology labels.
 * `node` takes a name, labels and the Pods on it.
 */
export function testFirstPod(): void {
  const web = pod('app=web', { affinity: [term('app=web', 'zone')] });

  it('lets the first Pod of a group go to any zone, and makes the second follow it (rule 4)', () => {
    const empty = [node('a', 'zone=1', pod('app=db')), node('b', 'zone=2')];
    expectStatuses(runAffinityFilter(web, empty), { a: fits, b: fits });
    const withFirstPod = [node('a', 'zone=1', web), node('b', 'zone=2')];
    expectStatuses(runAffinityFilter(web, withFirstPod), { a: fits, b: breaksAffinity });
  });

  it("makes no exception for a Pod that doesn't match its own term (rule 4)", () => {
    const toDb = pod('app=web', { affinity: [term('app=db', 'zone')] });
    const nodes = [node('a', 'zone=1'), node('b', 'zone=2')];
    expectStatuses(runAffinityFilter(toDb, nodes), { a: breaksAffinity, b: breaksAffinity });
  });

  it('requires the first Pod to match all of its own terms (rule 4)', () => {
    const affinity = [term('app=web', 'zone'), term('tier=back', 'zone')];
    const nodes = [node('a', 'zone=1')];
    expectStatuses(runAffinityFilter(pod('app=web', { affinity }), nodes), { a: breaksAffinity });
    expectStatuses(runAffinityFilter(pod('app=web,tier=back', { affinity }), nodes), { a: fits });
  });

  it('keeps the exception when a placed Pod matches only some of the terms (rule 4)', () => {
    const newPod = pod('app=web,tier=back', {
      affinity: [term('app=web', 'zone'), term('tier=back', 'zone')],
    });
    const nodes = [node('a', 'zone=1', pod('app=web')), node('b', 'zone=2')];
    expectStatuses(runAffinityFilter(newPod, nodes), { a: fits, b: fits });
  });

  it('requires the topology label even for the first Pod (rule 5)', () => {
    const nodes = [node('a', ''), node('b', 'zone=2')];
    expectStatuses(runAffinityFilter(web, nodes), { a: breaksAffinity, b: fits });
  });

  it("requires every term's topology label for the first Pod (rule 5)", () => {
    const newPod = pod('app=web', { affinity: [term('app=web', 'zone'), term('app=web', 'rack')] });
    const nodes = [node('a', 'zone=1'), node('b', 'rack=1'), node('c', 'zone=1,rack=1')];
    expectStatuses(runAffinityFilter(newPod, nodes), {
      a: breaksAffinity,
      b: breaksAffinity,
      c: fits,
    });
  });

  it("ends the exception everywhere once a Pod that counts is in any term's domain (rule 4)", () => {
    const newPod = pod('app=web', { affinity: [term('app=web', 'zone'), term('app=web', 'rack')] });
    const nodes = [
      node('a', 'zone=1', pod('app=web')),
      node('b', 'zone=2,rack=2'),
      node('c', 'zone=1,rack=2'),
    ];
    expectStatuses(
      runAffinityFilter(newPod, nodes),
      { a: breaksAffinity, b: breaksAffinity, c: breaksAffinity },
      'A web Pod is in zone 1, but not in any rack',
    );
  });

  it("keeps the exception when a Pod that counts isn't in any domain (rule 4)", () => {
    const nodes = [node('a', '', web), node('b', 'zone=2')];
    expectStatuses(runAffinityFilter(web, nodes), { a: breaksAffinity, b: fits });
  });

  it('keeps the exception when the other Pod is in another namespace (rule 4)', () => {
    const nodes = [node('a', 'zone=1', pod('app=web', { namespace: 'bank' })), node('b', 'zone=2')];
    expectStatuses(runAffinityFilter(web, nodes), { a: fits, b: fits });
  });

  it('ends the exception even if the other Pod is being deleted (rules 1 and 4)', () => {
    const nodes = [node('a', 'zone=1', pod('app=web', { ending: true })), node('b', 'zone=2')];
    expectStatuses(runAffinityFilter(web, nodes), { a: fits, b: breaksAffinity });
  });

  it("ends the exception when the other Pod's node has only the last term's label (rule 4)", () => {
    const newPod = pod('app=web', { affinity: [term('app=web', 'zone'), term('app=web', 'rack')] });
    const nodes = [node('a', 'rack=1', pod('app=web')), node('b', 'zone=2,rack=2')];
    expectStatuses(
      runAffinityFilter(newPod, nodes),
      { a: breaksAffinity, b: breaksAffinity },
      'A web Pod is in rack 1, but not in any zone',
    );
  });

  it('lets a Pod match its own term through a namespace selector (rule 4)', () => {
    const newPod = pod('app=web', {
      affinity: [term('app=web', 'zone', { namespaceSelector: selector('team=red') })],
    });
    expectStatuses(
      runAffinityFilter(newPod, [node('a', 'zone=1')], { shop: { team: 'red' } }),
      { a: fits },
      "The term selects the new Pod's own namespace",
    );
  });

  it("doesn't match a Pod to its own term if the term covers another namespace (rule 4)", () => {
    const toBank = term('app=web', 'zone', { namespaces: ['bank'] });
    const newPod = pod('app=web', { affinity: [toBank] });
    expectStatuses(
      runAffinityFilter(newPod, [node('a', 'zone=1')]),
      { a: breaksAffinity },
      'The term covers only the namespace bank, and the new Pod is in shop',
    );
  });
}
