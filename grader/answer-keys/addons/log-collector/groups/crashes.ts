import { expect, it } from 'vitest';
import { LogCollector } from '#exercise/addons/log-collector';
import { CollectorHarness, time } from '../harness.ts';

/** Tests recovery from rejected batches and crashes (rules 12 to 14). */
export function testCrashes(): void {
  const createHarness = () => new CollectorHarness(LogCollector);

  it('duplicates lines but loses none after a crash that follows delivery', () => {
    const harness = createHarness();
    harness.print('one two');
    expect(harness.crash(), 'rule 12: the collector crashes before it can save').toEqual([
      'one',
      'two',
    ]);
    harness.print('three');
    expect(harness.collect(), 'rule 12: the new collector').toEqual(['one', 'two', 'three']);
  });

  it('resumes at the checkpoint after a restart', () => {
    const harness = createHarness();
    harness.print('one');
    harness.write(`${time} stderr P oo\n`);
    harness.collect();
    harness.restart();
    harness.write(`${time} stderr F ps\n`);
    harness.print('two');
    expect(harness.collect(), 'rules 5 and 12').toEqual(['oops', 'two']);
  });

  it('reads a log from the beginning if its checkpoint is gone', () => {
    const harness = createHarness();
    harness.write(`${time} stdout P Hel\n`);
    harness.collect();
    harness.checkpoints.saved.clear();
    harness.write(`${time} stdout F lo\n`);
    expect(harness.collect(), 'rule 8: only saved state counts').toEqual(['Hello']);
  });

  it('resends lines that the store rejected', () => {
    const harness = createHarness();
    harness.print('one');
    harness.collect();
    harness.print('two');
    harness.store.room = 0;
    for (let call = 0; call < 6; call += 1) expect(harness.collect(), 'rule 13').toEqual([]);
    harness.print('three');
    harness.store.room = 9;
    expect(harness.collect(), 'rule 13').toEqual(['two', 'three']);
  });

  it('saves no checkpoint if send throws', () => {
    const harness = createHarness();
    harness.print('one');
    harness.store.crashes = true;
    harness.collectOrCrash();
    expect(
      harness.checkpoints.saved.get('web'),
      "rule 12: send didn't return true",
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
    expect(harness.collect(), 'rules 5 and 13').toEqual(['Hello']);
  });

  it('reads nothing more once the store rejects lines', () => {
    const harness = createHarness();
    harness.disk.most = 50;
    harness.print('one two three');
    harness.print('four', 'db');
    harness.store.room = 1;
    expect(harness.collect(), 'rule 13').toEqual(['one']);
    expect(
      harness.disk.reads,
      'rule 13: the read whose lines are rejected must be the last',
    ).toHaveLength(2);
    expect(harness.checkpoints.saved.has('db'), 'rule 13').toBe(false);
    harness.store.room = 9;
    expect(harness.collect(), 'rule 13').toEqual(['two', 'three', 'four']);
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
    expect(harness.gaps, 'rule 14: the store is rejecting lines').toBe(0);
    harness.store.room = 9;
    harness.collect();
    expect(harness.gaps, 'rule 14').toBe(1);
  });

  it('handles a log named constructor', () => {
    const harness = createHarness();
    harness.print('one', 'constructor');
    harness.print('two', '__proto__');
    expect(harness.collect()).toEqual(['one', 'two']);
    expect(harness.collect()).toEqual([]);
  });
}
