import { describe, expect, it } from 'vitest';
import { type Answer, ProbeWorker } from '#exercise/kubelet/probe-worker';
import { containerWith, later, podWith } from '../pods.ts';
import { F, fakeProbe, probeable, probeTypes, resultsAfter, S } from './harness.ts';

/**
 * Tests a probe worker's initial result, and how a streak of equal probe results changes it once it
 * reaches the threshold. `S` and `F` are success and failure. `resultsAfter` ticks once per probe
 * result and returns the worker's result after each. `ask` is the callback that runs the probe.
 */
export function testThresholds(): void {
  describe('Thresholds', () => {
    initialResultTests();
    streakTests();
    probeErrorTests();
  });
}

function initialResultTests(): void {
  it('probes a new container for readiness and accepts its first success (rules 1 and 2)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    expect(resultsAfter(worker, podWith(), [S])).toEqual([S]);
    expect(worker.containerID).toBe('a');
  });

  for (const [type, first] of [
    ['liveness', S],
    ['readiness', F],
    ['startup', 'unknown'],
  ] as const)
    it(`starts a ${type} worker with the result ${first} (rule 1)`, () => {
      const worker = new ProbeWorker(type, containerWith(type));
      worker.tick(podWith(probeable(type)), later, fakeProbe(new Error('no answer')).ask);
      expect({ containerID: worker.containerID, result: worker.result }).toEqual({
        containerID: 'a',
        result: first,
      });
    });

  it('sets the initial result regardless of the container status (rule 1)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    expect(resultsAfter(worker, podWith({ statusOverrides: { ready: true } }), [F])).toEqual([F]);
  });

  it('resets to the initial result for a new container (rule 1)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    expect(resultsAfter(worker, podWith(), [S])).toEqual([S]);
    worker.tick(podWith({ id: 'b' }), later, fakeProbe(new Error('no answer')).ask);
    expect({ containerID: worker.containerID, result: worker.result }).toEqual({
      containerID: 'b',
      result: F,
    });
  });
}

function streakTests(): void {
  it('probes once per tick and returns true (rule 2)', () => {
    for (const type of probeTypes) {
      const { ask, asked } = fakeProbe(S);
      const worker = new ProbeWorker(type, containerWith(type));
      expect(worker.tick(podWith(probeable(type)), later, ask), `tick of a ${type} worker`).toBe(
        true,
      );
      expect(asked.times, `Calls to ask in one tick of a ${type} worker`).toBe(1);
    }
  });

  it('needs one success or three consecutive failures by default (rule 2)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    expect(resultsAfter(worker, podWith(), [S, F, F, F, F, S])).toEqual([S, S, S, F, F, S]);
  });

  it('supports a threshold of 30, and recovers after a long streak (rule 2)', () => {
    const container = containerWith('readiness', { failureThreshold: 30 });
    const worker = new ProbeWorker('readiness', container);
    const results = resultsAfter(worker, podWith(), [S, ...Array<Answer>(30).fill(F), S]);
    expect(results.slice(-3), 'After 29 and 30 failures, and after the next success').toEqual([
      S,
      F,
      S,
    ]);
    resultsAfter(worker, podWith(), Array<Answer>(20).fill(S));
    expect(resultsAfter(worker, podWith({ id: 'b' }), [S]), 'The next container').toEqual([S]);
  });

  it('keeps a separate streak for each worker (rule 2)', () => {
    const [a, b] = [1, 2].map(() => new ProbeWorker('readiness', containerWith('readiness')));
    resultsAfter(b!, podWith(), [S]);
    for (let i = 0; i < 3; i += 1) {
      resultsAfter(a!, podWith(), [S]);
      resultsAfter(b!, podWith(), [F]);
    }
    expect([a!.result, b!.result], 'One has only successes, the other three failures').toEqual([
      S,
      F,
    ]);
  });

  it('ends a streak of failures on a success (rule 2)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    expect(resultsAfter(worker, podWith(), [S, F, F, S, F, F, S, F])).toEqual(Array(8).fill(S));
  });

  it('needs successThreshold consecutive successes, and a failure ends the streak (rule 2)', () => {
    const container = containerWith('readiness', { successThreshold: 3, failureThreshold: 1 });
    const worker = new ProbeWorker('readiness', container);
    expect(resultsAfter(worker, podWith(), [S, S, F, S, S, S, S, F])).toEqual([
      F,
      F,
      F,
      F,
      F,
      S,
      S,
      F,
    ]);
  });
}

function probeErrorTests(): void {
  it('changes nothing and keeps the streak when ask throws (rule 3)', () => {
    const container = containerWith('readiness', { failureThreshold: 2 });
    const worker = new ProbeWorker('readiness', container);
    const { ask } = fakeProbe(S, F, new Error('no route to host'), F);
    const observed = [];
    for (let i = 0; i < 4; i += 1)
      observed.push({ tick: worker.tick(podWith(), later, ask), result: worker.result });
    expect(observed, 'Answers: success, failure, none, failure').toEqual([
      { tick: true, result: S },
      { tick: true, result: S },
      { tick: true, result: S },
      { tick: true, result: F },
    ]);
  });

  it('ignores what ask throws, and how often (rule 3)', () => {
    const container = containerWith('liveness', { failureThreshold: 1 });
    const worker = new ProbeWorker('liveness', container);
    const kinds = [new Error('timeout'), new TypeError('fetch failed')];
    const errors = Array.from({ length: 6 }, () => kinds).flat();
    expect(resultsAfter(worker, podWith(), errors).at(-1), 'After 12 errors').toBe(S);
  });
}
