import type { Pod, ProbeType } from 'course/kit';
import { expect } from 'vitest';
import type { Answer, ProbeWorker } from '#exercise/kubelet/probe-worker';
import { attachCalls, batchAll } from '#suite';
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
 * Ticks once per answer, in a single sandbox round trip. Returns whether each tick probed, and the
 * worker's result after it.
 */
export function runTicks(
  worker: ProbeWorker,
  pod: Pod,
  answers: readonly (Answer | Error)[],
): { probed: boolean; result: unknown }[] {
  const probes = answers.map((answer) => fakeProbe(answer));
  const steps = probes.flatMap(({ ask }) => [
    { on: worker, method: 'tick', args: [pod, later, ask] },
    { on: worker, get: 'result' },
  ]);
  const values = unwrapOutcomes(batchAll(steps));
  return probes.map(({ asked }, i) => ({ probed: asked.times > 0, result: values[2 * i + 1] }));
}

/**
 * Ticks once per answer, and checks the worker's result after each of the last `expected.length`
 * ticks. A failure shows the ticks up to the first wrong one.
 */
export function expectResults(
  worker: ProbeWorker,
  pod: Pod,
  answers: readonly (Answer | Error)[],
  expected: readonly string[],
  note: string,
): void {
  const ticks = runTicks(worker, pod, answers);
  const skipped = answers.length - expected.length;
  const wrong = ticks.findIndex(
    ({ result }, i) => i >= skipped && result !== expected[i - skipped],
  );
  if (wrong < 0) return;
  attachCalls(() =>
    answers.slice(0, wrong + 1).map((answer, i) => {
      const { probed, result } = ticks[i]!;
      const attempt = answer instanceof Error ? `threw ${answer.name}` : `returned ${answer}`;
      return `tick ${i + 1}: ask ${probed ? attempt : "wasn't called"}, and result is ${result}`;
    }),
  );
  const isOnHold = ticks[0]!.probed && !ticks[wrong]!.probed && !(answers[wrong] instanceof Error);
  const reason = isOnHold
    ? `Rules 10 and 2: ${note.replace(/^Rules? [^:]*: /, '')} The worker stopped probing, though it shouldn't be on hold. On tick ${wrong + 1}, ask would have returned ${answers[wrong]}.`
    : note;
  expect(ticks[wrong]!.result, `${reason} Compared: result after tick ${wrong + 1}`).toBe(
    expected[wrong - skipped],
  );
}

/** The endings of failure messages, which say what the expected and received values are. */
export const compared = {
  asks: 'Compared: the number of calls to ask so far',
  asksAndResult: "Compared: two fields, the worker's `result` and its calls to `ask` so far",
  state: "Compared: the worker's containerID and result",
  tick: 'Compared: the result of tick',
  tickAndResult: "Compared: what tick returned, and the worker's `result` afterward",
};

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
