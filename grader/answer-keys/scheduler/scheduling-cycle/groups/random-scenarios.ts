import { ApiError } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Scheduler as Reference } from '#reference/scheduler/scheduling-cycle';
import { SchedulerHarness } from '../harness.ts';
import { anyScenario, applyStep, plugins, type Scenario } from '../scenarios.ts';

/**
 * Compares the learner's scheduler with the reference solution on random scenarios, to catch what
 * the fixed cases miss.
 */
export function testRandomScenarios(): void {
  it('handles random scenarios in a small cluster (rules 1 to 14)', async () => {
    await fc.assert(
      fc.property(anyScenario, ({ steps, codes }) => {
        const reference = new SchedulerHarness(plugins, bindErrors(codes), Reference);
        const harness = new SchedulerHarness(plugins, bindErrors(codes));
        for (const each of [reference, harness]) each.addNodes('n1', 'n2');
        let now = 0;
        for (const step of steps) {
          now += step.wait;
          expect(applyStep(harness, step, now)).toEqual(applyStep(reference, step, now));
        }
        expect(harness.podsByNode(), 'Compared: the Pods on each node in nodeInfos()').toEqual(
          reference.podsByNode(),
        );
      }),
      { numRuns: 6 },
    );
  });

  /** Responds to each binding with the next of these error codes, where 0 means success. */
  function bindErrors([...codes]: Scenario['codes']): () => ApiError | undefined {
    return () => {
      const code = codes.shift();
      return code ? new ApiError({ code, message: `error ${code}` }) : undefined;
    };
  }
}
