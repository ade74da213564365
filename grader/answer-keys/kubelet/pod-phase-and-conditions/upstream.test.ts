import { describe, expect, it } from 'vitest';
import { createPod } from './pods.ts';
import { nextStatus, podPhase } from './reference.ts';
import * as cases from './upstream-cases.ts';

describe('the reference solution passes the upstream Kubernetes test cases', () => {
  for (const { origin, scenario, ended, phase } of cases.phaseCases)
    it(formatTitle(origin), () => {
      expect(podPhase(createPod(scenario), ended)).toBe(phase);
    });

  for (const { origin, scenario, ended, phase, conditions } of cases.statusCases)
    it(formatTitle(origin), () => {
      const actual = nextStatus(createPod(scenario), 0, ended);
      const summaries = (actual.conditions ?? []).map(({ type, status, reason }) => [
        type,
        [status, reason].filter(Boolean).join(' '),
      ]);
      expect(actual.phase).toBe(phase);
      expect(Object.fromEntries(summaries)).toMatchObject(conditions);
    });
});

function formatTitle([file, test, description]: cases.Origin): string {
  return `${file.split('/').at(-1)} ${test}: ${description}`;
}
