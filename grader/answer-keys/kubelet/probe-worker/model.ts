// A model of a correct probe worker, which the learner's worker is compared with on random input. A
// tick is one call to the worker's `tick` method. Rule numbers refer to the exercise's
// instructions.
import { type ContainerStatus, type Pod, type ProbeResult, parseTime } from 'course/kit';
import type { ProbeKind } from './pods.ts';

/**
 * What a test observes after a tick: whether the worker wants to keep running (`goesOn`, the tick's
 * return value), whether it ran the probe (`asked`), and the worker's result.
 */
export interface Observation {
  readonly goesOn: boolean;
  readonly asked: boolean;
  readonly result: ProbeResult | undefined;
}

/** The expected observation, with the rule that determines it, for the failure message. */
export interface ExpectedObservation extends Observation {
  readonly rule: string;
}

/** The inputs for one tick. `answer` is what the probe returns, or null if it throws. */
export interface TickInput {
  readonly pod: Pod;
  /** The status of the probed container. */
  readonly status: ContainerStatus;
  readonly now: number;
  readonly answer: 'success' | 'failure' | null;
}

/**
 * A worker's configuration. `success` and `failure` are the thresholds, with defaults applied, and
 * `delay` is the initial delay in seconds.
 */
export interface WorkerConfig {
  readonly type: ProbeKind;
  readonly success: number;
  readonly failure: number;
  readonly delay: number;
  readonly isSidecar: boolean;
}

/**
 * Computes the expected observation for each tick. It keeps the full list of probe results, so
 * there are no counters to get wrong. The rules leave open whether a new container resets the
 * streak of equal results, so `resetsStreak` selects that.
 */
export function expectedObservations(
  config: WorkerConfig,
  ticks: readonly TickInput[],
  resetsStreak: boolean,
): ExpectedObservation[] {
  const observations: ExpectedObservation[] = [];
  let [id, result, onHold] = ['', undefined as ProbeResult | undefined, false];
  let probeResults: string[] = [];
  for (const { pod, status, now, answer } of ticks) {
    if (pod.status!.phase === 'Failed' || pod.status!.phase === 'Succeeded') {
      observations.push({ goesOn: false, asked: false, result, rule: 'Rule 6' });
      break;
    }
    if (status.containerID !== id) {
      id = status.containerID!;
      result = { liveness: 'success', readiness: 'failure', startup: 'unknown' }[
        config.type
      ] as ProbeResult;
      onHold = false;
      if (resetsStreak) probeResults = [];
    }
    let [goesOn, asked, rule] = [true, false, answer ? 'Rules 2 and 11' : 'Rule 3'];
    const { running, terminated } = status.state!;
    if (onHold) rule = 'Rules 11 and 10';
    else if (!running) {
      rule = 'Rules 7 and 8';
      result = 'failure';
      goesOn = !terminated || pod.spec?.restartPolicy !== 'Never' || config.isSidecar;
    } else if (pod.metadata?.deletionTimestamp && config.type !== 'readiness') {
      // A Pod that's being deleted must not be restarted by a probe.
      rule = 'Rule 9';
      result = 'success';
      goesOn = false;
    } else if (now < parseTime(running.startedAt!) + config.delay * 1000) rule = 'Rule 4';
    // A startup probe is skipped once the container has started, and the others until it has.
    else if (status.started === (config.type === 'startup')) rule = 'Rule 5';
    else {
      asked = true;
      if (answer) probeResults.push(answer);
      const last = (count: number) => probeResults.slice(-count).join();
      const isStreak = (value: string, count: number) =>
        last(count) === Array(count).fill(value).join();
      if (answer === 'success' && isStreak('success', config.success)) {
        result = 'success';
        onHold = config.type === 'startup';
      }
      if (answer === 'failure' && isStreak('failure', config.failure)) {
        result = 'failure';
        onHold = config.type !== 'readiness';
      }
      if (onHold) probeResults = [];
    }
    observations.push({ goesOn, asked, result, rule });
    if (!goesOn) break;
  }
  return observations;
}
