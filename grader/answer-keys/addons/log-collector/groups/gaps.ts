import { expect, it } from 'vitest';
import { LogCollector } from '#exercise/addons/log-collector';
import { CollectorHarness, expectDelivered, expectGaps, time } from '../harness.ts';

/** Tests files that are deleted or truncated before the collector has moved past them (rule 14). */
export function testGaps(): void {
  const createHarness = () => new CollectorHarness(LogCollector);

  it('counts a deleted file once', () => {
    const harness = createHarness();
    harness.print('one');
    harness.collect();
    harness.rotate();
    harness.print('two');
    harness.rotate();
    harness.print('three');
    harness.deleteOldest();
    expectGaps(
      harness,
      'Rule 14: There was no checkpoint yet when collect ran, and web-1 still existed',
    ).toBe(0);
    expectDelivered(
      harness.collect(),
      'Rule 8: The checkpoint was in web-1, which has been deleted',
    ).toEqual(['two', 'three']);
    expectGaps(
      harness,
      "Rule 14: The checkpoint was in web-1, which has been deleted. That's one gap",
    ).toBe(1);
    harness.print('four');
    harness.collect();
    expectGaps(harness, 'Rule 14: Only web-1 was deleted, and it has already been counted').toBe(1);
  });

  it('counts a deleted file even if the next one is empty', () => {
    const harness = createHarness();
    harness.print('one');
    harness.collect();
    harness.rotate();
    harness.rotate();
    harness.print('two');
    harness.deleteOldest();
    expectDelivered(
      harness.collect(),
      'Rule 8: The checkpoint was in web-1, which has been deleted',
    ).toEqual(['two']);
    expectGaps(harness, 'Rule 14: The checkpoint was in web-1, which has been deleted').toBe(1);
  });

  it('counts every deleted file', () => {
    const harness = createHarness();
    harness.print('one');
    for (const text of ['two', 'three']) {
      harness.collect();
      harness.rotate();
      harness.print(text);
      harness.deleteOldest();
    }
    harness.collect();
    expectGaps(
      harness,
      "Rule 14: The checkpoint's file was deleted twice, first web-1 and then web-2",
    ).toBe(2);
  });

  it('rereads a truncated file from the beginning', () => {
    const harness = createHarness();
    harness.print('one two');
    harness.collect();
    harness.truncate();
    harness.print('three');
    expectDelivered(
      harness.collect(),
      'Rule 9: The file was truncated, and now has one new line',
    ).toEqual(['three']);
    expectGaps(
      harness,
      "Rule 14: The checkpoint's file was truncated, but it's still in the array",
    ).toBe(0);
  });

  it('counts a deleted file at the next checkpoint, even with nothing to send', () => {
    const harness = createHarness();
    harness.print('one');
    harness.collect();
    harness.rotate();
    harness.deleteOldest();
    harness.collect();
    expectGaps(
      harness,
      "Rule 14: The file web-1 is gone, but with nothing to read, there's no checkpoint to save yet",
    ).toBe(0);
    harness.write(`${time} stdout P Hel\n`);
    harness.collect();
    expectGaps(
      harness,
      'Rules 14 and 12: The file web-1 is gone, and the waiting piece needs a new checkpoint',
    ).toBe(1);
  });

  it('keeps a waiting piece when its file is truncated or deleted', () => {
    for (const change of ['truncated', 'deleted']) {
      const harness = createHarness();
      harness.write(`${time} stdout P Hello\n`);
      harness.collect();
      if (change === 'truncated') harness.truncate();
      else {
        harness.rotate();
        harness.deleteOldest();
      }
      harness.print('!');
      expect(
        harness.collect().join(''),
        `Rule 5: The piece Hello was waiting when its file was ${change}. Compared: all the text delivered by the last collect`,
      ).toBe('Hello!');
    }
  });

  it("doesn't count a new log as a gap", () => {
    const harness = createHarness();
    harness.print('one');
    harness.collect();
    harness.rotate();
    harness.print('two');
    harness.collect();
    harness.deleteOldest();
    harness.print('three');
    harness.collect();
    expectGaps(
      harness,
      'Rule 14: The checkpoint had moved on to web-2 before web-1 was deleted',
    ).toBe(0);
  });
}
