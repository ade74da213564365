import { expect, it } from 'vitest';
import { type LogPiece, parseLine } from '#exercise/addons/log-collector';
import { callAll } from '#suite';
import { time } from '../harness.ts';

/**
 * Wraps each string in a log line, parses it with the learner's code and returns the parsed text.
 */
function roundTrip(texts: readonly string[]): string[] {
  const pieces = callAll(
    texts.map((text) => ({ on: parseLine, args: [`${time} stdout F ${text}`] })),
  );
  return (pieces as LogPiece[]).map(({ text }) => text);
}

/** Tests parsing the CRI log format (rules 1 to 3). */
export function testLogFormat(): void {
  const unparsed = (text: string) => ({ time: '', stream: 'stdout', full: true, text });

  it('parses the time, stream, tag and text', () => {
    expect(parseLine(`${time} stdout F ready`)).toEqual({
      time,
      stream: 'stdout',
      full: true,
      text: 'ready',
    });
    expect(parseLine(`${time} stderr F oops`).stream, 'rule 1').toBe('stderr');
  });

  it('keeps the time exactly as the runtime wrote it', () => {
    for (const timestamp of [
      '2026-12-21T09:00:00Z',
      '2026-12-21T09:00:00.123456789Z',
      '2026-12-21T10:00:00.5+01:00',
    ])
      expect(parseLine(`${timestamp} stdout F ready`).time, 'rules 1 to 3').toBe(timestamp);
  });

  it('treats the tag P as a partial line', () => {
    expect(parseLine(`${time} stderr P Hel`), 'rule 1').toEqual({
      time,
      stream: 'stderr',
      full: false,
      text: 'Hel',
    });
  });

  it('ignores colon-separated words after the tag', () => {
    expect(parseLine(`${time} stdout P:a:b-2 Hel`), 'rule 1').toEqual({
      time,
      stream: 'stdout',
      full: false,
      text: 'Hel',
    });
    expect(parseLine(`${time} stdout F:a lo`).full, 'rule 1').toBe(true);
  });

  it("reads only the tag's first letter, which must be uppercase", () => {
    expect(parseLine(`${time} stdout F:P lo`).full, 'rule 1').toBe(true);
    expect(parseLine(`${time} stdout P:F Hel`).full, 'rule 1').toBe(false);
    const line = `${time} stderr p Hel`;
    expect(parseLine(line), 'rule 3').toEqual(unparsed(line));
  });

  it('accepts text that looks like a stream or a tag', () => {
    const texts = ['F', ' P two', 'stdout F', 'stderr', 'ü 🙂'];
    expect(roundTrip(texts), 'rule 2').toEqual(texts);
  });

  it('preserves all spaces in the text', () => {
    const texts = ['two words', '  at main.js:3  ', '\ttab', ' ', ''];
    const parsed = roundTrip(texts);
    expect(parsed, 'rule 2').toEqual(texts);
  });

  it('accepts any characters in the text', () => {
    const texts = ['10 %\r20 %', 'a\u2028b', '\u001b[31mred', `${time} stdout P in a line`];
    const parsed = roundTrip(texts);
    expect(parsed, 'rule 2').toEqual(texts);
    const line = `${time} stdout F Hello P. Smith`;
    expect(parseLine(line).full, 'rule 1: the tag is F, and the P is in the text').toBe(true);
  });

  it('keeps a malformed line unchanged', () => {
    const lines = [
      'oops',
      '',
      'a b c d',
      ` ${time} stdout F no`,
      `${time} stdin F no`,
      `${time} stdout X no`,
      `${time} stdout FX no`,
    ];
    for (const line of lines) expect(parseLine(line), 'rule 3').toEqual(unparsed(line));
    const noText = `${time} stdout F`;
    expect(parseLine(noText), 'rule 3: the third space is missing').toEqual(unparsed(noText));
  });
}
