import { expect, it } from 'vitest';
import { LogCollector } from '#exercise/addons/log-collector';
import { attachCalls } from '#suite';
import { CollectorHarness, time } from '../harness.ts';

/**
 * Tests what the collector reads and delivers to the store (rules 10 to 14 in the exercise's
 * brief.md).
 * Log files contain records of the form `time stream tag text`. The tag `P` marks a partial line (a
 * piece), which waits until an `F` record finishes it. A gap is counted when a file is deleted
 * before the collector has moved past it, so lines may be lost.
 */
export function testDelivery(): void {
  const createHarness = () => new CollectorHarness(LogCollector);

  it('delivers each line once', () => {
    const harness = createHarness();
    harness.print('one two');
    expect(harness.collect()).toEqual(['one', 'two']);
    expect(harness.collect(), 'rule 10: nothing is new').toEqual([]);
    harness.print('three');
    expect(harness.collect(), 'rule 10').toEqual(['three']);
    expect(harness.store.sent.at(-1), 'rule 10').toEqual({
      path: 'web',
      lines: [{ time, stream: 'stdout', text: 'three' }],
    });
  });

  it('delivers the text exactly as it appears in the file', () => {
    const harness = createHarness();
    harness.write(`\n${time} stdout F 10 %\r\n${time} stdout F a\u2028b\n${time} stdout F \n`);
    expect(harness.collect(), 'rules 2, 3 and 11').toEqual(['', '10 %\r', 'a\u2028b', '']);
  });

  it('delivers an empty line', () => {
    const harness = createHarness();
    harness.write(`${time} stdout F \n`);
    expect(harness.collect(), 'rules 2 and 10').toEqual(['']);
  });

  it('delivers repeated lines', () => {
    const harness = createHarness();
    harness.print('one one');
    expect(harness.collect(), 'rule 10: both lines').toEqual(['one', 'one']);
    harness.print('one');
    expect(harness.collect(), 'rule 10: a third one').toEqual(['one']);
  });

  it('delivers lines in the order in which they end', () => {
    const harness = createHarness();
    harness.write('09:01 stdout P Hel\n09:02 stderr F oops\n09:03 stdout F lo\n');
    expect(harness.collect(), 'rule 4').toEqual(['oops', 'Hello']);
  });

  it('handles many logs on one node', () => {
    const harness = createHarness();
    const paths = Array.from({ length: 12 }, (_, i) => `web-${i}`);
    for (const path of paths) harness.print(`from-${path}`, path);
    expect(harness.collect(), 'rule 10: 12 logs').toEqual(paths.map((path) => `from-${path}`));
  });

  it('sends all the lines from one read together', () => {
    const harness = createHarness();
    harness.print('one two three');
    harness.store.room = 1;
    expect(harness.collect(), 'rule 10: one call to send').toEqual(['one', 'two', 'three']);
  });

  it('handles a read with very many lines', () => {
    const harness = createHarness();
    harness.write('\n'.repeat(1001));
    attachCalls(() => ['collect([web])  // its file has 1001 empty lines']);
    expect(harness.collect().length, 'rule 10: how many lines arrive').toBe(1001);
  });

  it('continues past a log that has no files', () => {
    const harness = createHarness();
    harness.disk.logs.set('web', []);
    harness.print('one', 'db');
    expect(harness.collect(), 'rule 10').toEqual(['one']);
  });

  it('waits for the rest of an incomplete line', () => {
    const harness = createHarness();
    harness.print('one');
    harness.write(`${time} stdout F tw`);
    expect(harness.collect(), 'rule 11').toEqual(['one']);
    expect(harness.collect(), 'rule 11: nothing is new').toEqual([]);
    harness.write('o\n');
    expect(harness.collect(), 'rule 11').toEqual(['two']);
  });

  it('continues with other logs after an incomplete line', () => {
    const harness = createHarness();
    harness.write(`${time} stdout F tw`);
    harness.print('one', 'db');
    expect(harness.collect(), 'rule 11').toEqual(['one']);
  });

  it('reads a log to the end over several reads', () => {
    const harness = createHarness();
    harness.disk.most = 50;
    const texts = Array.from({ length: 12 }, (_, i) => `line-${i}`);
    harness.print(texts.join(' '));
    expect(harness.collect(), 'rule 10').toEqual(texts);
  });

  it('reads every file of every log, oldest first', () => {
    const harness = createHarness();
    harness.print('one');
    harness.rotate();
    harness.print('two');
    harness.print('three', 'db');
    expect(harness.collect(), 'rule 10').toEqual(['one', 'two', 'three']);
    expect(
      harness.store.sent.map(({ path }) => path),
      'rule 10',
    ).toEqual(['web', 'web', 'db']);
  });

  it('delivers the rest of a rotated file', () => {
    const harness = createHarness();
    harness.print('one');
    harness.collect();
    harness.print('two');
    harness.rotate();
    harness.print('three');
    expect(harness.collect(), 'rules 7 and 10').toEqual(['two', 'three']);
  });

  it('joins a long line that spans two files', () => {
    const harness = createHarness();
    harness.write(`${time} stdout P Hel\n`);
    expect(harness.collect(), 'rule 12').toEqual([]);
    expect(harness.store.sent, 'rule 12: there is nothing to send').toEqual([]);
    harness.rotate();
    harness.write(`${time} stdout F lo\n`);
    expect(harness.collect(), 'rules 5 and 12').toEqual(['Hello']);
  });

  it("keeps each log's unfinished line separate", () => {
    const harness = createHarness();
    harness.write(`${time} stdout P Hel\n`);
    harness.print('one', 'db');
    expect(harness.collect(), 'rule 5: the piece belongs to another log').toEqual(['one']);
    harness.write(`${time} stdout F lo\n`);
    expect(harness.collect(), 'rule 5').toEqual(['Hello']);
  });

  it("doesn't reread a waiting piece", () => {
    const harness = createHarness();
    harness.write(`${time} stdout P Hel\n`);
    harness.collect();
    const { file, position, waiting } = harness.checkpoints.saved.get('web') ?? {};
    expect({ file, position, waiting }, 'rule 12').toMatchObject({
      file: 'web-1',
      position: harness.filesOf()[0]!.text.length,
      waiting: { stdout: { time, stream: 'stdout', text: 'Hel' } },
    });
    harness.collect();
    expect(harness.disk.reads, 'rule 7').toEqual([]);
  });

  it('rereads a truncated file from the beginning', () => {
    const harness = createHarness();
    harness.print('one two');
    harness.collect();
    harness.truncate();
    harness.print('three');
    expect(harness.collect(), 'rule 9').toEqual(['three']);
    expect(harness.gaps, 'rule 14: the file is still there').toBe(0);
  });

  it('counts a deleted file once', () => {
    const harness = createHarness();
    harness.print('one');
    harness.collect();
    harness.rotate();
    harness.print('two');
    harness.rotate();
    harness.print('three');
    harness.deleteOldest();
    expect({ gapsBefore: harness.gaps, delivered: harness.collect() }, 'rule 8').toEqual({
      gapsBefore: 0,
      delivered: ['two', 'three'],
    });
    expect(harness.gaps, 'rule 14').toBe(1);
    harness.print('four');
    harness.collect();
    expect(harness.gaps, 'rule 14: nothing more is missing').toBe(1);
  });

  it('counts a deleted file even if the next one is empty', () => {
    const harness = createHarness();
    harness.print('one');
    harness.collect();
    harness.rotate();
    harness.rotate();
    harness.print('two');
    harness.deleteOldest();
    expect(harness.collect(), 'rule 8').toEqual(['two']);
    expect(harness.gaps, 'rule 14').toBe(1);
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
    expect(harness.gaps, 'rule 14: two files').toBe(2);
  });

  it('counts a deleted file at the next checkpoint, even with nothing to send', () => {
    const harness = createHarness();
    harness.print('one');
    harness.collect();
    harness.rotate();
    harness.deleteOldest();
    harness.collect();
    expect(harness.gaps, 'rule 14: there is nothing to read, so nothing is saved').toBe(0);
    harness.write(`${time} stdout P Hel\n`);
    harness.collect();
    expect(harness.gaps, 'rules 12 and 14: a piece is waiting').toBe(1);
  });

  it('keeps reading after a read in which all pieces are waiting', () => {
    const harness = createHarness();
    harness.write(`${time} stdout P Hel\n`);
    harness.rotate();
    harness.print('lo');
    expect(harness.collect(), 'rules 10 and 12').toEqual(['Hello']);
  });

  it('keeps a waiting piece when its file is truncated or deleted', () => {
    for (const change of ['emptied', 'gone']) {
      const harness = createHarness();
      harness.write(`${time} stdout P Hello\n`);
      harness.collect();
      if (change === 'emptied') harness.truncate();
      else {
        harness.rotate();
        harness.deleteOldest();
      }
      harness.print('!');
      expect(harness.collect().join(''), `rule 5: the file is ${change}`).toBe('Hello!');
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
    expect(harness.gaps, 'rule 14: the old file was read before it was deleted').toBe(0);
  });
}
