// Property tests that compare the learner's log collector with the reference solution. `casesOf`
// packs many cases into one input, so a single run is enough. Rule numbers refer to the exercise's
// brief.md.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import {
  joinPieces,
  LogCollector,
  type LogPiece,
  nextPlace,
  parseLine,
  type StreamName,
} from '#exercise/addons/log-collector';
import { oneOf } from '#lifelike';
import * as reference from '#reference/addons/log-collector';
import { callAll } from '#suite';
import { CollectorHarness, time } from '../harness.ts';

const anyStream = oneOf<StreamName>(['stdout', 'stderr']);
const anyText = oneOf(['one', '', 'F', ' P two', 'stdout F', 'a\u2028b\r', '{"P": 1}', 'ü 🙂']);
const anyTag = oneOf(['F', 'P', 'P:a', 'F:P', 'p']);

/** Tests parsing random lines with tricky text (rules 1 to 3). */
export function testRandomLines(): void {
  it('parses random lines', async () => {
    const anyLine = fc.tuple(anyStream, anyTag, anyText).map((words) => [time, ...words].join(' '));
    const property = fc.property(casesOf(anyLine, 40), (lines) => {
      const results = callAll(lines.map((line) => ({ on: parseLine, args: [line] })));
      for (const [i, line] of lines.entries())
        expect(results[i], 'Rules 1 to 3').toEqual(reference.parseLine(line));
    });
    await fc.assert(property, { numRuns: 1 });
  });
}

/** Tests joining random pieces from both streams (rules 4 to 6). */
export function testRandomPieces(): void {
  it('joins random pieces', async () => {
    const anyPiece: fc.Arbitrary<LogPiece> = fc.record({
      time: oneOf(['09:01', '09:02', '09:00']),
      stream: anyStream,
      full: fc.boolean(),
      text: anyText,
    });
    const { full: _, ...old } = reference.parseLine(`${time} stdout P old`);
    const waiting = oneOf([{}, { stdout: old }]);
    const anyCase = fc.tuple(fc.array(anyPiece, { maxLength: 16 }), waiting);
    const property = fc.property(casesOf(anyCase, 20), (cases) => {
      const results = callAll(cases.map((args) => ({ on: joinPieces, args })));
      for (const [i, args] of cases.entries())
        expect(results[i], 'Rules 4 and 5').toEqual(reference.joinPieces(...args));
    });
    await fc.assert(property, { numRuns: 1 });
  });
}

/** Tests random files whose IDs share a prefix, as inode numbers do (rules 7 to 9). */
export function testRandomFiles(): void {
  it('finds the next place in random files', async () => {
    const ids = ['12', '123', '1', '2', '1234', '23'];
    const anyCheckpoint = fc.record({
      file: oneOf(ids),
      position: oneOf([9, 10, 100, 2 ** 32]),
      waiting: fc.constant({}),
    });
    const anyFile = fc.record({ id: oneOf(ids), size: oneOf([0, 9, 10, 100, 2 ** 32 + 1]) });
    const files = fc.uniqueArray(anyFile, { selector: ({ id }) => id });
    const anyCase = fc.tuple(files, fc.option(anyCheckpoint, { nil: undefined }));
    const property = fc.property(casesOf(anyCase, 40), (cases) => {
      const results = callAll(cases.map((args) => ({ on: nextPlace, args })));
      for (const [i, args] of cases.entries())
        expect(results[i], 'Rules 7 to 9').toEqual(reference.nextPlace(...args));
    });
    await fc.assert(property, { numRuns: 1 });
  });
}

/**
 * A step in a scenario. `refuse` makes the store accept only one more batch, and a
 * `[log path, tag and text]` pair writes to a log.
 */
type Event = 'collect' | 'rotate' | 'restart' | 'crash' | 'refuse' | readonly [string, string];

/**
 * Tests the whole collector with random writes, rotations, crashes and rejections (rules 10 to 14).
 */
export function testRandomEvents(): void {
  it('handles random sequences of events', async () => {
    const anyWrite = fc.tuple(oneOf(['web', 'web2']), oneOf(['F one', 'F one', 'P tw', 'F o']));
    const anyEvent: fc.Arbitrary<Event> = fc.oneof(
      { weight: 2, arbitrary: anyWrite },
      oneOf(['collect', 'rotate', 'restart', 'crash', 'refuse'] as const),
    );
    const anyEvents = fc.array(anyEvent, { minLength: 6, maxLength: 14 });
    const property = fc.property(casesOf(anyEvents, 2), (sequences) => {
      for (const events of sequences) {
        const expected = replay(new CollectorHarness(reference.LogCollector), events);
        expect(
          replay(new CollectorHarness(LogCollector), events),
          'Rules 10 to 14. Compared: every send that the store accepted, and gaps',
        ).toEqual(expected);
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}

/** Replays the events and returns the delivered batches and the gap count. */
function replay(harness: CollectorHarness, events: readonly Event[]): object {
  for (const event of events) {
    if (typeof event !== 'string') harness.write(`${time} stdout ${event[1]}\n`, event[0]);
    else if (event === 'rotate') rotate(harness);
    else if (event === 'refuse') harness.store.room = 1;
    else harness[event]();
  }
  harness.store.room = Infinity;
  harness.collect();
  return { sent: harness.store.sent, gaps: harness.gaps };
}

/** Rotates the log and keeps two files, like a kubelet with `containerLogMaxFiles: 2`. */
function rotate(harness: CollectorHarness): void {
  harness.rotate();
  if (harness.filesOf().length > 2) harness.deleteOldest();
}
