import { describe, expect, it } from 'vitest';
import { filterTaints, filterUnschedulable, scoreTaints, toleratesTaint } from './reference.ts';
import {
  cordonCases,
  filterCases,
  type Origin,
  scoreCases,
  tolerationCases,
} from './upstream-cases.ts';

describe('the reference solution passes the upstream Kubernetes test cases', () => {
  for (const { origin, toleration, taint, expected } of tolerationCases)
    it(formatTitle(origin), () => {
      expect(toleratesTaint(toleration, taint)).toBe(expected);
    });

  for (const { origin, pod, node, expected } of filterCases)
    it(formatTitle(origin), () => {
      expect(filterTaints(pod, node)).toEqual(expected);
    });

  for (const { origin, pod, node, expected } of cordonCases)
    it(formatTitle(origin), () => {
      expect(filterUnschedulable(pod, node)).toEqual(expected);
    });

  for (const { origin, pod, nodes, expected } of scoreCases)
    it(formatTitle(origin), () => {
      expect(scoreTaints(pod, nodes)).toEqual(expected);
    });
});

function formatTitle([file, test, description]: Origin): string {
  return `${file.split('/').at(-1)} ${test}: ${description}`;
}
