import { expect, it } from 'vitest';
import { manualClock } from './clock.ts';

it("a manual clock changes only when it's advanced", () => {
  const clock = manualClock(1000);
  expect([clock.now(), clock.now()]).toEqual([1000, 1000]);
  clock.advance(250);
  expect(clock.now()).toBe(1250);
});

it('a manual clock rejects negative and fractional steps', () => {
  const clock = manualClock();
  expect(() => clock.advance(-1)).toThrow('not by -1');
  expect(() => clock.advance(0.5)).toThrow('not by 0.5');
});
