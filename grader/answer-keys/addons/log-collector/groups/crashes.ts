import { expect, it } from 'vitest';
import { LogCollector } from '#exercise/addons/log-collector';
import { CollectorHarness, expectDelivered, expectGaps, time } from '../harness.ts';

/** Tests recovery from rejected batches and crashes (rules 12 to 14). */
export function testCrashes(): void {
  const createHarness = () => new CollectorHarness(LogCollector);

  it('duplicates lines but loses none after a crash that follows delivery', () => {
    const harness = createHarness();
    harness.print('one two');
    expectDelivered(
      harness.crash(),
      'Rule 12: The collector crashes when it calls save, so the lines must have been sent by then',
    ).toEqual(['one', 'two']);
    harness.print('three');
    expectDelivered(
      harness.collect(),
      'Rule 12: The previous collector crashed before it saved, so the new one starts at position 0',
    ).toEqual(['one', 'two', 'three']);
  });

  it('resumes at the checkpoint after a restart', () => {
    const harness = createHarness();
    harness.print('one');
    harness.write(`${time} stderr P oo\n`);
    harness.collect();
    harness.restart();
    harness.write(`${time} stderr F ps\n`);
    harness.print('two');
    expectDelivered(
      harness.collect(),
      'Rules 5 and 12: The new collector has only the saved checkpoint, in which `oo` should be waiting',
    ).toEqual(['oops', 'two']);
  });

  it('reads a log from the beginning if its checkpoint is gone', () => {
    const harness = createHarness();
    harness.write(`${time} stdout P Hel\n`);
    harness.collect();
    harness.checkpoints.saved.clear();
    harness.write(`${time} stdout F lo\n`);
    expectDelivered(
      harness.collect(),
      'Rule 8: The checkpoint was removed after the previous collect, so checkpoints.get returns undefined',
    ).toEqual(['Hello']);
  });

  it('resends lines that the store rejected', () => {
    const harness = createHarness();
    harness.print('one');
    harness.collect();
    harness.print('two');
    harness.store.room = 0;
    for (let call = 0; call < 6; call += 1)
      expectDelivered(harness.collect(), 'Rule 13: The store is rejecting every send').toEqual([]);
    const position = harness.checkpoints.saved.get('web')?.position;
    harness.print('three');
    harness.store.room = 9;
    expectDelivered(
      harness.collect(),
      `Rule 13: The store was full for six calls to collect, so it never got "two", which starts at position 36. After them, your checkpoint was at ${position}`,
    ).toEqual(['two', 'three']);
  });

  it('saves no checkpoint if send throws', () => {
    const harness = createHarness();
    harness.print('one');
    harness.store.crashes = true;
    harness.collectOrCrash();
    expect(
      harness.checkpoints.saved.get('web'),
      'Rule 12: The store throws, so send never returns true. Compared: the saved checkpoint',
    ).toBeUndefined();
  });

  it('resends a long line in full after a rejection', () => {
    const harness = createHarness();
    harness.write(`${time} stdout P Hel\n`);
    harness.collect();
    harness.write(`${time} stdout F lo\n`);
    harness.store.room = 0;
    harness.collect();
    harness.store.room = 9;
    expectDelivered(
      harness.collect(),
      'Rules 13 and 5: The store was full during the previous collect, so `Hel` should still have been waiting',
    ).toEqual(['Hello']);
  });

  it('reads nothing more once the store rejects lines', () => {
    const harness = createHarness();
    harness.disk.most = 50;
    harness.print('one two three');
    harness.print('four', 'db');
    harness.store.room = 1;
    expectDelivered(harness.collect(), 'Rule 13: The store accepts only the first send').toEqual([
      'one',
    ]);
    expect(
      harness.disk.reads.length,
      `Rule 13: The store rejects the second read's line, so that read must be the last. You read ${harness.disk.reads.slice(0, 4).join(', then ')}. Compared: the number of reads`,
    ).toBe(2);
    expect(
      harness.checkpoints.saved.has('db'),
      'Rule 13: The store became full before the log `db` was reached. Compared: whether db has a checkpoint',
    ).toBe(false);
    harness.store.room = 9;
    expectDelivered(
      harness.collect(),
      'Rule 13: The store accepts lines again. Until now, it had only accepted "one"',
    ).toEqual(['two', 'three', 'four']);
  });

  it('counts a deleted file only when the next checkpoint is saved', () => {
    const harness = createHarness();
    harness.print('one');
    harness.collect();
    harness.rotate();
    harness.print('two');
    harness.deleteOldest();
    harness.store.room = 0;
    harness.collect();
    expectGaps(
      harness,
      "Rule 14: The file web-1 is gone, but the store is full, so there's no checkpoint to save yet",
    ).toBe(0);
    harness.store.room = 9;
    harness.collect();
    expectGaps(
      harness,
      'Rule 14: The file web-1 was deleted. The store was full during the next collect, so only the last one can save a checkpoint',
    ).toBe(1);
  });

  it('handles a log named constructor', () => {
    const harness = createHarness();
    harness.print('one', 'constructor');
    harness.print('two', '__proto__');
    expectDelivered(
      harness.collect(),
      'Rule 10: The logs are named constructor and __proto__',
    ).toEqual(['one', 'two']);
    expectDelivered(
      harness.collect(),
      'Rule 10: Nothing has been written since the previous collect',
    ).toEqual([]);
  });
}
