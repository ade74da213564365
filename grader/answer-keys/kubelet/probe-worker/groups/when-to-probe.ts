import { formatTime } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { ProbeWorker } from '#exercise/kubelet/probe-worker';
import { callAll } from '#suite';
import { containerWith, later, podWith, start } from '../pods.ts';
import { F, fakeProbe, probeable, probeTypes, S } from './harness.ts';

/**
 * Tests that a probe worker waits for the initial delay and for the container's `started` flag.
 * `tick(pod, now, ask)` may call `ask` to run the probe, and `asked.times` counts those calls. `S`
 * and `F` are success and failure. The container starts at `start`, and `later` is an hour after
 * that.
 */
export function testWhenToProbe(): void {
  describe('When to probe', () => {
    delayTests();
    startedTests();
  });
}

function delayTests(): void {
  it("doesn't probe until the initial delay has passed (rule 4)", () => {
    const { ask, asked } = fakeProbe(F);
    const container = containerWith('liveness', { initialDelaySeconds: 10, failureThreshold: 1 });
    const worker = new ProbeWorker('liveness', container);
    expect(worker.tick(podWith(), start + 5_000, ask), 'tick after 5 of 10 seconds').toBe(true);
    expect({ timesAsked: asked.times, result: worker.result }, 'After 5 of 10 seconds').toEqual({
      timesAsked: 0,
      result: S,
    });
    worker.tick(podWith(), start + 15_000, ask);
    expect({ timesAsked: asked.times, result: worker.result }, 'After 15 seconds').toEqual({
      timesAsked: 1,
      result: F,
    });
  });

  it('probes at the exact moment the initial delay ends (rule 4)', () => {
    const { ask, asked } = fakeProbe(S);
    const container = containerWith('liveness', { initialDelaySeconds: 10 });
    const worker = new ProbeWorker('liveness', container);
    worker.tick(podWith(), start + 9_999, ask);
    expect(asked.times, 'After 9.999 of 10 seconds').toBe(0);
    worker.tick(podWith(), start + 10_000, ask);
    expect(asked.times, 'After 10 seconds').toBe(1);
  });

  it('applies the delay to startup and readiness probes too (rule 4)', () => {
    for (const type of ['startup', 'readiness'] as const) {
      const { ask, asked } = fakeProbe(S);
      const worker = new ProbeWorker(type, containerWith(type, { initialDelaySeconds: 10 }));
      worker.tick(podWith(probeable(type)), start + 9_000, ask);
      expect(asked.times, `Calls to ask by the ${type} worker after 9 of 10 seconds`).toBe(0);
    }
  });

  it("measures the delay from each container's start (rule 4)", () => {
    const { ask, asked } = fakeProbe(S);
    const container = containerWith('liveness', { initialDelaySeconds: 10 });
    const worker = new ProbeWorker('liveness', container);
    worker.tick(podWith(), start + 60_000, ask);
    expect(asked.times, 'First seen a minute after the start').toBe(1);
    const restarted = podWith({
      id: 'b',
      state: { running: { startedAt: '2025-01-01T00:01:00Z' } },
      startTime: formatTime(start),
      statusOverrides: { restartCount: 1 },
    });
    worker.tick(restarted, start + 65_000, ask);
    expect(asked.times, 'Container b has run for 5 of 10 seconds').toBe(1);
  });

  it('applies the delay even after a startup probe (rule 4)', () => {
    const { ask, asked } = fakeProbe(S);
    const container = containerWith('liveness', { initialDelaySeconds: 120 }, { startupProbe: {} });
    const worker = new ProbeWorker('liveness', container);
    worker.tick(podWith(), start + 119_000, ask);
    expect(asked.times, 'Started, after 119 of 120 seconds').toBe(0);
    worker.tick(podWith(), start + 120_000, ask);
    expect(asked.times, 'After 120 seconds').toBe(1);
  });

  it('still probes a container that has been running for a month (rule 4)', () => {
    const { ask, asked } = fakeProbe(S);
    const container = containerWith('liveness', { initialDelaySeconds: 10 });
    const worker = new ProbeWorker('liveness', container);
    worker.tick(podWith(), start + 30 * 86_400_000, ask);
    expect(asked.times, 'The number of calls to ask').toBe(1);
  });

  it('skips the delay when there is no startedAt (rule 4)', () => {
    const { ask, asked } = fakeProbe(S);
    const container = containerWith('liveness', { initialDelaySeconds: 10 });
    const worker = new ProbeWorker('liveness', container);
    worker.tick(podWith({ state: { running: {} }, startTime: formatTime(start) }), start, ask);
    expect(asked.times, 'The number of calls to ask').toBe(1);
  });
}

function startedTests(): void {
  it('holds back liveness and readiness until the container has started (rule 5)', () => {
    for (const type of ['liveness', 'readiness'] as const) {
      const { ask, asked } = fakeProbe(F);
      const worker = new ProbeWorker(type, containerWith(type, { failureThreshold: 1 }));
      const pod = podWith({ started: false });
      expect(worker.tick(pod, later, ask), `${type}: tick`).toBe(true);
      delete pod.status!.containerStatuses![0]!.started;
      worker.tick(pod, later, ask);
      expect(
        asked.times,
        `Calls to ask by the ${type} worker while started is false or missing`,
      ).toBe(0);
    }
  });

  it('probes on every tick, even while the Pod is Pending and not ready (rules 2 and 5)', () => {
    const probes = { startupProbe: {}, livenessProbe: {}, readinessProbe: {} };
    for (const type of probeTypes) {
      const { ask, asked } = fakeProbe(F);
      const worker = new ProbeWorker(type, containerWith(type, {}, probes));
      const pod = podWith({
        ...probeable(type),
        phase: 'Pending',
        statusOverrides: { ready: false },
      });
      // Timers aren't exact, so a tick may come slightly early.
      callAll(
        [later, later + 9_990].map((now) => ({
          on: worker,
          method: 'tick',
          args: [pod, now, ask],
        })),
      );
      expect(asked.times, `Calls to ask by the ${type} worker in two ticks`).toBe(2);
    }
  });

  it('runs the startup probe only until the container has started (rule 5)', () => {
    const { ask, asked } = fakeProbe(F);
    const worker = new ProbeWorker('startup', containerWith('startup'));
    worker.tick(podWith({ started: false }), later, ask);
    expect(asked.times, 'Not started').toBe(1);
    expect(worker.tick(podWith(), later, ask), 'tick of a started container').toBe(true);
    expect({ timesAsked: asked.times, result: worker.result }, 'Started').toEqual({
      timesAsked: 1,
      result: 'unknown',
    });
  });
}
