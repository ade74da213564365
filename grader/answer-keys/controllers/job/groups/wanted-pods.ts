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
  function expectWanted(rule: string, ...cases: readonly Case[]): void {
    const steps = cases.map(([jobSettings, jobProgress]) => ({
      on: wantedPods,
      args: [settings(jobSettings), progress(jobProgress)],
    }));
    const results = callAll(steps);
    for (const [i, [jobSettings, jobProgress, wanted]] of cases.entries())
      expect(
        results[i],
        `${rule}: ${formatFields(jobSettings)}; so far ${formatFields(jobProgress)}`,
      ).toBe(wanted);
  }

  it('returns the number of successes still needed, up to parallelism', () => {
    expectWanted(
      'rule 1',
      [{ completions: 5, parallelism: 2 }, {}, 2],
      [{ completions: 5, parallelism: 2 }, { active: 2, succeeded: 3 }, 2],
      [{ completions: 5, parallelism: 2 }, { active: 2, succeeded: 4 }, 1],
      [{ completions: 2, parallelism: 9 }, {}, 2],
    );
  });

  it('returns 0 once enough Pods have succeeded, and never less', () => {
    expectWanted(
      'rule 1',
      [{ completions: 3, parallelism: 2 }, { active: 1, succeeded: 3 }, 0],
      [{ completions: 3, parallelism: 2 }, { succeeded: 5 }, 0],
      [{ completions: 0, parallelism: 2 }, {}, 0],
    );
  });

  it('ignores failed Pods', () => {
    expectWanted('rule 1', [{ completions: 3, parallelism: 3 }, { failed: 2, succeeded: 1 }, 2]);
  });

  it('ignores the number of active Pods, however large', () => {
    expectWanted(
      'rule 1',
      [{ completions: 9, parallelism: 2 }, { active: 5 }, 2],
      [{ completions: 12, parallelism: 10 }, { active: 1, succeeded: 3 }, 9],
    );
    expectWanted('rule 2', [{ parallelism: 2 }, { active: 5 }, 2]);
  });

  it('handles a parallelism of 0', () => {
    expectWanted(
      'rules 1 and 2',
      [{ completions: 3, parallelism: 0 }, {}, 0],
      [{ parallelism: 0 }, {}, 0],
      [{ parallelism: 0 }, { active: 2, succeeded: 1 }, 2],
    );
  });

  it("ignores the Job's limits, which are left to endOf", () => {
    expectWanted('rule 1', [
      { completions: 3, backoffLimit: 0, activeDeadlineSeconds: 0 },
      { failed: 2 },
      1,
    ]);
  });

  it("returns parallelism until the first success if completions isn't set", () => {
    expectWanted(
      'rule 2',
      [{ parallelism: 4 }, {}, 4],
      [{ parallelism: 4 }, { active: 3, failed: 1 }, 4],
    );
  });

  it("starts no new Pods after the first success if completions isn't set", () => {
    expectWanted(
      'rule 2',
      [{ parallelism: 4 }, { active: 3, succeeded: 1 }, 3],
      [{ parallelism: 1 }, { active: 3, succeeded: 1 }, 3],
      [{ parallelism: 4 }, { active: 0, succeeded: 1 }, 0],
      [{ parallelism: 4 }, { active: 2, succeeded: 2 }, 2],
    );
  });

  it('returns 0 for a suspended Job', () => {
    expectWanted(
      'rule 3',
      [{ completions: 5, parallelism: 2, suspend: true }, { active: 2 }, 0],
      [{ parallelism: 2, suspend: true }, { active: 1, succeeded: 1 }, 0],
      [{ parallelism: 2, suspend: true }, {}, 0],
    );
  });

  it('handles random settings and counts', () => {
    compareWithReference(wantedPods, reference.wantedPods, anyWantedArgs, {
      rules: 'rules 1 to 3',
      formatCall: (jobSettings, jobProgress) =>
        `wantedPods(${JSON.stringify(jobSettings)}, ${JSON.stringify(jobProgress)})`,
    });
  });
}

/** Formats an object's fields: `completions 5, parallelism 2`. */
function formatFields(fields: object): string {
  const pairs = Object.entries(fields).map(([name, value]) => `${name} ${value}`);
  return pairs.join(', ') || 'nothing';
}
