import { expect, it } from 'vitest';
import { instrumentWithFallback } from './reference-fallback.ts';

/** Runs a loop of 1 ms iterations in the fallback runtime, on a machine that is `slowdown` times slower. */
function runLoop(iterations: number, slowdown: number): void {
  const { runtime } = instrumentWithFallback({ own: '', reference: '', stub: '', source: '' });
  let time = 0;
  const now = () => {
    time += slowdown / 30;
    return time;
  };
  const exports = { turn() {} };
  new Function('exports', 'Date', runtime)(exports, { now });
  for (let i = 0; i < iterations; i++) {
    time += slowdown;
    exports.turn();
  }
}

it('lets a long loop finish on a busy machine', () => {
  expect(() => runLoop(2000, 10)).not.toThrow();
});

it.each([1, 10])('stops a loop that does too much work, with a slowdown of %i', (slowdown) => {
  expect(() => runLoop(4000, slowdown)).toThrow('a loop does not end');
});
