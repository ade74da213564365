import type { PodAffinityTerm } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { filterPodAffinity } from '#exercise/scheduler/pod-affinity-and-spread';
import { findAffinityViolation } from '../model.ts';
import { node, pod, selector, term } from '../objects.ts';
import { anyAffinityPod, anyCases, expectModelResults } from '../random-cluster.ts';
import {
  breaksAffinity,
  breaksAntiAffinity,
  breaksAntiAffinityOfOthers,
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
    expect(runAffinityFilter(web, nodes)).toEqual({
      a: breaksAntiAffinityOfOthers,
      b: breaksAntiAffinityOfOthers,
      c: fits,
    });
  });

  it("keeps out only the Pods that the placed Pod's term matches (rule 8)", () => {
    const nodes = [node('a', 'zone=1', avoidsWeb)];
    expect(runAffinityFilter(pod('app=cache'), nodes)).toEqual({ a: fits });
    expect(
      runAffinityFilter(pod('app=db'), nodes),
      'A Pod with the same labels as the placed one',
    ).toEqual({ a: fits });
  });

  it('keeps out a new Pod that has terms of its own (rule 8)', () => {
    const avoidsCache = pod('app=web', { antiAffinity: [term('app=cache', 'zone')] });
    const nodes = [node('a', 'zone=1', avoidsWeb), node('b', 'zone=2')];
    expect(runAffinityFilter(avoidsCache, nodes), 'There is no cache').toEqual({
      a: breaksAntiAffinityOfOthers,
      b: fits,
    });
  });

  it("ignores the term of a Pod whose node doesn't have the label (rule 8)", () => {
    const nodes = [node('a', '', avoidsWeb), node('b', 'zone=1'), node('c', '')];
    expect(runAffinityFilter(web, nodes)).toEqual({ a: fits, b: fits, c: fits });
  });

  it("applies each of a placed Pod's terms with its own topology key (rule 8)", () => {
    const strict = pod('', { antiAffinity: [term('app=x', 'zone'), term('app=web', 'rack')] });
    const nodes = [
      node('a', 'zone=1,rack=1', strict),
      node('b', 'zone=1,rack=2'),
      node('c', 'zone=2,rack=1'),
    ];
    expect(runAffinityFilter(web, nodes)).toEqual({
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
    expect(runAffinityFilter(web, [inBank({})]), 'The term covers bank').toEqual({ a: fits });
    expect(
      runAffinityFilter(web, [inBank({ namespaces: ['shop'] })]),
      'The term covers shop',
    ).toEqual({
      a: breaksAntiAffinityOfOthers,
    });
    const toRed = [inBank({ namespaceSelector: selector('team=red') })];
    expect(
      runAffinityFilter(web, toRed, { shop: { team: 'red' } }),
      'shop belongs to the red team',
    ).toEqual({
      a: breaksAntiAffinityOfOthers,
    });
    expect(
      runAffinityFilter(web, toRed, { bank: { team: 'red' } }),
      'bank belongs to the red team',
    ).toEqual({
      a: fits,
    });
  });

  it('applies the terms of a Pod that is being deleted (rule 8)', () => {
    const terminating = pod('', { ending: true, antiAffinity: [term('app=web', 'zone')] });
    expect(runAffinityFilter(web, [node('a', 'zone=1', terminating)])).toEqual({
      a: breaksAntiAffinityOfOthers,
    });
  });

  it('ignores the affinity terms of placed Pods (rule 8)', () => {
    const toCache = pod('app=db', { affinity: [term('app=cache', 'zone')] });
    const nodes = [node('a', 'zone=1', toCache), node('b', 'zone=2')];
    expect(runAffinityFilter(web, nodes)).toEqual({ a: fits, b: fits });
  });

  it("reports the new Pod's own terms first if they also reject the node (rule 9)", () => {
    const avoidsDb = pod('app=web', { antiAffinity: [term('app=db', 'zone')] });
    expect(
      runAffinityFilter(avoidsDb, [node('a', 'zone=1', avoidsWeb)]),
      'Both want to be apart',
    ).toEqual({
      a: breaksAntiAffinity,
    });
    const toDb = pod('app=web', { affinity: [term('app=db', 'zone')] });
    const nodes = [
      node('a', 'zone=1', avoidsWeb),
      node('b', 'zone=2', avoidsWeb),
      node('c', 'zone=3'),
    ];
    expect(runAffinityFilter(toDb, nodes), 'Only the new Pod wants to be near').toEqual({
      a: breaksAntiAffinityOfOthers,
      b: breaksAntiAffinityOfOthers,
      c: breaksAffinity,
    });
  });

  it('returns the same reason whatever order the Pods are in (rule 9)', () => {
    const avoidsCache = pod('app=web', { antiAffinity: [term('app=cache', 'zone')] });
    const nodes = [node('a', 'zone=1', avoidsWeb), node('b', 'zone=1', pod('app=cache'))];
    expect(runAffinityFilter(avoidsCache, nodes)).toEqual({
      a: breaksAntiAffinity,
      b: breaksAntiAffinity,
    });
    const toCache = pod('app=web', { affinity: [term('app=cache', 'zone')] });
    expect(
      runAffinityFilter(toCache, [node('a', 'zone=1', avoidsWeb)]),
      'There is no cache',
    ).toEqual({
      a: breaksAffinity,
    });
  });

  it('keeps out even the first Pod of a group (rules 4 and 8)', () => {
    const first = pod('app=web', { affinity: [term('app=web', 'zone')] });
    const nodes = [node('a', 'zone=1', pod('app=cache'), avoidsWeb), node('b', 'zone=2')];
    expect(runAffinityFilter(first, nodes)).toEqual({ a: breaksAntiAffinityOfOthers, b: fits });
  });

  it("still applies a placed Pod's other terms when its node lacks one term's label (rules 7 and 8)", () => {
    const strict = pod('', { antiAffinity: [term('app=web', 'rack'), term('app=web', 'zone')] });
    expect(
      runAffinityFilter(web, [node('a', 'zone=', strict)]),
      'The zone label has an empty value',
    ).toEqual({
      a: breaksAntiAffinityOfOthers,
    });
  });

  it('handles random Pods and nodes', () => {
    const statusByViolation = {
      affinity: breaksAffinity,
      'anti-affinity': breaksAntiAffinity,
      others: breaksAntiAffinityOfOthers,
    } as const;
    const property = fc.property(anyCases(anyAffinityPod), (cases) => {
      expectModelResults(filterPodAffinity, cases, (...args) => {
        const violation = findAffinityViolation(...args);
        return violation ? statusByViolation[violation] : fits;
      });
    });
    fc.assert(property, { numRuns: 1 });
  });
}
