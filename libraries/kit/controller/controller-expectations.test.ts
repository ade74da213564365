import { beforeEach, expect, it } from 'vitest';
import { manualClock } from '../clock.ts';
import { ControllerExpectations } from './controller-expectations.ts';

const web = 'd/web';
let clock = manualClock(0);
let expectations = new ControllerExpectations(clock);
beforeEach(() => {
  clock = manualClock(0);
  expectations = new ControllerExpectations(clock);
});

it('a key without expectations is satisfied, regardless of what was observed', () => {
  expectations.creationObserved(web);
  expectations.deletionObserved(web, 'd/p');
  expect(expectations.satisfied(web)).toBe(true);
  expectations.expectCreations(web, 1);
  expect(expectations.satisfied(web)).toBe(false);
});

it("counts creations, and doesn't carry extra ones over to the next expectation", () => {
  expectations.expectCreations(web, 2);
  expectations.creationObserved(web);
  expect(expectations.satisfied(web)).toBe(false);
  for (let i = 0; i < 3; i++) expectations.creationObserved(web);
  expect(expectations.satisfied(web)).toBe(true);
  expectations.expectCreations(web, 1);
  expect(expectations.satisfied(web)).toBe(false);
});

it("counts a deletion once even if it's observed twice", () => {
  expectations.expectDeletions(web, ['d/p', 'd/q', 'd/p']);
  for (const child of ['d/p', 'd/p', 'd/x']) expectations.deletionObserved(web, child);
  expect(expectations.satisfied(web)).toBe(false);
  expectations.deletionObserved(web, 'd/q');
  expect(expectations.satisfied(web)).toBe(true);
});

it('is satisfied when it expects zero creations or deletions', () => {
  expectations.expectCreations(web, 0);
  expect(expectations.satisfied(web)).toBe(true);
  expectations.expectDeletions(web, []);
  expect(expectations.satisfied(web)).toBe(true);
});

it('a new expectation replaces the old one, even of the other kind', () => {
  expectations.expectCreations(web, 9);
  expectations.expectDeletions(web, ['d/p']);
  expectations.creationObserved(web);
  expect(expectations.satisfied(web)).toBe(false);
  expectations.expectCreations(web, 1);
  expectations.deletionObserved(web, 'd/p');
  expect(expectations.satisfied(web)).toBe(false);
  expectations.creationObserved(web);
  expect(expectations.satisfied(web)).toBe(true);
});

it("expectations expire after five minutes, and observations don't reset the timer", () => {
  expectations.expectCreations(web, 3);
  clock.advance(200_000);
  expectations.expectDeletions(web, ['d/p', 'd/q']);
  clock.advance(200_000);
  expectations.deletionObserved(web, 'd/p');
  clock.advance(100_000);
  expect(expectations.satisfied(web)).toBe(false);
  clock.advance(1);
  expect(expectations.satisfied(web)).toBe(true);
});

it('tracks and forgets each key separately', () => {
  expectations.expectCreations('d/x', 1);
  expectations.expectCreations(web, 1);
  expectations.creationObserved('d/x');
  expect([expectations.satisfied('d/x'), expectations.satisfied(web)]).toEqual([true, false]);
  expectations.forget('d/x');
  expect(expectations.satisfied(web)).toBe(false);
  expectations.forget(web);
  expect(expectations.satisfied(web)).toBe(true);
});
