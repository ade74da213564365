import { describe, expect, it } from 'vitest';
import { type Answer, ProbeWorker } from '#exercise/kubelet/probe-worker';
import { containerWith, later, podWith } from '../pods.ts';
import {
  compared,
  expectResults,
  F,
  fakeProbe,
  probeable,
  probeTypes,
  runTicks,
  S,
} from './harness.ts';

/**
 * Tests a probe worker's initial result, and how a streak of equal probe results changes it once it
 * reaches the threshold. `S` and `F` are success and failure. `expectResults` ticks once per probe
 * result and checks the worker's result after each. `ask` is the callback that runs the probe.
 */
export function testThresholds(): void {
  describe('Thresholds', () => {
    attemptTests();
    initialResultTests();
    streakTests();
  });
}

/** These come first, because the tests of the initial result rely on a probe error being ignored. */
function attemptTests(): void {
  it('probes a new container for readiness and accepts its first success (rules 1 and 2)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    expectResults(
      worker,
      podWith(),
      [S],
      [S],
      'Rule 2: This readiness worker has the default successThreshold of 1.',
    );
    expect(worker.containerID, 'Rule 1: The status has the containerID a.').toBe('a');
  });

  it('probes once per tick and returns true (rule 2)', () => {
    for (const type of probeTypes) {
      const { ask, asked } = fakeProbe(S);
      const worker = new ProbeWorker(type, containerWith(type));
      expect(
        worker.tick(podWith(probeable(type)), later, ask),
        `The ${type} worker still has work to do.`,
      ).toBe(true);
      expect(asked.times, `The ${type} worker has ticked once. ${compared.asks}`).toBe(1);
    }
  });

  it('needs one success or three consecutive failures by default (rule 2)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    expectResults(
      worker,
      podWith(),
      [S, F, F, F, F, S],
      [S, S, S, F, F, S],
      'This readiness worker has the default successThreshold of 1 and failureThreshold of 3.',
    );
  });

  it('changes nothing and keeps the streak when ask throws (rule 3)', () => {
    const container = containerWith('readiness', { failureThreshold: 2 });
    const worker = new ProbeWorker('readiness', container);
    const { ask } = fakeProbe(S, F, new Error('no route to host'), F);
    for (const [result, attempts] of [
      [S, 'success'],
      [S, 'success, failure'],
      [S, 'success, failure, a probe error'],
      [F, 'success, failure, a probe error, failure'],
    ] as const)
      expect(
        { tick: worker.tick(podWith(), later, ask), result: worker.result },
        `Rule ${attempts.includes('error') ? 3 : 2}: This readiness worker has failureThreshold 2. Its attempts so far, one per tick, are: ${attempts}. ${compared.tickAndResult}`,
      ).toEqual({ tick: true, result });
  });
}

function initialResultTests(): void {
  for (const [type, first] of [
    ['liveness', S],
    ['readiness', F],
    ['startup', 'unknown'],
  ] as const)
    it(`starts a ${type} worker with the result ${first} (rule 1)`, () => {
      const worker = new ProbeWorker(type, containerWith(type));
      worker.tick(podWith(probeable(type)), later, fakeProbe(new Error('no answer')).ask);
      expect(
        { containerID: worker.containerID, result: worker.result },
        `The container is new and ask throws, so the initial result stands. ${compared.state}`,
      ).toEqual({
        containerID: 'a',
        result: first,
      });
    });

  it('sets the initial result regardless of the container status (rule 1)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    expectResults(
      worker,
      podWith({ statusOverrides: { ready: true } }),
      [F],
      [F],
      'Rule 1: The status says ready: true, but this readiness worker is seeing the container for the first time.',
    );
  });

  it('resets to the initial result for a new container (rule 1)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    expectResults(
      worker,
      podWith(),
      [S],
      [S],
      'Rule 2: This readiness worker has the default successThreshold of 1 and failureThreshold of 3.',
    );
    worker.tick(podWith({ id: 'b' }), later, fakeProbe(new Error('no answer')).ask);
    expect(
      { containerID: worker.containerID, result: worker.result },
      `This readiness worker reached success for container a. On the next tick, b has replaced a and ask throws, so the initial result stands. ${compared.state}`,
    ).toEqual({
      containerID: 'b',
      result: F,
    });
  });
}

function streakTests(): void {
  it('supports a threshold of 30, and recovers after a long streak (rule 2)', () => {
    const container = containerWith('readiness', { failureThreshold: 30 });
    const worker = new ProbeWorker('readiness', container);
    expectResults(
      worker,
      podWith(),
      [S, ...Array<Answer>(30).fill(F), S],
      [S, F, S],
      'failureThreshold is 30, and successThreshold is 1. Ticks 2 to 31 fail, and the others succeed.',
    );
    runTicks(worker, podWith(), Array<Answer>(20).fill(S));
    expectResults(
      worker,
      podWith({ id: 'b' }),
      [S],
      [S],
      'After 21 successes in a row, a new container appears. successThreshold is 1.',
    );
  });

  it('keeps a separate streak for each worker (rule 2)', () => {
    const [a, b] = [1, 2].map(() => new ProbeWorker('readiness', containerWith('readiness')));
    runTicks(b!, podWith(), [S]);
    for (let i = 0; i < 3; i += 1) {
      runTicks(a!, podWith(), [S]);
      runTicks(b!, podWith(), [F]);
    }
    expect(
      { first: a!.result, second: b!.result },
      'Two workers take turns. The first has had only successes, and the second has just had 3 failures in a row. Compared: the result of each worker',
    ).toEqual({ first: S, second: F });
  });

  it('ends a streak of failures on a success (rule 2)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    expectResults(
      worker,
      podWith(),
      [S, F, F, S, F, F, S, F],
      Array(8).fill(S),
      'failureThreshold is 3, and ask never fails more than twice in a row.',
    );
  });

  it('needs successThreshold consecutive successes, and a failure ends the streak (rule 2)', () => {
    const container = containerWith('readiness', { successThreshold: 3, failureThreshold: 1 });
    const worker = new ProbeWorker('readiness', container);
    expectResults(
      worker,
      podWith(),
      [S, S, F, S, S, S, S, F],
      [F, F, F, F, F, S, S, F],
      'This readiness worker has successThreshold 3 and failureThreshold 1.',
    );
  });

  it('ignores what ask throws, and how often (rule 3)', () => {
    const container = containerWith('liveness', { failureThreshold: 1 });
    const worker = new ProbeWorker('liveness', container);
    const kinds = [new Error('timeout'), new TypeError('fetch failed')];
    const errors = Array.from({ length: 6 }, () => kinds).flat();
    expectResults(
      worker,
      podWith(),
      errors,
      [S],
      'ask throws on all 12 ticks, so this liveness worker keeps its initial result, success.',
    );
  });
}
