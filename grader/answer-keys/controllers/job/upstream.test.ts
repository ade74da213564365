import { formatTime, type Job, type JobCondition, type Pod } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { createJob, pod, startMs } from './objects.ts';
import { countPods, JobController, type PodCounts, retryAt } from './reference.ts';
import {
  backoffCases,
  type CountCase,
  countCases,
  deadlineCases,
  type SyncCase,
  syncCases,
  totalCases,
} from './upstream-cases.ts';
import { World } from './world.ts';

describe('the reference solution passes the upstream Kubernetes tests', () => {
  for (const testCase of [...syncCases, ...deadlineCases])
    it(`job_controller_test.go: ${testCase.about}`, () => {
      const world = new World(JobController, jobOf(testCase), podsOf(testCase));
      world.runFor(0);
      const writes = world.takeWrites();
      const count = (verb: string) => writes.filter((write) => write.startsWith(verb)).length;
      const { active = 0, ready = 0, succeeded = 0, failed = 0, conditions } = world.status;
      expect({
        created: count('create'),
        deleted: count('delete'),
        active,
        ready,
        succeeded,
        failed,
        reason: conditions?.at(-1)?.reason,
      }).toEqual({
        created: testCase.created ?? 0,
        deleted: testCase.deleted ?? 0,
        active: testCase.active,
        ready: testCase.readyAfter ?? 0,
        succeeded: testCase.succeeded ?? 0,
        failed: testCase.failed ?? 0,
        reason: testCase.reason,
      });
    });

  for (const testCase of countCases)
    it(`job_controller_test.go, TestTrackJobStatusAndRemoveFinalizers: ${testCase.about}`, () => {
      const { succeeded, failed, uncountedTerminatedPods: uids } = count(testCase);
      expect([succeeded, failed, [uids.succeeded, uids.failed]]).toEqual(testCase.expected);
    });

  for (const testCase of totalCases)
    it(`job_controller_test.go, TestGetNewFinshedPods: ${testCase.about}`, () => {
      const { succeeded, failed, uncountedTerminatedPods: uids } = count(testCase);
      expect([succeeded + uids.succeeded.length, failed + uids.failed.length]).toEqual(
        testCase.expected,
      );
    });

  for (const { about, succeeded, failed, expected } of backoffCases)
    it(`backoff_utils_test.go, TestNewBackoffRecord: ${about}`, () => {
      const podEnds = [
        ...succeeded.map((ms) => ({ outcome: 'succeeded' as const, at: startMs + ms })),
        ...failed.map((ms) => ({ outcome: 'failed' as const, at: startMs + ms })),
      ];
      const [count, last = 0] = expected;
      expect(retryAt(podEnds)).toBe(count === 0 ? 0 : startMs + last + 10_000 * 2 ** (count - 1));
    });
});

function jobOf(testCase: SyncCase): Job {
  const { completions, parallelism, backoffLimit = 6, suspend = false, deadline } = testCase;
  const suspended: JobCondition = { type: 'Suspended', status: 'True', reason: 'JobSuspended' };
  return createJob(
    {
      parallelism,
      backoffLimit,
      suspend,
      ...(completions !== undefined && { completions }),
      ...(deadline !== undefined && { activeDeadlineSeconds: deadline }),
    },
    {
      ...testCase.before,
      ...(testCase.age !== undefined && { startTime: formatTime(startMs - testCase.age * 1000) }),
      ...(testCase.wasSuspended && { conditions: [suspended] }),
    },
  );
}

function podsOf({ pods = {} }: SyncCase): Pod[] {
  const { pending = 0, running = 0, ready = 0, succeeded = 0, failed = 0, terminating = 0 } = pods;
  const createPods = (
    prefix: string,
    count: number,
    options: (i: number) => Parameters<typeof pod>[1],
  ) => Array.from({ length: count }, (_, i) => pod(`${prefix}-${i}`, options(i)));
  return [
    ...createPods('pending', pending, () => ({ phase: 'Pending' })),
    ...createPods('running', running, (i) => ({ ready: i < ready })),
    ...createPods('succeeded', succeeded, () => ({ phase: 'Succeeded', endedAt: -1000 })),
    ...createPods('failed', failed, () => ({ phase: 'Failed', endedAt: -1000 })),
    ...createPods('terminating', terminating, () => ({ deleted: true })),
  ];
}

function count({ before = [0, 0], pods }: Omit<CountCase, 'expected'>): PodCounts {
  const [succeeded, failed, uids = [[], []]] = before;
  const uncountedTerminatedPods = { succeeded: uids[0], failed: uids[1] };
  return countPods(
    { succeeded, failed, uncountedTerminatedPods },
    Object.entries(pods).map(([name, options]) => pod(name, options)),
  );
}
