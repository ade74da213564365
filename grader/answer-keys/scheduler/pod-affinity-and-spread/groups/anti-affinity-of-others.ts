import type { PodAffinityTerm } from 'course/kit';
import * as fc from 'fast-check';
import { it } from 'vitest';
import { filterPodAffinity } from '#exercise/scheduler/pod-affinity-and-spread';
import { modelAffinity } from '../model.ts';
import { node, pod, selector, term } from '../objects.ts';
import { anyAffinityPod, anyCases, expectModelResults } from '../random-cluster.ts';
import {
  breaksAffinity,
  breaksAntiAffinity,
  breaksAntiAffinityOfOthers,
  expectStatuses,
  fits,
  runAffinityFilter,
} from '../run-filter.ts';

/**
 * Tests that the anti-affinity of existing (placed) Pods keeps the new Pod out of their domains. A
 * domain is the set of nodes with the same value for a term's topology key:
 * `term('app=web', 'zone')` keeps app=web Pods out of the zone. `node` takes a name, labels and the
 * Pods on it. Pods are in the namespace `shop` by default.
 */
export function testAntiAffinityOfOthers(): void {
  const web = pod('app=web');
  const avoidsWeb = pod('app=db', { antiAffinity: [term('app=web', 'zone')] });

  it('lets a placed Pod keep the new one out of its whole zone (rule 8)', () => {
    const nodes = [node('a', 'zone=1', avoidsWeb), node('b', 'zone=1'), node('c', 'zone=2')];
    expectStatuses(runAffinityFilter(web, nodes), {
      a: breaksAntiAffinityOfOthers,
      b: breaksAntiAffinityOfOthers,
      c: fits,
    });
  });

  it("keeps out only the Pods that the placed Pod's term matches (rule 8)", () => {
    const nodes = [node('a', 'zone=1', avoidsWeb)];
    expectStatuses(runAffinityFilter(pod('app=cache'), nodes), { a: fits });
    expectStatuses(runAffinityFilter(pod('app=db'), nodes), { a: fits });
  });

  it('keeps out a new Pod that has terms of its own (rule 8)', () => {
    const avoidsCache = pod('app=web', { antiAffinity: [term('app=cache', 'zone')] });
    const nodes = [node('a', 'zone=1', avoidsWeb), node('b', 'zone=2')];
    expectStatuses(runAffinityFilter(avoidsCache, nodes), {
      a: breaksAntiAffinityOfOthers,
      b: fits,
    });
  });

  it("ignores the term of a Pod whose node doesn't have the label (rule 8)", () => {
    const nodes = [node('a', '', avoidsWeb), node('b', 'zone=1'), node('c', '')];
    expectStatuses(runAffinityFilter(web, nodes), { a: fits, b: fits, c: fits });
  });

  it("applies each of a placed Pod's terms with its own topology key (rule 8)", () => {
    const strict = pod('', { antiAffinity: [term('app=x', 'zone'), term('app=web', 'rack')] });
    const nodes = [
      node('a', 'zone=1,rack=1', strict),
      node('b', 'zone=1,rack=2'),
      node('c', 'zone=2,rack=1'),
    ];
    expectStatuses(runAffinityFilter(web, nodes), {
      a: breaksAntiAffinityOfOthers,
      b: fits,
      c: breaksAntiAffinityOfOthers,
    });
  });

  it("defaults a placed Pod's term to that Pod's namespace (rule 8)", () => {
    const inBank = (overrides: Partial<PodAffinityTerm>) =>
      node(
        ...(['a', 'zone=1'] as const),
        pod('', { namespace: 'bank', antiAffinity: [term('app=web', 'zone', overrides)] }),
      );
    expectStatuses(
      runAffinityFilter(web, [inBank({})]),
      { a: fits },
      "The term covers only its owner's namespace, bank, and the new Pod is in shop",
    );
    expectStatuses(
      runAffinityFilter(web, [inBank({ namespaces: ['shop'] })]),
      { a: breaksAntiAffinityOfOthers },
      "The term lists the new Pod's namespace",
    );
    const toRed = [inBank({ namespaceSelector: selector('team=red') })];
    expectStatuses(
      runAffinityFilter(web, toRed, { shop: { team: 'red' } }),
      { a: breaksAntiAffinityOfOthers },
      "The term selects the new Pod's namespace",
    );
    expectStatuses(
      runAffinityFilter(web, toRed, { bank: { team: 'red' } }),
      { a: fits },
      'The term selects only bank, and the new Pod is in shop',
    );
  });

  it('applies the terms of a Pod that is being deleted (rule 8)', () => {
    const terminating = pod('', { ending: true, antiAffinity: [term('app=web', 'zone')] });
    expectStatuses(runAffinityFilter(web, [node('a', 'zone=1', terminating)]), {
      a: breaksAntiAffinityOfOthers,
    });
  });

  it('ignores the affinity terms of placed Pods (rule 8)', () => {
    const toCache = pod('app=db', { affinity: [term('app=cache', 'zone')] });
    const nodes = [node('a', 'zone=1', toCache), node('b', 'zone=2')];
    expectStatuses(
      runAffinityFilter(web, nodes),
      { a: fits, b: fits },
      'The placed Pod has an affinity term, but no anti-affinity',
    );
  });

  it("reports the new Pod's own terms first if they also reject the node (rule 9)", () => {
    const avoidsDb = pod('app=web', { antiAffinity: [term('app=db', 'zone')] });
    expectStatuses(
      runAffinityFilter(avoidsDb, [node('a', 'zone=1', avoidsWeb)]),
      { a: breaksAntiAffinity },
      'Each Pod has an anti-affinity term that matches the other',
    );
    const toDb = pod('app=web', { affinity: [term('app=db', 'zone')] });
    const nodes = [
      node('a', 'zone=1', avoidsWeb),
      node('b', 'zone=2', avoidsWeb),
      node('c', 'zone=3'),
    ];
    expectStatuses(runAffinityFilter(toDb, nodes), {
      a: breaksAntiAffinityOfOthers,
      b: breaksAntiAffinityOfOthers,
      c: breaksAffinity,
    });
  });

  it('returns the same reason whatever order the Pods are in (rule 9)', () => {
    const avoidsCache = pod('app=web', { antiAffinity: [term('app=cache', 'zone')] });
    const nodes = [node('a', 'zone=1', avoidsWeb), node('b', 'zone=1', pod('app=cache'))];
    expectStatuses(
      runAffinityFilter(avoidsCache, nodes),
      { a: breaksAntiAffinity, b: breaksAntiAffinity },
      "A placed Pod's anti-affinity rejects the node too, but the new Pod's comes first",
    );
    const toCache = pod('app=web', { affinity: [term('app=cache', 'zone')] });
    expectStatuses(
      runAffinityFilter(toCache, [node('a', 'zone=1', avoidsWeb)]),
      { a: breaksAffinity },
      "A placed Pod's anti-affinity rejects the node too, but affinity comes first",
    );
  });

  it('keeps out even the first Pod of a group (rules 4 and 8)', () => {
    const first = pod('app=web', { affinity: [term('app=web', 'zone')] });
    const nodes = [node('a', 'zone=1', pod('app=cache'), avoidsWeb), node('b', 'zone=2')];
    expectStatuses(
      runAffinityFilter(first, nodes),
      { a: breaksAntiAffinityOfOthers, b: fits },
      'Rule 8',
    );
  });

  it("still applies a placed Pod's other terms when its node lacks one term's label (rules 7 and 8)", () => {
    const strict = pod('', { antiAffinity: [term('app=web', 'rack'), term('app=web', 'zone')] });
    expectStatuses(runAffinityFilter(web, [node('a', 'zone=', strict)]), {
      a: breaksAntiAffinityOfOthers,
    });
  });

  it('handles random Pods and nodes', async () => {
    const property = fc.property(anyCases(anyAffinityPod), (cases) =>
      expectModelResults(filterPodAffinity, cases, modelAffinity),
    );
    await fc.assert(property, { numRuns: 1 });
  });
}
