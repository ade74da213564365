import { expect, it } from 'vitest';
import { endOf, type JobProgress, type JobSettings } from '#exercise/controllers/job';
import * as reference from '#reference/controllers/job';
import { callAll } from '#suite';
import { anyFinishArgs } from '../arbitraries/arguments.ts';
import { compareWithReference } from '../arbitraries/compare-with-reference.ts';
import { progress, settings, startMs } from '../objects.ts';

/**
 * A Job's settings and progress, the expected reason for finishing, and the time since it started.
 */
type Case = readonly [Partial<JobSettings>, Partial<JobProgress>, end?: string, afterMs?: number];

/** Tests `endOf`, which decides whether a Job has completed or failed, and why (rules 6 to 9). */
export function testCompletionAndFailure(): void {
  function expectReason(rule: string, ...cases: readonly Case[]): void {
    const results = callAll(
      cases.map(([jobSettings, jobProgress, , afterMs = 5000]) => ({
        on: endOf,
        args: [settings(jobSettings), progress(jobProgress), startMs + afterMs],
      })),
    );
    for (const [i, [jobSettings, jobProgress, reason, afterMs]] of cases.entries()) {
      const after = afterMs === undefined ? '' : `, ${afterMs} ms after it started`;
      const fields = JSON.stringify({ ...jobSettings, ...jobProgress });
      expect(results[i], `${rule}: a Job with ${fields}${after}`).toBe(reason);
    }
  }

  it('completes when enough Pods have succeeded', () => {
    expectReason(
      'rule 8',
      [{ completions: 3 }, { succeeded: 3 }, 'CompletionsReached'],
      [{ completions: 3 }, { succeeded: 2 }],
      [{ completions: 3 }, { succeeded: 4 }, 'CompletionsReached'],
    );
  });

  it("doesn't complete while a Pod is active", () => {
    expectReason('rule 8', [{ completions: 3 }, { active: 1, succeeded: 3 }]);
  });

  it("completes after one success if completions isn't set", () => {
    expectReason(
      'rule 8',
      [{}, { succeeded: 1 }, 'CompletionsReached'],
      [{}, { active: 1, succeeded: 1 }],
      [{}, { failed: 1 }],
    );
  });

  it('needs no successes if completions is 0', () => {
    expectReason('rule 8', [{ completions: 0 }, {}, 'CompletionsReached']);
  });

  it('checks each rule against only its own fields', () => {
    expectReason(
      'rules 6 to 8',
      [{ completions: 3, backoffLimit: 2 }, { succeeded: 3, failed: 2 }, 'CompletionsReached'],
      [{ completions: 3 }, { succeeded: 2, failed: 1 }],
      [{ completions: 0 }, { active: 1 }],
      [{ parallelism: 3 }, { succeeded: 2 }, 'CompletionsReached'],
      [{ parallelism: 0 }, {}],
      [{ backoffLimit: 0 }, { succeeded: 1, failed: 1 }, 'BackoffLimitExceeded'],
      [{ activeDeadlineSeconds: 20 }, {}, 'DeadlineExceeded', 20_000],
      [{ activeDeadlineSeconds: 20 }, { succeeded: 1 }, 'CompletionsReached', 19_999],
      [{ activeDeadlineSeconds: 2 ** 31 - 1 }, {}],
    );
  });

  it('fails when more Pods have failed than backoffLimit allows', () => {
    expectReason(
      'rule 6',
      [{ completions: 3, backoffLimit: 2 }, { failed: 2 }],
      [{ completions: 3, backoffLimit: 2 }, { failed: 3 }, 'BackoffLimitExceeded'],
      [{ completions: 3, backoffLimit: 2 }, { active: 1, failed: 3 }, 'BackoffLimitExceeded'],
      [{ completions: 3, backoffLimit: 0 }, { failed: 0 }],
      [{ completions: 3, backoffLimit: 0 }, { failed: 1 }, 'BackoffLimitExceeded'],
    );
  });

  it('fails as soon as the deadline is reached', () => {
    const withDeadline = { completions: 3, activeDeadlineSeconds: 20 };
    expectReason(
      'rule 7',
      [withDeadline, { active: 1 }, undefined, 19_999],
      [withDeadline, { active: 1 }, 'DeadlineExceeded', 20_000],
      [{ completions: 3 }, { active: 1 }, undefined, 10 ** 10],
      [{ completions: 3, activeDeadlineSeconds: 0 }, { active: 1 }, 'DeadlineExceeded', 0],
    );
  });

  it('handles a deadline that is weeks away', () => {
    const daySeconds = 24 * 3600;
    const longDeadline = { completions: 3, activeDeadlineSeconds: 30 * daySeconds };
    expectReason(
      'rule 7',
      [longDeadline, { active: 1 }, undefined, 29 * daySeconds * 1000],
      [longDeadline, { active: 1 }, 'DeadlineExceeded', 30 * daySeconds * 1000],
    );
  });

  it('ignores the deadline of a suspended Job', () => {
    const suspended = { completions: 3, activeDeadlineSeconds: 20, suspend: true };
    expectReason(
      'rule 7',
      [suspended, {}, undefined, 60_000],
      [suspended, { succeeded: 3 }, 'CompletionsReached', 60_000],
    );
  });

  it('still lets a suspended Job fail', () => {
    expectReason('rule 6', [
      { completions: 3, backoffLimit: 2, suspend: true },
      { failed: 3 },
      'BackoffLimitExceeded',
    ]);
  });

  it('uses the first rule that applies', () => {
    const allLimits = { completions: 1, backoffLimit: 0, activeDeadlineSeconds: 20 };
    expectReason(
      'rule 9',
      [allLimits, { succeeded: 1, failed: 1 }, 'BackoffLimitExceeded', 60_000],
      [allLimits, { succeeded: 1 }, 'DeadlineExceeded', 60_000],
      [allLimits, { succeeded: 1, failed: 1 }, 'BackoffLimitExceeded', 0],
    );
  });

  it('handles random settings and counts', () => {
    compareWithReference(endOf, reference.endOf, anyFinishArgs, {
      rules: 'rules 6 to 9',
      formatCall: (jobSettings, jobProgress, now) =>
        `endOf(${JSON.stringify(jobSettings)}, ${JSON.stringify(jobProgress)}, ${now})`,
    });
  });
}
