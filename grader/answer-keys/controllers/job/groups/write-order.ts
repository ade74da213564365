import { ApiError, formatTime } from 'course/kit';
import { expect, it } from 'vitest';
import { JobController } from '#exercise/controllers/job';
import { createJob, pod, startMs } from '../objects.ts';
import { World } from '../world.ts';

const serverError = new ApiError({ code: 500, reason: 'InternalError', message: 'broken' });
const conflict = new ApiError({ code: 409, reason: 'Conflict', message: 'not the latest' });

/**
 * Tests the order of writes to the Job and its Pods (rules 13 and 14 of the exercise's brief), and
 * runs Jobs from start to finish in a simulated cluster (`world`). A finished Pod must be listed in
 * the Job's `uncountedTerminatedPods` before its finalizer is removed. Otherwise the Pod could
 * disappear uncounted if the controller crashed in between.
 */
export function testWriteOrder(): void {
  const createWorld = (
    ...args: [job: ReturnType<typeof createJob>, pods?: ReturnType<typeof pod>[]]
  ) => new World(JobController, ...args);
  const fiveCompletions = createJob({ completions: 5, parallelism: 1 });

  it('writes the uid to the status before removing the finalizer', () => {
    const world = createWorld(fiveCompletions, [pod('a', { phase: 'Succeeded' }), pod('b')]);
    world.sync();
    expect(world.takeWrites(), 'rule 13: a has succeeded. The writes').toEqual([
      'writes the status',
      'removes the finalizer of a',
    ]);
    expect(world.status.uncountedTerminatedPods, 'The status').toEqual({ succeeded: ['a'] });
    expect(world.podsWithFinalizer, 'Pods with a finalizer').toEqual(['b']);
  });

  it('writes the status even if no Pod has finished', () => {
    const world = createWorld(createJob({ completions: 1, activeDeadlineSeconds: 60 }));
    world.runFor(1);
    const message =
      'rule 13: the status records when the Job started, which determines its deadline';
    expect(world.status, message).toMatchObject({ startTime: formatTime(startMs), active: 1 });
    world.runFor(59);
    expect(world.conditions, 'A minute later, with activeDeadlineSeconds 60').toContain(
      'FailureTarget: DeadlineExceeded',
    );
  });

  it('also lists the Pods of a suspended Job', () => {
    const suspended = createJob({ completions: 5, suspend: true });
    const world = createWorld(suspended, [pod('a', { phase: 'Succeeded' })]);
    world.sync();
    expect(world.status.uncountedTerminatedPods, 'rule 13: a has succeeded. The status').toEqual({
      succeeded: ['a'],
    });
    world.sync();
    expect(world.status.succeeded, 'The count one sync later').toBe(1);
  });

  it('removes no finalizers if the status write is rejected', () => {
    for (const error of [conflict, serverError]) {
      const world = createWorld(fiveCompletions, [pod('a', { phase: 'Failed' }), pod('b')]);
      world.cluster.fail({ verb: 'updateStatus', resource: 'jobs', nth: 1, error });
      expect(
        world.sync(),
        `rule 14: the apiserver responds with ${error.code}. The result of sync`,
      ).toBe(error.code);
      expect(
        world.podsWithFinalizer,
        'rule 14: a is not listed yet. Pods with a finalizer',
      ).toEqual(['a', 'b']);
    }
  });

  it('also removes the finalizer from a Pod that was listed earlier', () => {
    const status = { uncountedTerminatedPods: { succeeded: ['a'], failed: ['b'] } };
    const pods = [pod('a', { phase: 'Succeeded' }), pod('b', { phase: 'Failed' }), pod('c')];
    const world = createWorld({ ...fiveCompletions, status }, pods);
    world.sync();
    expect(
      world.podsWithFinalizer,
      'rule 13: another controller listed a and b, then stopped. Pods with a finalizer',
    ).toEqual(['c']);
  });

  it('releases every listed Pod, but none whose name and uid only share a prefix', () => {
    const names = Array.from({ length: 12 }, (_, i) => `a${i + 10}`);
    const finished = names.map((name) => pod(name, { phase: 'Succeeded' }));
    const world = createWorld(createJob({ completions: 20, parallelism: 2 }), [
      ...finished,
      pod('a1'),
      pod('a101'),
    ]);
    world.sync();
    expect(
      world.podsWithFinalizer,
      'rule 13: a10 to a21 have succeeded. Pods with a finalizer',
    ).toEqual(['a1', 'a101']);
  });

  it('leaves an unlisted Pod alone', () => {
    const pods = [pod('a', { phase: 'Succeeded', held: false }), pod('b')];
    const world = createWorld({ ...fiveCompletions, status: { succeeded: 1 } }, pods);
    world.sync();
    expect(
      world.takeWrites(),
      'rule 13: a was counted long ago, and b is active. The writes',
    ).toEqual(['writes the status']);
  });

  it('throws if a Pod update is rejected, and continues on the next sync', () => {
    for (const error of [conflict, serverError]) {
      const world = createWorld(fiveCompletions, [pod('a', { phase: 'Succeeded' }), pod('b')]);
      world.cluster.fail({ verb: 'patch', resource: 'pods', nth: 1, error });
      expect(world.sync(), 'rule 14: removing the finalizer from a fails. The result of sync').toBe(
        error.code,
      );
      world.sync();
      world.sync();
      expect(
        { withFinalizer: world.podsWithFinalizer, succeeded: world.status.succeeded },
        'Pods with a finalizer and the count, two syncs later',
      ).toEqual({ withFinalizer: ['b'], succeeded: 1 });
    }
  });

  it('runs a Job to completion', () => {
    const world = createWorld(createJob({ completions: 3, parallelism: 2 }));
    world.runFor(1);
    expect(world.active, 'At the start').toHaveLength(2);
    for (const remaining of [2, 1, 0]) {
      world.finishPod(world.active[0]!, 'Succeeded');
      world.runFor(1);
      expect(world.active, `After ${3 - remaining} of 3 have succeeded`).toHaveLength(remaining);
    }
    expect(world.status).toMatchObject({ succeeded: 3, active: 0 });
    expect(world.conditions).toEqual([
      'SuccessCriteriaMet: CompletionsReached',
      'Complete: CompletionsReached',
    ]);
  });

  it('waits longer after each failure, then gives up', () => {
    const world = createWorld(createJob({ completions: 1, backoffLimit: 1 }));
    world.runFor(1);
    world.finishPod(world.active[0]!, 'Failed');
    world.runFor(9);
    expect(world.active, '9 s after the first failure').toEqual([]);
    world.runFor(1);
    expect(world.active, '10 s after the first failure').toHaveLength(1);
    world.finishPod(world.active[0]!, 'Failed');
    world.runFor(60);
    expect(world.active, 'A minute after the second failure, with backoffLimit 1').toEqual([]);
    expect({ failed: world.status.failed, lastCondition: world.conditions.at(-1) }).toEqual({
      failed: 2,
      lastCondition: 'Failed: BackoffLimitExceeded',
    });
  });

  it('never lowers a count when Pods disappear as early as possible', () => {
    const world = createWorld(createJob({ completions: 4, parallelism: 1 }));
    world.runFor(1);
    for (const done of [1, 2, 3, 4]) {
      const name = world.active[0]!;
      world.finishPod(name, 'Succeeded');
      world.cluster.server.delete('pods', 'default', name, { gracePeriodSeconds: 0 });
      world.runFor(1);
      expect(
        { pods: world.pods.length, succeeded: world.status.succeeded },
        `Remaining Pods and the count after ${done}`,
      ).toEqual({ pods: done < 4 ? 1 : 0, succeeded: done });
    }
  });

  it('counts each Pod once, no matter when the controller crashes', () => {
    const finished = ['a', 'b', 'c'].map((name) => pod(name, { phase: 'Succeeded' }));
    const running = createJob(
      { completions: 3, parallelism: 3 },
      { startTime: formatTime(startMs), active: 3 },
    );
    for (const [verb, resource] of [
      ['updateStatus', 'jobs'],
      ['patch', 'pods'],
    ] as const)
      for (const done of [false, true])
        for (const nth of [1, 2, 3]) {
          const world = createWorld(running, finished);
          world.cluster.fail({ verb, resource, nth, error: serverError, done });
          world.sync();
          world.restart();
          world.runFor(30);
          const when = `${done ? 'after' : 'before'} write ${nth} to ${resource}`;
          expect(
            {
              succeeded: world.status.succeeded,
              pods: world.pods.length,
              lastCondition: world.conditions.at(-1),
            },
            `3 Pods succeed. The controller stops ${when}, and another one takes over`,
          ).toEqual({ succeeded: 3, pods: 3, lastCondition: 'Complete: CompletionsReached' });
        }
  });
}
