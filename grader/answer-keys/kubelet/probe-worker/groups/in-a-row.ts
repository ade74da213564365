import { describe, expect, it } from 'vitest';
import { type Answer, ProbeWorker } from '#exercise/kubelet/probe-worker';
import { containerWith, later, podWith } from '../pods.ts';
import { F, open, probe, resultsAfter, S, types } from './set-up.ts';

/** The group of this part. */
export function inARowGroup(): void {
  describe('In a row', () => {
    firstResultTests();
    countingTests();
    noAnswerTests();
  });
}

function firstResultTests(): void {
  it('a readiness worker asks a new container, and believes its first success (rules 1 and 2)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    expect(resultsAfter(worker, podWith(), [S])).toEqual([S]);
    expect(worker.containerID).toBe('a');
  });

  for (const [type, first] of [
    ['liveness', S],
    ['readiness', F],
    ['startup', 'unknown'],
  ] as const)
    it(`the first result of a ${type} worker is ${first} (rule 1)`, () => {
      const worker = new ProbeWorker(type, containerWith(type));
      worker.tick(podWith(open(type)), later, probe(new Error('no answer')).ask);
      expect({ containerID: worker.containerID, result: worker.result }).toEqual({
        containerID: 'a',
        result: first,
      });
    });

  it('the first result does not depend on what the status says (rule 1)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    expect(resultsAfter(worker, podWith({ more: { ready: true } }), [F])).toEqual([F]);
  });

  it('a new container gets the first result again (rule 1)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    expect(resultsAfter(worker, podWith(), [S])).toEqual([S]);
    worker.tick(podWith({ id: 'b' }), later, probe(new Error('no answer')).ask);
    expect({ containerID: worker.containerID, result: worker.result }).toEqual({
      containerID: 'b',
      result: F,
    });
  });
}

function countingTests(): void {
  it('each tick asks once and gives true (rule 2)', () => {
    for (const type of types) {
      const { ask, asked } = probe(S);
      const worker = new ProbeWorker(type, containerWith(type));
      expect(worker.tick(podWith(open(type)), later, ask), `tick of a ${type} worker`).toBe(true);
      expect(asked.times, `How often one tick of a ${type} worker asked`).toBe(1);
    }
  });

  it('by default, one success and three failures in a row are enough (rule 2)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    expect(resultsAfter(worker, podWith(), [S, F, F, F, F, S])).toEqual([S, S, S, F, F, S]);
  });

  it('thirty failures in a row can be needed, and a long row does not matter (rule 2)', () => {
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

  it('each worker has a row of its own (rule 2)', () => {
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

  it('failures with a success between them are not in a row (rule 2)', () => {
    const worker = new ProbeWorker('readiness', containerWith('readiness'));
    expect(resultsAfter(worker, podWith(), [S, F, F, S, F, F, S, F])).toEqual(Array(8).fill(S));
  });

  it('successThreshold successes in a row are needed, and a failure ends the row (rule 2)', () => {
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

function noAnswerTests(): void {
  it('if ask throws, nothing changes, and the row goes on after it (rule 3)', () => {
    const container = containerWith('readiness', { failureThreshold: 2 });
    const worker = new ProbeWorker('readiness', container);
    const { ask } = probe(S, F, new Error('no route to host'), F);
    const seen = [];
    for (let i = 0; i < 4; i += 1)
      seen.push({ tick: worker.tick(podWith(), later, ask), result: worker.result });
    expect(seen, 'Answers: success, failure, none, failure').toEqual([
      { tick: true, result: S },
      { tick: true, result: S },
      { tick: true, result: S },
      { tick: true, result: F },
    ]);
  });

  it('it does not matter what ask throws, or how often (rule 3)', () => {
    const container = containerWith('liveness', { failureThreshold: 1 });
    const worker = new ProbeWorker('liveness', container);
    const kinds = [new Error('timeout'), new TypeError('fetch failed')];
    const errors = Array.from({ length: 6 }, () => kinds).flat();
    expect(resultsAfter(worker, podWith(), errors).at(-1), 'After 12 errors').toBe(S);
  });
}
