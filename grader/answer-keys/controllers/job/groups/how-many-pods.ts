import { expect, it } from 'vitest';
import type { JobProgress, JobSettings } from '#exercise/controllers/job';
import { wantedPods } from '#exercise/controllers/job';
import * as reference from '#reference/controllers/job';
import { callAll } from '#suite';
import { compareAnswers } from '../any/compare.ts';
import { anyWanted } from '../any/questions.ts';
import { progress, settings } from '../objects.ts';

/** What a Job wants, how far it is, and how many Pods should be active. */
type Case = readonly [Partial<JobSettings>, Partial<JobProgress>, wanted: number];

/** How many Pods should be active (rules 1 to 3). */
export function testHowManyPods(): void {
  function expectWanted(rule: string, ...cases: readonly Case[]): void {
    const steps = cases.map(([wish, done]) => ({
      on: wantedPods,
      args: [settings(wish), progress(done)],
    }));
    const given = callAll(steps);
    for (const [i, [wish, done, wanted]] of cases.entries())
      expect(given[i], `${rule}: ${tell(wish)}; so far ${tell(done)}`).toBe(wanted);
  }

  it('as many as are still missing, but at most parallelism', () => {
    expectWanted(
      'rule 1',
      [{ completions: 5, parallelism: 2 }, {}, 2],
      [{ completions: 5, parallelism: 2 }, { active: 2, succeeded: 3 }, 2],
      [{ completions: 5, parallelism: 2 }, { active: 2, succeeded: 4 }, 1],
      [{ completions: 2, parallelism: 9 }, {}, 2],
    );
  });

  it('none when enough have succeeded, and never less than none', () => {
    expectWanted(
      'rule 1',
      [{ completions: 3, parallelism: 2 }, { active: 1, succeeded: 3 }, 0],
      [{ completions: 3, parallelism: 2 }, { succeeded: 5 }, 0],
      [{ completions: 0, parallelism: 2 }, {}, 0],
    );
  });

  it('failed Pods do not change the number', () => {
    expectWanted('rule 1', [{ completions: 3, parallelism: 3 }, { failed: 2, succeeded: 1 }, 2]);
  });

  it('the active Pods do not change the number, however many there are', () => {
    expectWanted(
      'rule 1',
      [{ completions: 9, parallelism: 2 }, { active: 5 }, 2],
      [{ completions: 12, parallelism: 10 }, { active: 1, succeeded: 3 }, 9],
    );
    expectWanted('rule 2', [{ parallelism: 2 }, { active: 5 }, 2]);
  });

  it('parallelism can be 0', () => {
    expectWanted(
      'rules 1 and 2',
      [{ completions: 3, parallelism: 0 }, {}, 0],
      [{ parallelism: 0 }, {}, 0],
      [{ parallelism: 0 }, { active: 2, succeeded: 1 }, 2],
    );
  });

  it('the limits of a Job are for endOf, and change nothing here', () => {
    expectWanted('rule 1', [
      { completions: 3, backoffLimit: 0, activeDeadlineSeconds: 0 },
      { failed: 2 },
      1,
    ]);
  });

  it('without completions: parallelism until the first success', () => {
    expectWanted(
      'rule 2',
      [{ parallelism: 4 }, {}, 4],
      [{ parallelism: 4 }, { active: 3, failed: 1 }, 4],
    );
  });

  it('without completions: after the first success the others go on, and no new ones start', () => {
    expectWanted(
      'rule 2',
      [{ parallelism: 4 }, { active: 3, succeeded: 1 }, 3],
      [{ parallelism: 1 }, { active: 3, succeeded: 1 }, 3],
      [{ parallelism: 4 }, { active: 0, succeeded: 1 }, 0],
      [{ parallelism: 4 }, { active: 2, succeeded: 2 }, 2],
    );
  });

  it('a suspended Job wants none', () => {
    expectWanted(
      'rule 3',
      [{ completions: 5, parallelism: 2, suspend: true }, { active: 2 }, 0],
      [{ parallelism: 2, suspend: true }, { active: 1, succeeded: 1 }, 0],
      [{ parallelism: 2, suspend: true }, {}, 0],
    );
  });

  it('whatever the numbers', () => {
    compareAnswers(wantedPods, reference.wantedPods, anyWanted, {
      rules: 'rules 1 to 3',
      tell: (wish, done) => `wantedPods(${JSON.stringify(wish)}, ${JSON.stringify(done)})`,
    });
  });
}

/** `completions 5, parallelism 2`. */
function tell(facts: object): string {
  const words = Object.entries(facts).map(([name, value]) => `${name} ${value}`);
  return words.join(', ') || 'nothing';
}
