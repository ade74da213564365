import { describe, expect, it } from 'vitest';
import { ProbeWorker } from '#exercise/kubelet/probe-worker';
import { callAll } from '#suite';
import { containerWith, later, podWith, start, terminated } from '../pods.ts';
import { compared, expectResults, F, fakeProbe, probeable, S } from './harness.ts';
import { lifecycleModelTests } from './random-lifecycles.ts';

/**
 * Tests the hold: after a final liveness or startup result, a worker stops probing until the
 * container is replaced. Rule numbers refer to the exercise's instructions.
 *
 * `S` and `F` are success and failure. `tick` calls `ask` to run the probe, and returns whether the
 * worker should keep running. `later` is an hour after `start`, and `callAll` makes several calls
 * in one round trip to the learner's sandbox.
 */
export function testOnHold(): void {
  describe('On hold', () => {
    holdingTests();
    endOfHoldTests();
    lifecycleModelTests();
  });
}

function holdingTests(): void {
  for (const type of ['liveness', 'startup'] as const)
    it(`stops a ${type} worker from probing after its failure (rules 10 and 11)`, () => {
      const { ask, asked } = fakeProbe(F, S);
      const worker = new ProbeWorker(type, containerWith(type, { failureThreshold: 1 }));
      const pod = podWith(probeable(type));
      for (let i = 0; i < 3; i += 1)
        expect(
          worker.tick(pod, later + i * 3_600_000, ask),
          `Rule 11: Tick 1 reaches a final result, and this is tick ${i + 1}. A worker on hold still has work to do for the next container.`,
        ).toBe(true);
      expect(
        { timesAsked: asked.times, result: worker.result },
        `failureThreshold is 1, and ask fails on tick 1. That result is final, so ticks 2 and 3 must not call ask. ${compared.asksAndResult}`,
      ).toEqual({
        timesAsked: 1,
        result: F,
      });
    });

  it('stops a startup worker from probing after its success (rules 10 and 11)', () => {
    const { ask, asked } = fakeProbe(S, F);
    const worker = new ProbeWorker('startup', containerWith('startup', { failureThreshold: 1 }));
    const pod = podWith({ started: false });
    for (let i = 0; i < 3; i += 1)
      expect(
        worker.tick(pod, later, ask),
        `Rule 11: Tick 1 reaches a final result, and this is tick ${i + 1}. A worker on hold still has work to do for the next container.`,
      ).toBe(true);
    expect(
      { timesAsked: asked.times, result: worker.result },
      `ask succeeds on tick 1. That result is final, so ticks 2 and 3 must not call ask, though started is still false. ${compared.asksAndResult}`,
    ).toEqual({
      timesAsked: 1,
      result: S,
    });
    worker.tick(podWith({ id: 'b', started: false }), later, ask);
    expect(
      { timesAsked: asked.times, result: worker.result },
      `Rule 11: One call to ask put this startup worker on hold. On the last tick, container b is new, so it has to be probed. ask fails, and failureThreshold is 1. ${compared.asksAndResult}`,
    ).toEqual({
      timesAsked: 2,
      result: F,
    });
  });

  it('keeps probing liveness after a success, and readiness after any answer (rule 10)', () => {
    const liveness = new ProbeWorker('liveness', containerWith('liveness'));
    expectResults(
      liveness,
      podWith(),
      [S, F, F, F],
      [S, S, S, F],
      'This is a liveness worker with failureThreshold 3.',
    );
    const container = containerWith('readiness', { failureThreshold: 1 });
    const readiness = new ProbeWorker('readiness', container);
    expectResults(
      readiness,
      podWith(),
      [F, S, F, S],
      [F, S, F, S],
      'This is a readiness worker, and both thresholds are 1.',
    );
  });

  it('ignores a stopped container or a deleted Pod while on hold (rule 11)', () => {
    const container = containerWith('liveness', { failureThreshold: 1 });
    const worker = new ProbeWorker('liveness', container);
    worker.tick(podWith(), later, fakeProbe(F).ask);
    const never = { restartPolicy: 'Never', state: terminated };
    expect(
      worker.tick(podWith(never), later, fakeProbe(S).ask),
      'A failure on the first tick put this liveness worker on hold. Now the container has terminated, with restartPolicy Never.',
    ).toBe(true);
    expect(
      worker.tick(podWith({ deleted: true }), later, fakeProbe(S).ask),
      'A failure on the first tick put this liveness worker on hold. Now the Pod has a deletionTimestamp.',
    ).toBe(true);
    expect(
      worker.result,
      'A failure on the first tick put this liveness worker on hold. Then the container stopped, and the Pod got a deletionTimestamp.',
    ).toBe(F);
    expect(
      worker.tick(podWith({ phase: 'Failed' }), later, fakeProbe(S).ask),
      "Rules 11 and 6: A failure on the first tick put this liveness worker on hold. Now the Pod's phase is Failed.",
    ).toBe(false);
  });
}

function endOfHoldTests(): void {
  it('ends the hold and starts a new streak for a new container (rule 11)', () => {
    const { ask, asked } = fakeProbe(F);
    const worker = new ProbeWorker('liveness', containerWith('liveness', { failureThreshold: 2 }));
    for (let i = 0; i < 3; i += 1) worker.tick(podWith(), later, ask);
    const next = podWith({ id: 'b' });
    worker.tick(next, later, ask);
    expect(
      { timesAsked: asked.times, result: worker.result },
      `This liveness worker went on hold after 2 failures of container a (failureThreshold is 2). The new container b starts at success, and has had one tick with a failing ask, so its streak should be 1. ${compared.asksAndResult}`,
    ).toEqual({ timesAsked: 3, result: S });
    worker.tick(next, later, ask);
    expect(
      { timesAsked: asked.times, result: worker.result },
      `This liveness worker went on hold after 2 failures of container a (failureThreshold is 2). The new container b has had two ticks with a failing ask, so its streak should be 2. ${compared.asksAndResult}`,
    ).toEqual({ timesAsked: 4, result: F });
  });

  it('follows a container that takes two minutes to start, hangs and is replaced (rules 1 to 11)', () => {
    const container = containerWith('startup', { failureThreshold: 30 }, { livenessProbe: {} });
    const startup = new ProbeWorker('startup', container);
    const liveness = new ProbeWorker('liveness', container);
    const { ask, asked } = fakeProbe(F);
    const tickBoth = (pod: ReturnType<typeof podWith>, now: number) => [
      { on: startup, method: 'tick', args: [pod, now, fakeProbe(F).ask] },
      { on: liveness, method: 'tick', args: [pod, now, ask] },
    ];
    const times = Array.from({ length: 12 }, (_, i) => start + i * 10_000);
    callAll(times.flatMap((now) => tickBoth(podWith({ started: false }), now)));
    expect(
      { startup: startup.result, liveness: liveness.result, timesAsked: asked.times },
      "Rules 5 and 2: started is false for 12 ticks, and the startup probe's failureThreshold is 30. Compared: both results, and the liveness worker's calls to ask",
    ).toEqual({ startup: 'unknown', liveness: S, timesAsked: 0 });
    startup.tick(podWith({ started: false }), start + 120_000, fakeProbe(S).ask);
    expect(
      startup.result,
      'Rules 2 and 10: The startup probe succeeds after 12 failures, and its failureThreshold is 30.',
    ).toBe(S);
    expectResults(
      liveness,
      podWith(),
      [S, F, F, F],
      [S, S, S, F],
      'Rules 2 and 10: The container has now started. This liveness worker has failureThreshold 3.',
    );
    callAll(tickBoth(podWith({ id: 'b', started: false }), later));
    expect(
      { startup: startup.result, liveness: liveness.result, timesAsked: asked.times },
      "Rules 11 and 1: Both workers were on hold. Container b is new and hasn't started. Compared: both results, and the liveness worker's calls to ask",
    ).toEqual({ startup: 'unknown', liveness: S, timesAsked: 0 });
  });
}
