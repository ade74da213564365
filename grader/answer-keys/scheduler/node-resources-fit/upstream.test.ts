import { describe, expect, it } from 'vitest';
import { insufficientResources, scoreLeastAllocated } from './reference.ts';
import { fitCases, type Origin, scoreCases } from './upstream-cases.ts';

describe('the reference solution passes the upstream Kubernetes test cases', () => {
  for (const { origin, pod, node, insufficient } of fitCases)
    it(formatTitle(origin), () => {
      const rows = insufficientResources(pod, node);
      expect(
        rows.map(({ resource, requested, used, capacity }) => [
          resource,
          requested,
          used,
          capacity,
        ]),
      ).toEqual(insufficient);
    });

  for (const { origin, pod, nodes, weights, expected } of scoreCases)
    it(formatTitle(origin), () => {
      expect(scoreLeastAllocated(pod, nodes, weights)).toEqual(expected);
    });
});

function formatTitle([file, test, description]: Origin): string {
  return `${file.split('/').at(-1)} ${test}: ${description}`;
}
