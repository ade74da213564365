import { expect, it } from 'vitest';
import { LogCollector } from '#exercise/addons/log-collector';
import { attachCalls } from '#suite';
import { LogWorld, time } from '../world.ts';

/** What arrives in the store, and what is read (rules 10 to 14). */
export function delivery(): void {
  const newWorld = () => new LogWorld(LogCollector);

  it('delivers each line once', () => {
    const world = newWorld();
    world.print('one two');
    expect(world.collect()).toEqual(['one', 'two']);
    expect(world.collect(), 'rule 10: nothing is new').toEqual([]);
    world.print('three');
    expect(world.collect(), 'rule 10').toEqual(['three']);
    expect(world.store.sent.at(-1), 'rule 10').toEqual({
      path: 'web',
      lines: [{ time, stream: 'stdout', text: 'three' }],
    });
  });

  it('delivers the text exactly as it appears in the file', () => {
    const world = newWorld();
    world.write(`\n${time} stdout F 10 %\r\n${time} stdout F a\u2028b\n${time} stdout F \n`);
    expect(world.collect(), 'rules 2, 3 and 11').toEqual(['', '10 %\r', 'a\u2028b', '']);
  });

  it('delivers an empty line', () => {
    const world = newWorld();
    world.write(`${time} stdout F \n`);
    expect(world.collect(), 'rules 2 and 10').toEqual(['']);
  });

  it('delivers repeated lines', () => {
    const world = newWorld();
    world.print('one one');
    expect(world.collect(), 'rule 10: both lines').toEqual(['one', 'one']);
    world.print('one');
    expect(world.collect(), 'rule 10: a third one').toEqual(['one']);
  });

  it('delivers lines in the order in which they end', () => {
    const world = newWorld();
    world.write('09:01 stdout P Hel\n09:02 stderr F oops\n09:03 stdout F lo\n');
    expect(world.collect(), 'rule 4').toEqual(['oops', 'Hello']);
  });

  it('handles many logs on one node', () => {
    const world = newWorld();
    const paths = Array.from({ length: 12 }, (_, i) => `web-${i}`);
    for (const path of paths) world.print(`from-${path}`, path);
    expect(world.collect(), 'rule 10: 12 logs').toEqual(paths.map((path) => `from-${path}`));
  });

  it('sends all the lines from one read together', () => {
    const world = newWorld();
    world.print('one two three');
    world.store.room = 1;
    expect(world.collect(), 'rule 10: one call to send').toEqual(['one', 'two', 'three']);
  });

  it('handles a read with very many lines', () => {
    const world = newWorld();
    world.write('\n'.repeat(1001));
    attachCalls(() => ['collect([web])  // its file has 1001 empty lines']);
    expect(world.collect().length, 'rule 10: how many lines arrive').toBe(1001);
  });

  it('continues past a log that has no files', () => {
    const world = newWorld();
    world.disk.logs.set('web', []);
    world.print('one', 'db');
    expect(world.collect(), 'rule 10').toEqual(['one']);
  });

  it('waits for the rest of an incomplete line', () => {
    const world = newWorld();
    world.print('one');
    world.write(`${time} stdout F tw`);
    expect(world.collect(), 'rule 11').toEqual(['one']);
    expect(world.collect(), 'rule 11: nothing is new').toEqual([]);
    world.write('o\n');
    expect(world.collect(), 'rule 11').toEqual(['two']);
  });

  it('continues with other logs after an incomplete line', () => {
    const world = newWorld();
    world.write(`${time} stdout F tw`);
    world.print('one', 'db');
    expect(world.collect(), 'rule 11').toEqual(['one']);
  });

  it('reads a log to the end over several reads', () => {
    const world = newWorld();
    world.disk.most = 50;
    const texts = Array.from({ length: 12 }, (_, i) => `line-${i}`);
    world.print(texts.join(' '));
    expect(world.collect(), 'rule 10').toEqual(texts);
  });

  it('reads every file of every log, oldest first', () => {
    const world = newWorld();
    world.print('one');
    world.rotate();
    world.print('two');
    world.print('three', 'db');
    expect(world.collect(), 'rule 10').toEqual(['one', 'two', 'three']);
    expect(
      world.store.sent.map(({ path }) => path),
      'rule 10',
    ).toEqual(['web', 'web', 'db']);
  });

  it('delivers the rest of a rotated file', () => {
    const world = newWorld();
    world.print('one');
    world.collect();
    world.print('two');
    world.rotate();
    world.print('three');
    expect(world.collect(), 'rules 7 and 10').toEqual(['two', 'three']);
  });

  it('joins a long line that spans two files', () => {
    const world = newWorld();
    world.write(`${time} stdout P Hel\n`);
    expect(world.collect(), 'rule 12').toEqual([]);
    expect(world.store.sent, 'rule 12: there is nothing to send').toEqual([]);
    world.rotate();
    world.write(`${time} stdout F lo\n`);
    expect(world.collect(), 'rules 5 and 12').toEqual(['Hello']);
  });

  it("keeps each log's unfinished line separate", () => {
    const world = newWorld();
    world.write(`${time} stdout P Hel\n`);
    world.print('one', 'db');
    expect(world.collect(), 'rule 5: the piece belongs to another log').toEqual(['one']);
    world.write(`${time} stdout F lo\n`);
    expect(world.collect(), 'rule 5').toEqual(['Hello']);
  });

  it("doesn't reread a waiting piece", () => {
    const world = newWorld();
    world.write(`${time} stdout P Hel\n`);
    world.collect();
    const { file, position, waiting } = world.checkpoints.saved.get('web') ?? {};
    expect({ file, position, waiting }, 'rule 12').toMatchObject({
      file: 'web-1',
      position: world.filesOf()[0]!.text.length,
      waiting: { stdout: { time, stream: 'stdout', text: 'Hel' } },
    });
    world.collect();
    expect(world.disk.reads, 'rule 7').toEqual([]);
  });

  it('rereads a truncated file from the beginning', () => {
    const world = newWorld();
    world.print('one two');
    world.collect();
    world.empty();
    world.print('three');
    expect(world.collect(), 'rule 9').toEqual(['three']);
    expect(world.gaps, 'rule 14: the file is still there').toBe(0);
  });

  it('counts a deleted file once', () => {
    const world = newWorld();
    world.print('one');
    world.collect();
    world.rotate();
    world.print('two');
    world.rotate();
    world.print('three');
    world.deleteOldest();
    expect({ gapsBefore: world.gaps, delivered: world.collect() }, 'rule 8').toEqual({
      gapsBefore: 0,
      delivered: ['two', 'three'],
    });
    expect(world.gaps, 'rule 14').toBe(1);
    world.print('four');
    world.collect();
    expect(world.gaps, 'rule 14: nothing more is missing').toBe(1);
  });

  it('counts a deleted file even if the next one is empty', () => {
    const world = newWorld();
    world.print('one');
    world.collect();
    world.rotate();
    world.rotate();
    world.print('two');
    world.deleteOldest();
    expect(world.collect(), 'rule 8').toEqual(['two']);
    expect(world.gaps, 'rule 14').toBe(1);
  });

  it('counts every deleted file', () => {
    const world = newWorld();
    world.print('one');
    for (const text of ['two', 'three']) {
      world.collect();
      world.rotate();
      world.print(text);
      world.deleteOldest();
    }
    world.collect();
    expect(world.gaps, 'rule 14: two files').toBe(2);
  });

  it('counts a deleted file at the next checkpoint, even with nothing to send', () => {
    const world = newWorld();
    world.print('one');
    world.collect();
    world.rotate();
    world.deleteOldest();
    world.collect();
    expect(world.gaps, 'rule 14: there is nothing to read, so nothing is saved').toBe(0);
    world.write(`${time} stdout P Hel\n`);
    world.collect();
    expect(world.gaps, 'rules 12 and 14: a piece is waiting').toBe(1);
  });

  it('keeps reading after a read in which all pieces are waiting', () => {
    const world = newWorld();
    world.write(`${time} stdout P Hel\n`);
    world.rotate();
    world.print('lo');
    expect(world.collect(), 'rules 10 and 12').toEqual(['Hello']);
  });

  it('keeps a waiting piece when its file is truncated or deleted', () => {
    for (const change of ['emptied', 'gone']) {
      const world = newWorld();
      world.write(`${time} stdout P Hello\n`);
      world.collect();
      if (change === 'emptied') world.empty();
      else {
        world.rotate();
        world.deleteOldest();
      }
      world.print('!');
      expect(world.collect().join(''), `rule 5: the file is ${change}`).toBe('Hello!');
    }
  });

  it("doesn't count a new log as a gap", () => {
    const world = newWorld();
    world.print('one');
    world.collect();
    world.rotate();
    world.print('two');
    world.collect();
    world.deleteOldest();
    world.print('three');
    world.collect();
    expect(world.gaps, 'rule 14: the old file was read before it was deleted').toBe(0);
  });
}
