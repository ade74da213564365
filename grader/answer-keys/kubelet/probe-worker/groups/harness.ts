import type { Pod, ProbeType } from 'course/kit';
import type { Answer, ProbeWorker } from '#exercise/kubelet/probe-worker';
import { batchAll } from '#suite';
import { later } from '../pods.ts';

export const probeTypes = ['startup', 'liveness', 'readiness'] as const;
/** Returns Pod options under which a worker of this type is allowed to probe. */
export const probeable = (type: ProbeType) => ({ started: type !== 'startup' });

/**
 * Creates a fake probe that returns (or throws) the answers in order and then repeats the last one.
 * It also counts its calls.
 */
export function fakeProbe(...answers: (Answer | Error)[]) {
  const asked = { times: 0 };
  const ask = () => {
    const answer = answers[Math.min(asked.times++, answers.length - 1)]!;
    if (answer instanceof Error) throw answer;
    return answer;
  };
  return { ask, asked };
}

/**
 * Ticks once per answer, in a single sandbox round trip, and returns the worker's result after each
 * tick.
 */
export function resultsAfter(
  worker: ProbeWorker,
  pod: Pod,
  answers: readonly (Answer | Error)[],
): unknown[] {
  const steps = answers.flatMap((answer) => [
    { on: worker, method: 'tick', args: [pod, later, fakeProbe(answer).ask] },
    { on: worker, get: 'result' },
  ]);
  return unwrapOutcomes(batchAll(steps)).filter((_, i) => i % 2 === 1);
}

/** Returns the value of each call in a batch, or rethrows the first error. */
export function unwrapOutcomes(outcomes: ReturnType<typeof batchAll>): unknown[] {
  return outcomes.map((outcome) => {
    if ('error' in outcome) throw outcome.error;
    return outcome.value;
  });
}

/** Abbreviations that keep sequences of probe results short. */
export const S = 'success';
export const F = 'failure';
