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
  function expectReason(...cases: readonly Case[]): void {
    const calls = cases.map(
      ([jobSettings, jobProgress, , afterMs = 5000]) =>
        [settings(jobSettings), progress(jobProgress), startMs + afterMs] as const,
    );
    const results = callAll(calls.map((args) => ({ on: endOf, args })));
    for (const [i, [, , reason]] of cases.entries())
      expect(
        results[i],
        `${explainEnd(results[i], ...calls[i]!)}. Compared: the result of endOf`,
      ).toBe(reason);
  }

  it('completes when enough Pods have succeeded', () => {
    expectReason(
      [{ completions: 3 }, { succeeded: 3 }, 'CompletionsReached'],
      [{ completions: 3 }, { succeeded: 2 }],
      [{ completions: 3 }, { succeeded: 4 }, 'CompletionsReached'],
    );
  });

  it("doesn't complete while a Pod is active", () => {
    expectReason([{ completions: 3 }, { active: 1, succeeded: 3 }]);
  });

  it("completes after one success if completions isn't set", () => {
    expectReason(
      [{}, { succeeded: 1 }, 'CompletionsReached'],
      [{}, { active: 1, succeeded: 1 }],
      [{}, { failed: 1 }],
    );
  });

  it('needs no successes if completions is 0', () => {
    expectReason([{ completions: 0 }, {}, 'CompletionsReached']);
  });

  it('fails when more Pods have failed than backoffLimit allows', () => {
    expectReason(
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
      [longDeadline, { active: 1 }, undefined, 29 * daySeconds * 1000],
      [longDeadline, { active: 1 }, 'DeadlineExceeded', 30 * daySeconds * 1000],
    );
  });

  it('ignores the deadline of a suspended Job', () => {
    const suspended = { completions: 3, activeDeadlineSeconds: 20, suspend: true };
    expectReason(
      [suspended, {}, undefined, 60_000],
      [suspended, { succeeded: 3 }, 'CompletionsReached', 60_000],
    );
  });

  it('still lets a suspended Job fail', () => {
    expectReason([
      { completions: 3, backoffLimit: 2, suspend: true },
      { failed: 3 },
      'BackoffLimitExceeded',
    ]);
  });

  it('uses the first rule that applies', () => {
    const allLimits = { completions: 1, backoffLimit: 0, activeDeadlineSeconds: 20 };
    expectReason(
      [allLimits, { succeeded: 1, failed: 1 }, 'BackoffLimitExceeded', 60_000],
      [allLimits, { succeeded: 1 }, 'DeadlineExceeded', 60_000],
      [allLimits, { succeeded: 1, failed: 1 }, 'BackoffLimitExceeded', 0],
    );
  });

  it('checks each rule against only its own fields', () => {
    expectReason(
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

  it('handles random settings and counts', async () => {
    await compareWithReference(endOf, reference.endOf, anyFinishArgs, {
      explain: explainEnd,
      formatCall: (jobSettings, jobProgress, now) =>
        `endOf(${JSON.stringify(jobSettings)}, ${JSON.stringify(jobProgress)}, ${now})`,
    });
  });
}

/** States the facts behind the expected reason and the one that `endOf` returned. */
/** Converts the deadline to milliseconds and says whether it has passed, as a clause to append. */
function describeDeadline(
  { activeDeadlineSeconds, suspend }: JobSettings,
  elapsedMs: number,
): string {
  if (activeDeadlineSeconds === undefined || suspend) return ', so it has no deadline';
  const deadlineMs = activeDeadlineSeconds * 1000;
  return ` (${deadlineMs} ms), so the deadline ${elapsedMs < deadlineMs ? "hasn't been reached yet" : 'has been reached'}`;
}

function explainEnd(result: unknown, job: JobSettings, counts: JobProgress, now: number): string {
  const { backoffLimit, activeDeadlineSeconds = 'not set', completions = 'not set', suspend } = job;
  const { active, succeeded, failed, startedAt } = counts;
  const expected = reference.endOf(job, counts, now);
  const facts = (
    [
      [
        'BackoffLimitExceeded',
        6,
        `The count of failed Pods is ${failed}, and backoffLimit is ${backoffLimit}`,
      ],
      [
        'DeadlineExceeded',
        7,
        `The ${suspend ? 'suspended ' : ''}Job started ${now - startedAt} ms ago, and activeDeadlineSeconds is ${activeDeadlineSeconds}${describeDeadline(job, now - startedAt)}`,
      ],
      [
        'CompletionsReached',
        8,
        `The Job has ${succeeded} succeeded and ${active} active, and completions is ${completions}`,
      ],
    ] as const
  ).filter(([reason]) => reason === expected || reason === result);
  const [first, second] = facts;
  if (!first) return 'Rule 9: None of the three reasons applies';
  if (second && first[0] === expected)
    return `Rules 9 and ${first[1]}: ${first[2]}. That comes before ${second[0]}`;
  return `Rule ${first[1]}: ${first[2]}`;
}
