import fc from 'fast-check';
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
import { LogWorld, time } from '../world.ts';

const anyStream = oneOf<StreamName>(['stdout', 'stderr']);
const anyText = oneOf(['one', '', 'F', ' P two', 'stdout F', 'a\u2028b\r', '{"P": 1}', 'ü 🙂']);
const anyTag = oneOf(['F', 'P', 'P:a', 'F:P', 'p']);

/** Lines as programs print them (rules 1 to 3). */
export function anyLines(): void {
  it('parses random lines', () => {
    const anyLine = fc.tuple(anyStream, anyTag, anyText).map((words) => [time, ...words].join(' '));
    const property = fc.property(casesOf(anyLine, 40), (lines) => {
      const answers = callAll(lines.map((line) => ({ on: parseLine, args: [line] })));
      expect(answers, 'rules 1 to 3').toEqual(lines.map(reference.parseLine));
    });
    fc.assert(property, { numRuns: 1 });
  });
}

/** Both streams, cut into many pieces (rules 4 to 6). */
export function anyPieces(): void {
  it('joins random pieces', () => {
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
      const answers = callAll(cases.map((args) => ({ on: joinPieces, args })));
      const expected = cases.map((args) => reference.joinPieces(...args));
      expect(answers, 'rules 4 and 5').toEqual(expected);
    });
    fc.assert(property, { numRuns: 1 });
  });
}

/** Files whose ids begin alike, as numbers of inodes do (rules 7 to 9). */
export function anyFiles(): void {
  it('finds the next place in random files', () => {
    const ids = ['12', '123', '1', '2', '1234', '23'];
    const anyPlace = fc.record({
      file: oneOf(ids),
      position: oneOf([9, 10, 100, 2 ** 32]),
      waiting: fc.constant({}),
    });
    const anyFile = fc.record({ id: oneOf(ids), size: oneOf([0, 9, 10, 100, 2 ** 32 + 1]) });
    const files = fc.uniqueArray(anyFile, { selector: ({ id }) => id });
    const anyCase = fc.tuple(files, fc.option(anyPlace, { nil: undefined }));
    const property = fc.property(casesOf(anyCase, 40), (cases) => {
      const answers = callAll(cases.map((args) => ({ on: nextPlace, args })));
      for (const [i, args] of cases.entries())
        expect(answers[i], 'rules 7 to 9').toEqual(reference.nextPlace(...args));
    });
    fc.assert(property, { numRuns: 1 });
  });
}

type Event = 'collect' | 'rotate' | 'restart' | 'crash' | 'refuse' | readonly [string, string];

/** All together, while containers write, files go and the store is full now and then (rules 10 to 14). */
export function anyLife(): void {
  it('handles random sequences of events', () => {
    const anyWrite = fc.tuple(oneOf(['web', 'web2']), oneOf(['F one', 'F one', 'P tw', 'F o']));
    const anyEvent: fc.Arbitrary<Event> = fc.oneof(
      { weight: 2, arbitrary: anyWrite },
      oneOf(['collect', 'rotate', 'restart', 'crash', 'refuse'] as const),
    );
    const anyEvents = fc.array(anyEvent, { minLength: 6, maxLength: 14 });
    const property = fc.property(casesOf(anyEvents, 2), (lives) => {
      for (const events of lives) {
        const expected = live(new LogWorld(reference.LogCollector), events);
        expect(live(new LogWorld(LogCollector), events), 'rules 10 to 14').toEqual(expected);
      }
    });
    fc.assert(property, { numRuns: 1 });
  });
}

/** What arrives, and how many gaps are counted. */
function live(world: LogWorld, events: readonly Event[]): object {
  for (const event of events) {
    if (typeof event !== 'string') world.write(`${time} stdout ${event[1]}\n`, event[0]);
    else if (event === 'rotate') rotate(world);
    else if (event === 'refuse') world.store.room = 1;
    else world[event]();
  }
  world.store.room = Infinity;
  world.collect();
  return { sent: world.store.sent, gaps: world.gaps };
}

/** Two files stay, as the kubelet does it with `containerLogMaxFiles: 2`. */
function rotate(world: LogWorld): void {
  world.rotate();
  if (world.filesOf().length > 2) world.deleteOldest();
}
