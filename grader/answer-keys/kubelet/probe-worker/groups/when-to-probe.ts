import { formatTime } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { ProbeWorker } from '#exercise/kubelet/probe-worker';
import { callAll } from '#suite';
import { containerWith, later, podWith, start } from '../pods.ts';
import { compared, F, fakeProbe, probeable, probeTypes, S } from './harness.ts';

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
    expect(
      worker.tick(podWith(), start + 5_000, ask),
      'initialDelaySeconds is 10, and the container has run for 5 s. A tick that skips the probe returns true, because the worker still has work to do.',
    ).toBe(true);
    expect(
      { timesAsked: asked.times, result: worker.result },
      `initialDelaySeconds is 10, and the container has run for 5 s at the first tick. This liveness worker starts at success (rule 1). ${compared.asksAndResult}`,
    ).toEqual({
      timesAsked: 0,
      result: S,
    });
    worker.tick(podWith(), start + 15_000, ask);
    expect(
      { timesAsked: asked.times, result: worker.result },
      `initialDelaySeconds is 10, and the container has run for 15 s at the second tick. ask fails, and failureThreshold is 1. ${compared.asksAndResult}`,
    ).toEqual({
      timesAsked: 1,
      result: F,
    });
  });

  it('probes at the exact moment the initial delay ends (rule 4)', () => {
    const { ask, asked } = fakeProbe(S);
    const container = containerWith('liveness', { initialDelaySeconds: 10 });
    const worker = new ProbeWorker('liveness', container);
    worker.tick(podWith(), start + 9_999, ask);
    expect(
      asked.times,
      `initialDelaySeconds is 10, and the container has run for 9.999 s. ${compared.asks}`,
    ).toBe(0);
    worker.tick(podWith(), start + 10_000, ask);
    expect(
      asked.times,
      `initialDelaySeconds is 10, and the container has run for exactly 10 s. ${compared.asks}`,
    ).toBe(1);
  });

  it('applies the delay to startup and readiness probes too (rule 4)', () => {
    for (const type of ['startup', 'readiness'] as const) {
      const { ask, asked } = fakeProbe(S);
      const worker = new ProbeWorker(type, containerWith(type, { initialDelaySeconds: 10 }));
      worker.tick(podWith(probeable(type)), start + 9_000, ask);
      expect(
        asked.times,
        `The ${type} probe's initialDelaySeconds is 10, and the container has run for 9 s. ${compared.asks}`,
      ).toBe(0);
    }
  });

  it("measures the delay from each container's start (rule 4)", () => {
    const { ask, asked } = fakeProbe(S);
    const container = containerWith('liveness', { initialDelaySeconds: 10 });
    const worker = new ProbeWorker('liveness', container);
    worker.tick(podWith(), start + 60_000, ask);
    expect(
      asked.times,
      `initialDelaySeconds is 10, and the container has run for 60 s. This is the worker's first tick. ${compared.asks}`,
    ).toBe(1);
    const restarted = podWith({
      id: 'b',
      state: { running: { startedAt: '2025-01-01T00:01:00Z' } },
      startTime: formatTime(start),
      statusOverrides: { restartCount: 1 },
    });
    worker.tick(restarted, start + 65_000, ask);
    expect(
      asked.times,
      `Container a was probed once. Its replacement b has run for only 5 s, and initialDelaySeconds is 10. ${compared.asks}`,
    ).toBe(1);
  });

  it('applies the delay even after a startup probe (rule 4)', () => {
    const { ask, asked } = fakeProbe(S);
    const container = containerWith('liveness', { initialDelaySeconds: 120 }, { startupProbe: {} });
    const worker = new ProbeWorker('liveness', container);
    worker.tick(podWith(), start + 119_000, ask);
    expect(
      asked.times,
      `initialDelaySeconds is 120, and the container has run for 119 s. ${compared.asks}`,
    ).toBe(0);
    worker.tick(podWith(), start + 120_000, ask);
    expect(
      asked.times,
      `initialDelaySeconds is 120, and the container has run for 120 s. ${compared.asks}`,
    ).toBe(1);
  });

  it('still probes a container that has been running for a month (rule 4)', () => {
    const { ask, asked } = fakeProbe(S);
    const container = containerWith('liveness', { initialDelaySeconds: 10 });
    const worker = new ProbeWorker('liveness', container);
    worker.tick(podWith(), start + 30 * 86_400_000, ask);
    expect(
      asked.times,
      `initialDelaySeconds is 10, and the container has run for 30 days. ${compared.asks}`,
    ).toBe(1);
  });

  it('skips the delay when there is no startedAt (rule 4)', () => {
    const { ask, asked } = fakeProbe(S);
    const container = containerWith('liveness', { initialDelaySeconds: 10 });
    const worker = new ProbeWorker('liveness', container);
    worker.tick(podWith({ state: { running: {} }, startTime: formatTime(start) }), start, ask);
    expect(asked.times, `state.running has no startedAt. ${compared.asks}`).toBe(1);
  });
}

function startedTests(): void {
  it('holds back liveness and readiness until the container has started (rule 5)', () => {
    for (const type of ['liveness', 'readiness'] as const) {
      const { ask, asked } = fakeProbe(F);
      const worker = new ProbeWorker(type, containerWith(type, { failureThreshold: 1 }));
      const pod = podWith({ started: false });
      expect(
        worker.tick(pod, later, ask),
        `started is false, but the ${type} worker will have work to do later.`,
      ).toBe(true);
      delete pod.status!.containerStatuses![0]!.started;
      worker.tick(pod, later, ask);
      expect(
        asked.times,
        `started is false on the ${type} worker's first tick, and missing on its second. ${compared.asks}`,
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
      expect(
        asked.times,
        `Rules 5 and 2: started is ${probeable(type).started}, so the ${type} worker has to probe on both of its ticks, 9.99 s apart. ${compared.asks}`,
      ).toBe(2);
    }
  });

  it('runs the startup probe only until the container has started (rule 5)', () => {
    const { ask, asked } = fakeProbe(F);
    const worker = new ProbeWorker('startup', containerWith('startup'));
    worker.tick(podWith({ started: false }), later, ask);
    expect(asked.times, `This is a startup worker, and started is false. ${compared.asks}`).toBe(1);
    expect(
      worker.tick(podWith(), later, ask),
      'started is true, but the startup worker is needed again if the container restarts.',
    ).toBe(true);
    expect(
      { timesAsked: asked.times, result: worker.result },
      `started is false on the startup worker's first tick, and true on its second. One failure doesn't change the initial result. ${compared.asksAndResult}`,
    ).toEqual({
      timesAsked: 1,
      result: 'unknown',
    });
  });
}
