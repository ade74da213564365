import { expect, it } from 'vitest';
import { type LogPiece, parseLine } from '#exercise/addons/log-collector';
import { attachCalls, callAll } from '#suite';
import { time } from '../harness.ts';

/** Wraps each string in a log line, and expects `parseLine` to return it as the text. */
function expectTextsKept(texts: readonly string[]): void {
  const pieces = callAll(
    texts.map((text) => ({ on: parseLine, args: [`${time} stdout F ${text}`] })),
  );
  const wrong = (pieces as LogPiece[]).findIndex(({ text }, i) => text !== texts[i]);
  if (wrong < 0) return;
  attachCalls(() => [`parseLine(${JSON.stringify(`${time} stdout F ${texts[wrong]}`)})`]);
  expect((pieces[wrong] as LogPiece).text, "Rule 2. Compared: the result's text field").toBe(
    texts[wrong],
  );
}

/** Tests parsing the CRI log format (rules 1 to 3). */
export function testLogFormat(): void {
  const unparsed = (text: string) => ({ time: '', stream: 'stdout', full: true, text });

  it('parses the time, stream, tag and text', () => {
    expect(parseLine(`${time} stdout F ready`), 'Rules 1 and 2').toEqual({
      time,
      stream: 'stdout',
      full: true,
      text: 'ready',
    });
    expect(
      parseLine(`${time} stderr F oops`).stream,
      "Rule 3: Both stdout and stderr are valid streams. Compared: the result's stream field",
    ).toBe('stderr');
  });

  it('keeps the time exactly as the runtime wrote it', () => {
    for (const timestamp of [
      '2026-12-21T09:00:00Z',
      '2026-12-21T09:00:00.123456789Z',
      '2026-12-21T10:00:00.5+01:00',
    ])
      expect(
        parseLine(`${timestamp} stdout F ready`).time,
        "The time is everything before the first space. Compared: the result's time field",
      ).toBe(timestamp);
  });

  it('treats the tag P as a partial line', () => {
    expect(parseLine(`${time} stderr P Hel`), 'Rule 1').toEqual({
      time,
      stream: 'stderr',
      full: false,
      text: 'Hel',
    });
  });

  it('ignores colon-separated words after the tag', () => {
    expect(parseLine(`${time} stdout P:a:b-2 Hel`), 'Rule 1').toEqual({
      time,
      stream: 'stdout',
      full: false,
      text: 'Hel',
    });
    expect(
      parseLine(`${time} stdout F:a lo`).full,
      "Rule 1. Compared: the result's full field",
    ).toBe(true);
  });

  it('preserves all spaces in the text', () => {
    const texts = ['two words', '  at main.js:3  ', '\ttab', ' ', ''];
    expectTextsKept(texts);
  });

  it('accepts text that looks like a stream or a tag', () => {
    const texts = ['F', ' P two', 'stdout F', 'stderr', 'ü 🙂'];
    expectTextsKept(texts);
  });

  it('accepts any characters in the text', () => {
    const texts = ['10 %\r20 %', 'a\u2028b', '\u001b[31mred', `${time} stdout P in a line`];
    expectTextsKept(texts);
    const line = `${time} stdout F Hello P. Smith`;
    expect(
      parseLine(line).full,
      "Rule 1: The tag is F, and the P is in the text. Compared: the result's full field",
    ).toBe(true);
  });

  it('keeps a malformed line unchanged', () => {
    const problems = {
      oops: 'The line has no spaces',
      '': 'The line is empty',
      'a b c d': "The stream b and the tag c aren't valid",
      [` ${time} stdout F no`]: 'The line starts with a space',
      [`${time} stdin F no`]: "The stream stdin isn't valid",
      [`${time} stdout X no`]: 'The tag X is neither F nor P',
      [`${time} stdout FX no`]: 'The tag FX is neither F nor P',
      [`${time} stdout F`]: 'The third space is missing',
    };
    for (const [line, problem] of Object.entries(problems))
      expect(parseLine(line), `Rule 3: ${problem}`).toEqual(unparsed(line));
  });

  it("reads only the tag's first letter, which must be uppercase", () => {
    expect(
      parseLine(`${time} stdout F:P lo`).full,
      "Rule 1. Compared: the result's full field",
    ).toBe(true);
    expect(
      parseLine(`${time} stdout P:F Hel`).full,
      "Rule 1. Compared: the result's full field",
    ).toBe(false);
    const line = `${time} stderr p Hel`;
    expect(
      parseLine(line),
      'Rule 3: The tag p is neither F nor P, so the line is malformed',
    ).toEqual(unparsed(line));
  });
}
