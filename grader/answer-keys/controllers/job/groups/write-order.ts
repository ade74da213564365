import { ApiError, formatTime } from 'course/kit';
import { expect, it } from 'vitest';
import { JobController } from '#exercise/controllers/job';
import { createJob, pod, startMs } from '../objects.ts';
import { World } from '../world.ts';

const held = 'Compared: the Pods that still have a finalizer';
const listed = "Compared: uncountedTerminatedPods in the Job's stored status";
const active = 'Compared: the number of active Pods';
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
    expect(
      world.takeWrites(),
      "Rule 13: Pod a has succeeded, and b is active. Compared: the sync's writes, in order",
    ).toEqual(['writes the status', 'removes the finalizer of a']);
    expect(world.status.uncountedTerminatedPods, `Rule 13: Pod a has succeeded. ${listed}`).toEqual(
      { succeeded: ['a'] },
    );
    expect(
      world.podsWithFinalizer,
      `Rule 13: Pod a has succeeded, and b is active. ${held}`,
    ).toEqual(['b']);
  });

  it('writes the status even if no Pod has finished', () => {
    const world = createWorld(createJob({ completions: 1, activeDeadlineSeconds: 60 }));
    world.runFor(1);
    const message =
      "Rule 13: The Job has just started, and no Pod has finished. Compared: the Job's stored status";
    expect(world.status, message).toMatchObject({ startTime: formatTime(startMs), active: 1 });
    world.runFor(59);
    expect(
      world.conditions,
      "Rule 13: The Job's deadline of 60 s has passed. Compared: the conditions in its stored status",
    ).toContain('FailureTarget: DeadlineExceeded');
  });

  it('also lists the Pods of a suspended Job', () => {
    const suspended = createJob({ completions: 5, suspend: true });
    const world = createWorld(suspended, [pod('a', { phase: 'Succeeded' })]);
    world.sync();
    expect(
      world.status.uncountedTerminatedPods,
      `Rule 13: The Job is suspended, and Pod a has succeeded. ${listed}`,
    ).toEqual({
      succeeded: ['a'],
    });
    world.sync();
    expect(
      world.status.succeeded,
      'Rule 13: The Job is suspended, and Pod a has succeeded. Compared: status.succeeded after two syncs',
    ).toBe(1);
  });

  it('removes no finalizers if the status write is rejected', () => {
    for (const error of [conflict, serverError]) {
      const world = createWorld(fiveCompletions, [pod('a', { phase: 'Failed' }), pod('b')]);
      world.cluster.fail({ verb: 'updateStatus', resource: 'jobs', nth: 1, error });
      expectSyncToThrow(world, error, 'the status write');
      expect(
        world.podsWithFinalizer,
        `Rules 14 and 13: The status write that lists Pod a is rejected. ${held}`,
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
      `Rule 13: The stored status has a in its succeeded list and b in its failed list, and both lists count. Pod c is active. ${held}`,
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
      `Rule 13: Pods a10 to a21 have succeeded, while a1 and a101 are active. ${held}`,
    ).toEqual(['a1', 'a101']);
  });

  it('leaves an unlisted Pod alone', () => {
    const pods = [pod('a', { phase: 'Succeeded', held: false }), pod('b')];
    const world = createWorld({ ...fiveCompletions, status: { succeeded: 1 } }, pods);
    world.sync();
    expect(
      world.takeWrites(),
      "Rule 13: Pod a was counted long ago, and b is active. Compared: the sync's writes",
    ).toEqual(['writes the status']);
  });

  it('throws if a Pod update is rejected, and continues on the next sync', () => {
    for (const error of [conflict, serverError]) {
      const world = createWorld(fiveCompletions, [pod('a', { phase: 'Succeeded' }), pod('b')]);
      world.cluster.fail({ verb: 'patch', resource: 'pods', nth: 1, error });
      expectSyncToThrow(world, error, 'the removal of the finalizer');
      world.sync();
      world.sync();
      expect(
        { withFinalizer: world.podsWithFinalizer, succeeded: world.status.succeeded },
        'Rule 13: The first attempt to remove the finalizer of a is rejected. Compared: the finalizers and status.succeeded, two syncs later',
      ).toEqual({ withFinalizer: ['b'], succeeded: 1 });
    }
  });

  it('runs a Job to completion', () => {
    const world = createWorld(createJob({ completions: 3, parallelism: 2 }));
    world.runFor(1);
    expect(
      world.active.length,
      `The Job starts with completions 3 and parallelism 2. ${active}`,
    ).toBe(2);
    for (const remaining of [2, 1, 0]) {
      world.finishPod(world.active[0]!, 'Succeeded');
      world.runFor(1);
      expect(
        world.active.length,
        `The Job has ${3 - remaining} of its 3 completions, and parallelism 2. ${active}`,
      ).toBe(remaining);
    }
    expect(
      world.status,
      'Compared: the stored status after all 3 Pods have succeeded',
    ).toMatchObject({ succeeded: 3, active: 0 });
    expect(world.conditions, 'Compared: the conditions after all 3 Pods have succeeded').toEqual([
      'SuccessCriteriaMet: CompletionsReached',
      'Complete: CompletionsReached',
    ]);
  });

  it('waits longer after each failure, then gives up', () => {
    const world = createWorld(createJob({ completions: 1, backoffLimit: 1 }));
    world.runFor(1);
    world.finishPod(world.active[0]!, 'Failed');
    world.runFor(9);
    expect(
      world.active.length,
      `The first Pod failed 9 s ago, and the back-off is 10 s. ${active}`,
    ).toBe(0);
    world.runFor(1);
    expect(
      world.active.length,
      `The first Pod failed 10 s ago, so the back-off is over. ${active}`,
    ).toBe(1);
    world.finishPod(world.active[0]!, 'Failed');
    world.runFor(60);
    expect(world.active.length, `Two Pods have failed, and backoffLimit is 1. ${active}`).toBe(0);
    expect(
      { failed: world.status.failed, lastCondition: world.conditions.at(-1) },
      'Compared: the stored status after 2 failures, with backoffLimit 1',
    ).toEqual({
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
        `Rule 13: Pod ${done} of 4 succeeds, and is deleted at once. Compared: the number of Pods left, and status.succeeded`,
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
            `Three Pods succeed. The controller crashes ${when}, and another takes over. Compared: the Job's status and number of Pods, 30 s later`,
          ).toEqual({ succeeded: 3, pods: 3, lastCondition: 'Complete: CompletionsReached' });
        }
  });
}

function expectSyncToThrow(world: World, { code }: ApiError, write: string): void {
  const thrown = world.sync();
  expect(
    thrown === undefined ? 'no error' : `an ApiError ${thrown}`,
    `Rule 14: The apiserver rejects ${write} with ${code}. Compared: what sync threw`,
  ).toBe(`an ApiError ${code}`);
}
