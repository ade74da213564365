import { formatTime } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { ProbeWorker } from '#exercise/kubelet/probe-worker';
import { callAll } from '#suite';
import {
  containerWith,
  later,
  podWith,
  start,
  terminated,
  waiting,
  withOtherContainers,
} from '../pods.ts';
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
 * Tests a probe worker whose container has stopped or whose Pod is being deleted.
 * `tick(pod, now, ask)` may call `ask` to run the probe, and returns whether the worker should keep
 * going. `fakeProbe` supplies `ask` and counts its calls. `S` and `F` are success and failure, and
 * `later` is an hour after the container's `start`.
 */
export function testContainerLifecycle(): void {
  describe('Container lifecycle', () => {
    stoppedTests();
    deletedTests();
  });
}

function stoppedTests(): void {
  it('sets failure for a crashed container without probing it (rule 7)', () => {
    const { ask, asked } = fakeProbe(S);
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    worker.tick(podWith({ state: terminated }), later, ask);
    expect(
      { timesAsked: asked.times, result: worker.result },
      `The container has terminated before this readiness worker's first tick. ${compared.asksAndResult}`,
    ).toEqual({
      timesAsked: 0,
      result: F,
    });
  });

  it('sets failure for every probe type and every state other than running (rules 7 and 8)', () => {
    for (const type of probeTypes)
      for (const state of [waiting, terminated, {}])
        for (const started of [true, false]) {
          const { ask, asked } = fakeProbe(S);
          const what = `The ${type} worker's container has the state ${JSON.stringify(state)}, and started is ${started}.`;
          const [, keepGoing, result] = callAll([
            { new: ProbeWorker, args: [type, containerWith(type)] },
            { on: 0, method: 'tick', args: [podWith({ started, state }), later, ask] },
            { on: 0, get: 'result' },
          ]);
          expect(
            { timesAsked: asked.times, result },
            `Rule 7: ${what} ${compared.asksAndResult}`,
          ).toEqual({ timesAsked: 0, result: F });
          expect(
            keepGoing,
            `Rule 8: ${what} The Pod has no restartPolicy, which means Always. Setting failure is right, but the worker still has work to do. ${compared.tick}`,
          ).toBe(true);
        }
  });

  it('stops when the Pod has succeeded or failed (rule 6)', () => {
    for (const phase of ['Succeeded', 'Failed']) {
      const { ask, asked } = fakeProbe(S);
      const worker = new ProbeWorker('readiness', containerWith('readiness'));
      expect(worker.tick(podWith({ phase }), later, ask), `The Pod's phase is ${phase}.`).toBe(
        false,
      );
      expect(
        { timesAsked: asked.times, containerID: worker.containerID, result: worker.result },
        `The Pod's phase is ${phase} on the first tick. Compared: the number of calls to ask, containerID and result`,
      ).toEqual({ timesAsked: 0, containerID: '', result: undefined });
      const keepGoing = worker.tick({ status: { phase } }, later, ask);
      expect(
        keepGoing,
        `The Pod's phase is ${phase}, and the container has no status. ${compared.tick}`,
      ).toBe(false);
    }
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    for (const phase of ['Pending', 'Running', 'Unknown'])
      expect(
        worker.tick(podWith({ phase }), later, fakeProbe(S).ask),
        `The Pod's phase is ${phase}, so the work isn't done.`,
      ).toBe(true);
    expect(
      worker.tick({}, later, fakeProbe(S).ask),
      "The Pod has no status yet, so the work isn't done.",
    ).toBe(true);
  });

  it("stops when the container has terminated and won't restart (rule 8)", () => {
    const keepGoing = (restartPolicy: string, state = terminated, overrides = {}) => {
      const worker = new ProbeWorker('liveness', containerWith('liveness', {}, overrides));
      return worker.tick(podWith({ restartPolicy, state }), later, fakeProbe(S).ask);
    };
    expect(
      keepGoing('Never'),
      `The Pod's restartPolicy is Never, and the container has terminated. ${compared.tick}`,
    ).toBe(false);
    expect(
      keepGoing('Never', waiting),
      `The Pod's restartPolicy is Never, but the container is waiting, not terminated. ${compared.tick}`,
    ).toBe(true);
    expect(
      keepGoing('OnFailure'),
      `The Pod's restartPolicy is OnFailure, and the container has terminated. ${compared.tick}`,
    ).toBe(true);
    const done = { terminated: { exitCode: 0 } };
    expect(
      keepGoing('OnFailure', done),
      `The Pod's restartPolicy is OnFailure, not Never. The exit code makes no difference. ${compared.tick}`,
    ).toBe(true);
    expect(
      keepGoing('Always'),
      `The Pod's restartPolicy is Always, and the container has terminated. ${compared.tick}`,
    ).toBe(true);
    const sidecar = { restartPolicy: 'Always' };
    expect(
      keepGoing('Never', terminated, sidecar),
      `The Pod's restartPolicy is Never, but the terminated container is a sidecar. ${compared.tick}`,
    ).toBe(true);
  });

  it('also stops when the container terminates before it has started (rule 8)', () => {
    for (const type of probeTypes) {
      const worker = new ProbeWorker(type, containerWith(type));
      const pod = podWith({ started: false, state: terminated, restartPolicy: 'Never' });
      expect(
        worker.tick(pod, later, fakeProbe(S).ask),
        `The Pod's restartPolicy is Never, and the ${type} worker's container has terminated with started: false.`,
      ).toBe(false);
    }
  });

  it('probes a sidecar like any other container (rules 1 and 2)', () => {
    const sidecar = containerWith('readiness', {}, { restartPolicy: 'Always' });
    const worker = new ProbeWorker('readiness', sidecar);
    expectResults(
      worker,
      withOtherContainers(podWith(), true),
      [S],
      [S],
      'The container is a running sidecar, so its status is in initContainerStatuses. successThreshold is 1.',
    );
  });

  it('records a new container that has already crashed, and sets failure (rules 1 and 7)', () => {
    const worker = new ProbeWorker('liveness', containerWith('liveness'));
    worker.tick(podWith({ id: 'b', state: waiting }), later, fakeProbe(S).ask);
    expect(
      { containerID: worker.containerID, result: worker.result },
      `On this liveness worker's first tick, container b is waiting. Rule 1 applies first, and then rule 7. ${compared.state}`,
    ).toEqual({
      containerID: 'b',
      result: F,
    });
  });
}

function deletedTests(): void {
  it('never reports a container as dead while its Pod is being deleted (rule 9)', () => {
    for (const type of ['liveness', 'startup'] as const) {
      const { ask, asked } = fakeProbe(F);
      const worker = new ProbeWorker(type, containerWith(type, { failureThreshold: 2 }));
      const podOptions = probeable(type);
      worker.tick(podWith(podOptions), later, ask);
      expect(
        worker.tick(podWith({ ...podOptions, deleted: true }), later, ask),
        `The Pod has a deletionTimestamp on the ${type} worker's second tick.`,
      ).toBe(false);
      expect(
        { timesAsked: asked.times, result: worker.result },
        `The Pod has a deletionTimestamp on the ${type} worker's second tick, and the container is running. Only the first tick may call ask. ${compared.asksAndResult}`,
      ).toEqual({
        timesAsked: 1,
        result: S,
      });
    }
  });

  it('honors a deletion even after the grace period has expired (rule 9)', () => {
    const worker = new ProbeWorker('liveness', containerWith('liveness'));
    const pod = { ...podWith(), metadata: { deletionTimestamp: formatTime(start) } };
    expect(
      { tick: worker.tick(pod, later, fakeProbe(F).ask), result: worker.result },
      `This is a liveness worker, and the Pod's deletionTimestamp is an hour ago. ${compared.tickAndResult}`,
    ).toEqual({
      tick: false,
      result: S,
    });
  });

  it('lets a Pod become unready while it is being deleted (rule 9)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    runTicks(worker, podWith(), Array(10).fill(S));
    const pod = podWith({ deleted: true });
    expectResults(
      worker,
      pod,
      [F, F, F],
      [S, S, F],
      'The Pod gets a deletionTimestamp after 10 successes. This is a readiness worker with failureThreshold 3.',
    );
    expect(
      worker.tick(pod, later, fakeProbe(F).ask),
      'The Pod has a deletionTimestamp, but this is a readiness worker.',
    ).toBe(true);
  });

  it('honors a deletion during the initial delay and before the container has started (rule 9)', () => {
    for (const type of ['liveness', 'startup'] as const) {
      const worker = new ProbeWorker(type, containerWith(type, { initialDelaySeconds: 10 }));
      const delayed = podWith({ ...probeable(type), deleted: true });
      expect(
        { tick: worker.tick(delayed, start, fakeProbe(F).ask), result: worker.result },
        `The Pod has a deletionTimestamp during the ${type} worker's initial delay. ${compared.tickAndResult}`,
      ).toEqual({ tick: false, result: S });
      const other = new ProbeWorker(type, containerWith(type));
      const notProbeable = podWith({ started: type === 'startup', deleted: true });
      expect(
        { tick: other.tick(notProbeable, later, fakeProbe(F).ask), result: other.result },
        `The Pod has a deletionTimestamp, and started is ${type === 'startup'}. This is a ${type} worker. ${compared.tickAndResult}`,
      ).toEqual({ tick: false, result: S });
    }
  });

  it('still sets failure for a stopped container while the Pod is being deleted (rules 7 and 9)', () => {
    const worker = new ProbeWorker('liveness', containerWith('liveness'));
    const pod = podWith({ deleted: true, state: terminated });
    expect(
      { tick: worker.tick(pod, later, fakeProbe(S).ask), result: worker.result },
      `Rules 9 and 7: The Pod has a deletionTimestamp, but this liveness worker's container has terminated, so rules 7 and 8 apply. The restartPolicy is Always. ${compared.tickAndResult}`,
    ).toEqual({
      tick: true,
      result: F,
    });
  });
}
