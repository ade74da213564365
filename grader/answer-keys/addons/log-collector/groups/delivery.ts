import { expect, it } from 'vitest';
import { LogCollector } from '#exercise/addons/log-collector';
import { attachCalls } from '#suite';
import { CollectorHarness, expectDelivered, time } from '../harness.ts';

/**
 * Tests what the collector reads and delivers to the store (rules 10 to 12 in the exercise's
 * brief.md).
 * Log files contain records of the form `time stream tag text`. The tag `P` marks a partial line (a
 * piece), which waits until an `F` record finishes it.
 */
export function testDelivery(): void {
  const createHarness = () => new CollectorHarness(LogCollector);

  it('delivers each line once', () => {
    const harness = createHarness();
    harness.print('one two');
    expectDelivered(
      harness.collect(),
      'Rules 10 and 11: The file has two complete lines, and nothing after the second \\n (position 72)',
    ).toEqual(['one', 'two']);
    const position = harness.checkpoints.saved.get('web')?.position;
    expectDelivered(
      harness.collect(),
      `Rule 10: The file still ends at position 72. After the previous collect, your checkpoint was ${position === undefined ? 'missing' : `at ${position}`}`,
    ).toEqual([]);
    harness.print('three');
    expectDelivered(
      harness.collect(),
      'Rule 10: One line has been added, from position 72 to 110',
    ).toEqual(['three']);
    expect(
      harness.store.sent.at(-1),
      "Rule 10: The store takes the log's path and the joined lines. Compared: the arguments of the last send",
    ).toEqual({
      path: 'web',
      lines: [{ time, stream: 'stdout', text: 'three' }],
    });
  });

  it('delivers the text exactly as it appears in the file', () => {
    const harness = createHarness();
    harness.write(`\n${time} stdout F 10 %\r\n${time} stdout F a\u2028b\n${time} stdout F \n`);
    expectDelivered(
      harness.collect(),
      'Rules 11, 2 and 3: The file has four lines, and the first and last have no text. Only \\n ends a line',
    ).toEqual(['', '10 %\r', 'a\u2028b', '']);
  });

  it('delivers an empty line', () => {
    const harness = createHarness();
    harness.write(`${time} stdout F \n`);
    expectDelivered(
      harness.collect(),
      'Rule 10: The file has one line, whose text is empty',
    ).toEqual(['']);
  });

  it('delivers repeated lines', () => {
    const harness = createHarness();
    harness.print('one one');
    expectDelivered(harness.collect(), 'Rule 10: The file has two identical lines').toEqual([
      'one',
      'one',
    ]);
    harness.print('one');
    expectDelivered(
      harness.collect(),
      'Rule 10: The same line has been written a third time',
    ).toEqual(['one']);
  });

  it('delivers lines in the order in which they end', () => {
    const harness = createHarness();
    harness.write('09:01 stdout P Hel\n09:02 stderr F oops\n09:03 stdout F lo\n');
    expectDelivered(
      harness.collect(),
      'Rule 4: `Hello` starts before `oops`, but ends after it',
    ).toEqual(['oops', 'Hello']);
  });

  it('handles many logs on one node', () => {
    const harness = createHarness();
    const paths = Array.from({ length: 12 }, (_, i) => `web-${i}`);
    for (const path of paths) harness.print(`from-${path}`, path);
    expectDelivered(harness.collect(), 'Rule 10: There are 12 logs, with one line each').toEqual(
      paths.map((path) => `from-${path}`),
    );
  });

  it('sends all the lines from one read together', () => {
    const harness = createHarness();
    harness.print('one two three');
    harness.store.room = 1;
    expectDelivered(
      harness.collect(),
      'Rule 10: One read returns all three lines, and the store accepts only one send',
    ).toEqual(['one', 'two', 'three']);
  });

  it('handles a read with very many lines', () => {
    const harness = createHarness();
    harness.write('\n'.repeat(1001));
    attachCalls(() => ['collect([web])  // its file has 1001 empty lines']);
    expect(
      harness.collect().length,
      'Rule 10. Compared: the number of lines that the store accepted',
    ).toBe(1001);
  });

  it('continues past a log that has no files', () => {
    const harness = createHarness();
    harness.disk.logs.set('web', []);
    harness.print('one', 'db');
    expectDelivered(
      harness.collect(),
      'Rule 10: The log `web` has no files. The next log, `db`, has a line with the text "one"',
    ).toEqual(['one']);
  });

  it('waits for the rest of an incomplete line', () => {
    const harness = createHarness();
    harness.print('one');
    harness.write(`${time} stdout F tw`);
    expectDelivered(
      harness.collect(),
      'Rule 11: The first line ends at position 36, and the second has no \\n yet',
    ).toEqual(['one']);
    expectDelivered(
      harness.collect(),
      'Rule 11: The line that starts at position 36 still has no \\n',
    ).toEqual([]);
    const position = harness.checkpoints.saved.get('web')?.position;
    harness.write('o\n');
    expectDelivered(
      harness.collect(),
      `Rule 11: The line that starts at position 36 is now complete. While it had no \\n, your checkpoint was at ${position}`,
    ).toEqual(['two']);
  });

  it('continues with other logs after an incomplete line', () => {
    const harness = createHarness();
    harness.write(`${time} stdout F tw`);
    harness.print('one', 'db');
    expectDelivered(
      harness.collect(),
      'Rule 11: The log `web` has no complete line. The next log, `db`, has a complete line with the text "one"',
    ).toEqual(['one']);
  });

  it('reads a log to the end over several reads', () => {
    const harness = createHarness();
    harness.disk.most = 50;
    const texts = Array.from({ length: 12 }, (_, i) => `line-${i}`);
    harness.print(texts.join(' '));
    expectDelivered(
      harness.collect(),
      'Rule 10: The file has 12 lines, and a read returns at most 50 characters',
    ).toEqual(texts);
  });

  it('reads every file of every log, oldest first', () => {
    const harness = createHarness();
    harness.print('one');
    harness.rotate();
    harness.print('two');
    harness.print('three', 'db');
    expectDelivered(harness.collect(), 'Rule 10: Each of the three files has one line').toEqual([
      'one',
      'two',
      'three',
    ]);
    expect(
      harness.store.sent.map(({ path }) => path),
      'Rule 10. Compared: the path of each send',
    ).toEqual(['web', 'web', 'db']);
  });

  it('delivers the rest of a rotated file', () => {
    const harness = createHarness();
    harness.print('one');
    harness.collect();
    harness.print('two');
    harness.rotate();
    harness.print('three');
    expectDelivered(
      harness.collect(),
      'Rules 7 and 10: Since the previous collect, "two" was added to web-1, and "three" to web-2',
    ).toEqual(['two', 'three']);
  });

  it("doesn't reread a waiting piece", () => {
    const harness = createHarness();
    harness.write(`${time} stdout P Hel\n`);
    harness.collect();
    const { file, position, waiting } = harness.checkpoints.saved.get('web') ?? {};
    expect(
      { file, position, waiting },
      `${file && !waiting?.stdout ? 'Rule 5' : 'Rule 12'}: The only piece, \`Hel\`, is unfinished, so save a checkpoint after it, with the waiting that joinPieces returned. Compared: the saved checkpoint`,
    ).toMatchObject({
      file: 'web-1',
      position: harness.filesOf()[0]!.text.length,
      waiting: { stdout: { time, stream: 'stdout', text: 'Hel' } },
    });
    harness.collect();
    expect(
      harness.disk.reads,
      'Rule 7: The checkpoint is at the end of the file. Compared: the reads during the last collect',
    ).toEqual([]);
  });

  it('joins a long line that spans two files', () => {
    const harness = createHarness();
    harness.write(`${time} stdout P Hel\n`);
    expectDelivered(harness.collect(), 'Rule 12: The only piece is still waiting').toEqual([]);
    expect(
      harness.store.sent,
      'Rule 12: The only piece is still waiting. Compared: the calls to send',
    ).toEqual([]);
    harness.rotate();
    harness.write(`${time} stdout F lo\n`);
    expectDelivered(
      harness.collect(),
      "Rules 5 and 12: The piece `Hel` from web-1 belongs in the checkpoint's waiting, and web-2 ends the line",
    ).toEqual(['Hello']);
  });

  it("keeps each log's unfinished line separate", () => {
    const harness = createHarness();
    harness.write(`${time} stdout P Hel\n`);
    harness.print('one', 'db');
    expectDelivered(
      harness.collect(),
      'Rule 5: The waiting piece `Hel` belongs to `web`, not `db`',
    ).toEqual(['one']);
    harness.write(`${time} stdout F lo\n`);
    expectDelivered(
      harness.collect(),
      'Rule 5: The piece `Hel` was waiting in `web`, and `lo` ends the line',
    ).toEqual(['Hello']);
  });

  it('keeps reading after a read in which all pieces are waiting', () => {
    const harness = createHarness();
    harness.write(`${time} stdout P Hel\n`);
    harness.rotate();
    harness.print('lo');
    expectDelivered(
      harness.collect(),
      'Rules 10 and 12: The file web-1 has only the piece `Hel`, and web-2 ends the line',
    ).toEqual(['Hello']);
  });
}
