import { expect, it } from 'vitest';
import { createWorkMeter } from './work-meter.ts';

/** Returns the wall-clock time at which a device has done `workMs` of work. */
type Device = (workMs: number) => number;

const limitMs = 3000;
const benchmarkRoundMs = 1 / 30;

function withPauses(runMs: number, pauseMs: number): Device {
  return (workMs) => workMs + Math.floor(workMs / runMs) * pauseMs;
}

/** Runs an infinite loop until the meter reaches the limit, and returns the work that it got done. */
function runLoop(device: Device, stepMs = 0.1): number {
  let totalMs = 0;
  let loopMs = 0;
  // The meter reads the clock once per round of its benchmark.
  const meter = createWorkMeter(() => {
    totalMs += benchmarkRoundMs;
    return device(totalMs);
  });
  for (let chargedMs = 0; chargedMs < limitMs; loopMs += stepMs) {
    totalMs += stepMs;
    chargedMs += meter(device(totalMs) - device(totalMs - stepMs));
  }
  return loopMs;
}

it.each<[string, Device]>([
  ['an idle device', (ms) => ms],
  ['a device that is 20 times slower', (ms) => ms * 20],
  ['a core shared with 10 busy processes', withPauses(3, 30)],
  ['a core shared with 50 busy processes', withPauses(3, 150)],
  ['a tab that runs for 10 ms each second', withPauses(10, 990)],
  ['a tab that is frozen for an hour', (ms) => (ms < 1000 ? ms : ms + 3_600_000)],
  ['a clock with whole milliseconds', Math.floor],
])('allows the same work, within a factor of two, on %s', (_, device) => {
  const workMs = runLoop(device);
  expect(workMs).toBeGreaterThan(limitMs / 2);
  expect(workMs).toBeLessThan(limitMs * 2);
});

it('stops a loop whose iterations are slow', () => {
  expect(runLoop((ms) => ms, 200)).toBeLessThan(limitMs * 1.1);
});

it('gives a fast device the whole limit in wall-clock time', () => {
  expect(runLoop((ms) => ms / 4) / 4).toBeGreaterThan(limitMs * 0.99);
});
