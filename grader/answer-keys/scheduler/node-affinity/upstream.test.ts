import { InvalidSelectorError } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { filterNodeAffinity, matchNodeSelector, scoreNodeAffinity } from './reference.ts';
import { filterCases, matchCases, type Origin, scoreCases } from './upstream-cases.ts';

describe('the reference solution passes the upstream Kubernetes test cases', () => {
  for (const { origin, selector, node, expected } of matchCases)
    it(formatTitle(origin), () => {
      expect(resultOrErrorPaths(() => matchNodeSelector(selector, node))).toEqual(expected);
    });

  for (const { origin, pod, node, fits } of filterCases)
    it(formatTitle(origin), () => {
      expect(filterNodeAffinity(pod, node)).toEqual(
        fits
          ? { code: 'Success', reasons: [] }
          : {
              code: 'UnschedulableAndUnresolvable',
              reasons: ["node(s) didn't match Pod's node affinity/selector"],
            },
      );
    });

  for (const { origin, pod, nodes, expected } of scoreCases)
    it(formatTitle(origin), () => {
      expect(resultOrErrorPaths(() => scoreNodeAffinity(pod, nodes))).toEqual(expected);
    });
});

/** Returns the call's result, or the field paths of its InvalidSelectorError. */
function resultOrErrorPaths(call: () => unknown): unknown {
  try {
    return call();
  } catch (error) {
    if (!(error instanceof InvalidSelectorError)) throw error;
    return error.errors.map(({ field }) => field);
  }
}

function formatTitle([file, test, name]: Origin): string {
  return `${file.split('/').at(-1)} ${test}: ${name}`;
}
