import { ApiError } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Scheduler as Reference } from '#reference/scheduler/scheduling-cycle';
import { anyScenario, applyStep, plugins, type Scenario } from '../scenarios.ts';
import { World } from '../world.ts';

/** Finds what the fixed cases have missed. */
export function checkRandomStories(): void {
  it('handles random scenarios in a small cluster (rules 1 to 14)', () => {
    fc.assert(
      fc.property(anyScenario, ({ steps, codes }) => {
        const expected = new World(plugins, refusing(codes), Reference);
        const world = new World(plugins, refusing(codes));
        for (const each of [expected, world]) each.addNodes('n1', 'n2');
        let now = 0;
        for (const step of steps) {
          now += step.wait;
          expect(applyStep(world, step, now)).toEqual(applyStep(expected, step, now));
        }
        expect(world.listPlaces(), 'The Pods on each node').toEqual(expected.listPlaces());
      }),
      { numRuns: 6 },
    );
  });

  /** Answers each binding with the next of these codes. */
  function refusing([...codes]: Scenario['codes']): () => ApiError | undefined {
    return () => {
      const code = codes.shift();
      return code ? new ApiError({ code, message: `error ${code}` }) : undefined;
    };
  }
}
