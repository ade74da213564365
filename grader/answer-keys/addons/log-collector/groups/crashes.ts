import { expect, it } from 'vitest';
import { LogCollector } from '#exercise/addons/log-collector';
import { LogWorld, time } from '../world.ts';

/** A store that refuses, and a collector that crashes (rules 12 to 14). */
export function crashes(): void {
  const newWorld = () => new LogWorld(LogCollector);

  it('duplicates lines but loses none after a crash that follows delivery', () => {
    const world = newWorld();
    world.print('one two');
    expect(world.crash(), 'rule 12: the collector crashes before it can save').toEqual([
      'one',
      'two',
    ]);
    world.print('three');
    expect(world.collect(), 'rule 12: the new collector').toEqual(['one', 'two', 'three']);
  });

  it('resumes at the checkpoint after a restart', () => {
    const world = newWorld();
    world.print('one');
    world.write(`${time} stderr P oo\n`);
    world.collect();
    world.restart();
    world.write(`${time} stderr F ps\n`);
    world.print('two');
    expect(world.collect(), 'rules 5 and 12').toEqual(['oops', 'two']);
  });

  it('reads a log from the beginning if its checkpoint is gone', () => {
    const world = newWorld();
    world.write(`${time} stdout P Hel\n`);
    world.collect();
    world.checkpoints.saved.clear();
    world.write(`${time} stdout F lo\n`);
    expect(world.collect(), 'rule 8: only saved state counts').toEqual(['Hello']);
  });

  it('resends lines that the store rejected', () => {
    const world = newWorld();
    world.print('one');
    world.collect();
    world.print('two');
    world.store.room = 0;
    for (let call = 0; call < 6; call += 1) expect(world.collect(), 'rule 13').toEqual([]);
    world.print('three');
    world.store.room = 9;
    expect(world.collect(), 'rule 13').toEqual(['two', 'three']);
  });

  it('saves no checkpoint if send throws', () => {
    const world = newWorld();
    world.print('one');
    world.store.crashes = true;
    world.collectOrCrash();
    expect(world.checkpoints.saved.get('web'), "rule 12: send didn't return true").toBeUndefined();
  });

  it('resends a long line in full after a rejection', () => {
    const world = newWorld();
    world.write(`${time} stdout P Hel\n`);
    world.collect();
    world.write(`${time} stdout F lo\n`);
    world.store.room = 0;
    world.collect();
    world.store.room = 9;
    expect(world.collect(), 'rules 5 and 13').toEqual(['Hello']);
  });

  it('reads nothing more once the store rejects lines', () => {
    const world = newWorld();
    world.disk.most = 50;
    world.print('one two three');
    world.print('four', 'db');
    world.store.room = 1;
    expect(world.collect(), 'rule 13').toEqual(['one']);
    expect(
      world.disk.reads,
      'rule 13: the read whose lines are rejected must be the last',
    ).toHaveLength(2);
    expect(world.checkpoints.saved.has('db'), 'rule 13').toBe(false);
    world.store.room = 9;
    expect(world.collect(), 'rule 13').toEqual(['two', 'three', 'four']);
  });

  it('counts a deleted file only when the next checkpoint is saved', () => {
    const world = newWorld();
    world.print('one');
    world.collect();
    world.rotate();
    world.print('two');
    world.deleteOldest();
    world.store.room = 0;
    world.collect();
    expect(world.gaps, 'rule 14: the store is rejecting lines').toBe(0);
    world.store.room = 9;
    world.collect();
    expect(world.gaps, 'rule 14').toBe(1);
  });

  it('handles a log named constructor', () => {
    const world = newWorld();
    world.print('one', 'constructor');
    world.print('two', '__proto__');
    expect(world.collect()).toEqual(['one', 'two']);
    expect(world.collect()).toEqual([]);
  });
}
