import { expect, it } from 'vitest';
import type { JobProgress, JobSettings } from '#exercise/controllers/job';
import { wantedPods } from '#exercise/controllers/job';
import * as reference from '#reference/controllers/job';
import { callAll } from '#suite';
import { anyWantedArgs } from '../arbitraries/arguments.ts';
import { compareWithReference } from '../arbitraries/compare-with-reference.ts';
import { progress, settings } from '../objects.ts';

/** A Job's settings and progress, and the expected number of active Pods. */
type Case = readonly [Partial<JobSettings>, Partial<JobProgress>, wanted: number];

/** Tests `wantedPods`, which returns how many Pods should be active (rules 1 to 3). */
export function testWantedPods(): void {
  function expectWanted(...cases: readonly Case[]): void {
    const steps = cases.map(([jobSettings, jobProgress]) => ({
      on: wantedPods,
      args: [settings(jobSettings), progress(jobProgress)],
    }));
    const results = callAll(steps);
    for (const [i, [jobSettings, jobProgress, wanted]] of cases.entries())
      expect(results[i], explainWanted(settings(jobSettings), progress(jobProgress))).toBe(wanted);
  }

  it('returns the number of successes still needed, up to parallelism', () => {
    expectWanted(
      [{ completions: 5, parallelism: 2 }, {}, 2],
      [{ completions: 5, parallelism: 2 }, { active: 2, succeeded: 3 }, 2],
      [{ completions: 5, parallelism: 2 }, { active: 2, succeeded: 4 }, 1],
      [{ completions: 2, parallelism: 9 }, {}, 2],
    );
  });

  it('returns 0 once enough Pods have succeeded, and never less', () => {
    expectWanted(
      [{ completions: 3, parallelism: 2 }, { active: 1, succeeded: 3 }, 0],
      [{ completions: 3, parallelism: 2 }, { succeeded: 5 }, 0],
      [{ completions: 0, parallelism: 2 }, {}, 0],
    );
  });

  it('ignores failed Pods', () => {
    expectWanted([{ completions: 3, parallelism: 3 }, { failed: 2, succeeded: 1 }, 2]);
  });

  it('ignores the number of active Pods, however large', () => {
    expectWanted(
      [{ completions: 9, parallelism: 2 }, { active: 5 }, 2],
      [{ completions: 12, parallelism: 10 }, { active: 1, succeeded: 3 }, 9],
    );
    expectWanted([{ parallelism: 2 }, { active: 5 }, 2]);
  });

  it("ignores the Job's limits, which are left to endOf", () => {
    expectWanted([{ completions: 3, backoffLimit: 0, activeDeadlineSeconds: 0 }, { failed: 2 }, 1]);
  });

  it("returns parallelism until the first success if completions isn't set", () => {
    expectWanted([{ parallelism: 4 }, {}, 4], [{ parallelism: 4 }, { active: 3, failed: 1 }, 4]);
  });

  it("starts no new Pods after the first success if completions isn't set", () => {
    expectWanted(
      [{ parallelism: 4 }, { active: 3, succeeded: 1 }, 3],
      [{ parallelism: 1 }, { active: 3, succeeded: 1 }, 3],
      [{ parallelism: 4 }, { active: 0, succeeded: 1 }, 0],
      [{ parallelism: 4 }, { active: 2, succeeded: 2 }, 2],
    );
  });

  it('returns 0 for a suspended Job', () => {
    expectWanted(
      [{ completions: 5, parallelism: 2, suspend: true }, { active: 2 }, 0],
      [{ parallelism: 2, suspend: true }, { active: 1, succeeded: 1 }, 0],
      [{ parallelism: 2, suspend: true }, {}, 0],
    );
  });

  it('handles a parallelism of 0', () => {
    expectWanted(
      [{ completions: 3, parallelism: 0 }, {}, 0],
      [{ parallelism: 0 }, {}, 0],
      [{ parallelism: 0 }, { active: 2, succeeded: 1 }, 2],
    );
  });

  it('handles random settings and counts', async () => {
    await compareWithReference(wantedPods, reference.wantedPods, anyWantedArgs, {
      explain: (_, ...args) => explainWanted(...args),
      formatCall: (jobSettings, jobProgress) =>
        `wantedPods(${JSON.stringify(jobSettings)}, ${JSON.stringify(jobProgress)})`,
    });
  });
}

function explainWanted(
  { completions, parallelism, suspend }: JobSettings,
  { active, succeeded }: JobProgress,
): string {
  if (suspend) return 'Rule 3: The Job is suspended';
  if (completions === undefined)
    return succeeded > 0
      ? `Rule 2: The result must keep exactly the active Pods (${active}), since a lower number deletes some, and a higher one starts more. The Job doesn't set completions, and a Pod has succeeded`
      : "Rule 2: The Job doesn't set completions, and no Pod has succeeded";
  if (completions === 0)
    return 'Rule 1: A completions of 0 counts as set, so the Job needs no successes';
  return `Rule 1: Here, completions - succeeded is ${completions} - ${succeeded} = ${completions - succeeded}, and parallelism is ${parallelism}`;
}
