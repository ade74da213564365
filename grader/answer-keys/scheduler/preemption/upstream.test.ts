import { describe, expect, it } from 'vitest';
import { fitsWithin, nameOf, pod } from './objects.ts';
import { mayPreempt, preempt, selectVictims } from './reference.ts';
import {
  createNodes,
  eligibilityCases,
  getFitArgs,
  type Origin,
  orderCases,
  preemptCases,
} from './upstream-cases.ts';

describe('the reference solution passes the upstream Kubernetes test cases', () => {
  for (const { origin, pod: waiting, nodes, expected } of eligibilityCases)
    it(formatTitle(origin), () => {
      expect(mayPreempt(waiting, nodes)).toBe(expected);
    });

  for (const { origin, running, first } of orderCases)
    it(formatTitle(origin), () => {
      const [info] = createNodes({ nodes: { node1: running } });
      const result = selectVictims(pod('p', 3), info!, [], fitsWithin(0));
      expect(result?.victims.map(nameOf).slice(0, first.length)).toEqual(first);
    });

  for (const testCase of preemptCases) {
    const { origin, priority, budgets = [], victims, violations, picked } = testCase;
    it(formatTitle(origin), () => {
      const preemptor = pod('p', priority);
      const fits = fitsWithin(...getFitArgs(testCase));
      const candidates = createNodes(testCase)
        .flatMap((info) => selectVictims(preemptor, info, budgets, fits) ?? [])
        .filter((each) => each.victims.length > 0);
      const names = candidates.map((each) => [each.nodeName, each.victims.map(nameOf).sort()]);
      const expected = Object.entries(victims).map(([node, victimNames]) => [
        node,
        [...victimNames].sort(),
      ]);
      expect(names, 'Upstream sorts the victims by name, too').toEqual(expected);
      if (violations !== undefined) expect(candidates[0]?.violations).toBe(violations);
      const result = preempt(preemptor, createNodes(testCase), budgets, (_, pods) =>
        fits(pods),
      )?.nodeName;
      if (picked) expect(picked).toContain(result);
      else
        expect(result === undefined, 'preempt finds a node only if there is a candidate').toBe(
          candidates.length === 0,
        );
    });
  }
});

function formatTitle([test, description]: Origin): string {
  return `${test}: ${description}`;
}
