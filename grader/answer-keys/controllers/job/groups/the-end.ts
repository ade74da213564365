import { expect, it } from 'vitest';
import { endOf, type JobProgress, type JobSettings } from '#exercise/controllers/job';
import * as reference from '#reference/controllers/job';
import { callAll } from '#suite';
import { anyFinishArgs } from '../arbitraries/arguments.ts';
import { compareWithReference } from '../arbitraries/compare-with-reference.ts';
import { progress, settings, startMs } from '../objects.ts';

/** What a Job wants, how far it is, why it ends, and so many milliseconds after its start. */
type Case = readonly [Partial<JobSettings>, Partial<JobProgress>, end?: string, afterMs?: number];

/** Why a Job ends (rules 6 to 9). */
export function testTheEnd(): void {
  function expectEnd(rule: string, ...cases: readonly Case[]): void {
    const given = callAll(
      cases.map(([wish, done, , afterMs = 5000]) => ({
        on: endOf,
        args: [settings(wish), progress(done), startMs + afterMs],
      })),
    );
    for (const [i, [wish, done, end, afterMs]] of cases.entries()) {
      const after = afterMs === undefined ? '' : `, ${afterMs} ms after it started`;
      const facts = JSON.stringify({ ...wish, ...done });
      expect(given[i], `${rule}: a Job with ${facts}${after}`).toBe(end);
    }
  }

  it('completes when enough Pods have succeeded', () => {
    expectEnd(
      'rule 8',
      [{ completions: 3 }, { succeeded: 3 }, 'CompletionsReached'],
      [{ completions: 3 }, { succeeded: 2 }],
      [{ completions: 3 }, { succeeded: 4 }, 'CompletionsReached'],
    );
  });

  it("doesn't complete while a Pod is active", () => {
    expectEnd('rule 8', [{ completions: 3 }, { active: 1, succeeded: 3 }]);
  });

  it("completes after one success if completions isn't set", () => {
    expectEnd(
      'rule 8',
      [{}, { succeeded: 1 }, 'CompletionsReached'],
      [{}, { active: 1, succeeded: 1 }],
      [{}, { failed: 1 }],
    );
  });

  it('needs no successes if completions is 0', () => {
    expectEnd('rule 8', [{ completions: 0 }, {}, 'CompletionsReached']);
  });

  it('checks each rule against only its own fields', () => {
    expectEnd(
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
    expectEnd(
      'rule 6',
      [{ completions: 3, backoffLimit: 2 }, { failed: 2 }],
      [{ completions: 3, backoffLimit: 2 }, { failed: 3 }, 'BackoffLimitExceeded'],
      [{ completions: 3, backoffLimit: 2 }, { active: 1, failed: 3 }, 'BackoffLimitExceeded'],
      [{ completions: 3, backoffLimit: 0 }, { failed: 0 }],
      [{ completions: 3, backoffLimit: 0 }, { failed: 1 }, 'BackoffLimitExceeded'],
    );
  });

  it('fails as soon as the deadline is reached', () => {
    const late = { completions: 3, activeDeadlineSeconds: 20 };
    expectEnd(
      'rule 7',
      [late, { active: 1 }, undefined, 19_999],
      [late, { active: 1 }, 'DeadlineExceeded', 20_000],
      [{ completions: 3 }, { active: 1 }, undefined, 10 ** 10],
      [{ completions: 3, activeDeadlineSeconds: 0 }, { active: 1 }, 'DeadlineExceeded', 0],
    );
  });

  it('handles a deadline that is weeks away', () => {
    const days = 24 * 3600;
    const slow = { completions: 3, activeDeadlineSeconds: 30 * days };
    expectEnd(
      'rule 7',
      [slow, { active: 1 }, undefined, 29 * days * 1000],
      [slow, { active: 1 }, 'DeadlineExceeded', 30 * days * 1000],
    );
  });

  it('ignores the deadline of a suspended Job', () => {
    const suspended = { completions: 3, activeDeadlineSeconds: 20, suspend: true };
    expectEnd(
      'rule 7',
      [suspended, {}, undefined, 60_000],
      [suspended, { succeeded: 3 }, 'CompletionsReached', 60_000],
    );
  });

  it('still lets a suspended Job fail', () => {
    expectEnd('rule 6', [
      { completions: 3, backoffLimit: 2, suspend: true },
      { failed: 3 },
      'BackoffLimitExceeded',
    ]);
  });

  it('uses the first rule that applies', () => {
    const all = { completions: 1, backoffLimit: 0, activeDeadlineSeconds: 20 };
    expectEnd(
      'rule 9',
      [all, { succeeded: 1, failed: 1 }, 'BackoffLimitExceeded', 60_000],
      [all, { succeeded: 1 }, 'DeadlineExceeded', 60_000],
      [all, { succeeded: 1, failed: 1 }, 'BackoffLimitExceeded', 0],
    );
  });

  it('handles random settings and counts', () => {
    compareWithReference(endOf, reference.endOf, anyFinishArgs, {
      rules: 'rules 6 to 9',
      formatCall: (wish, done, now) =>
        `endOf(${JSON.stringify(wish)}, ${JSON.stringify(done)}, ${now})`,
    });
  });
}
