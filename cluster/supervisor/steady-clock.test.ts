import { expect, it } from 'vitest';
import { SteadyClock } from './steady-clock.ts';

const hour = 3_600_000;

it("doesn't run ahead if the process pauses between two reads", () => {
  let time = 0;
  let pause = 0;
  const read = () => {
    const seen = time;
    [time, pause] = [time + pause, 0];
    return seen;
  };
  const clock = new SteadyClock({ wall: read, monotonic: read });
  pause = 2000;
  clock.now();
  expect(clock.now()).toBe(2000);
});

it("resumes from a saved time in the future, unless it's years away", () => {
  const clock = new SteadyClock({ wall: () => 10 * hour, monotonic: () => 0 });
  clock.advanceTo(13 * hour);
  expect(clock.now()).toBe(13 * hour);
  clock.advanceTo(5 * hour);
  clock.advanceTo(100_000 * hour);
  expect(clock.now()).toBe(13 * hour);
});

it("keeps advancing when the host's clock is set back, until they agree", () => {
  let wall = 10 * hour;
  let monotonic = 0;
  const clock = new SteadyClock({ wall: () => wall, monotonic: () => monotonic });
  const advance = (ms: number) => {
    wall += ms;
    monotonic += ms;
    return clock.now();
  };
  expect(advance(1000)).toBe(10 * hour + 1000);
  wall += hour;
  expect(advance(1000)).toBe(11 * hour + 2000);
  wall -= hour;
  expect(advance(1000)).toBe(11 * hour + 2900);
  expect(advance(10 * hour)).toBe(wall);
});
