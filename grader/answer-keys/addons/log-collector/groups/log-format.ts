import { expect, it } from 'vitest';
import { type LogPiece, parseLine } from '#exercise/addons/log-collector';
import { callAll } from '#suite';
import { time } from '../world.ts';

/** The texts that come back from lines with these texts. */
function readTexts(texts: readonly string[]): string[] {
  const pieces = callAll(
    texts.map((text) => ({ on: parseLine, args: [`${time} stdout F ${text}`] })),
  );
  return (pieces as LogPiece[]).map(({ text }) => text);
}

/** What a line of a log file says (rules 1 to 3). */
export function logFormat(): void {
  const whole = (text: string) => ({ time: '', stream: 'stdout', full: true, text });

  it('a line has a time, a stream, a tag and a text', () => {
    expect(parseLine(`${time} stdout F ready`)).toEqual({
      time,
      stream: 'stdout',
      full: true,
      text: 'ready',
    });
    expect(parseLine(`${time} stderr F oops`).stream, 'rule 1').toBe('stderr');
  });

  it('the time stays as the runtime has written it', () => {
    for (const each of [
      '2026-12-21T09:00:00Z',
      '2026-12-21T09:00:00.123456789Z',
      '2026-12-21T10:00:00.5+01:00',
    ])
      expect(parseLine(`${each} stdout F ready`).time, 'rules 1 to 3').toBe(each);
  });

  it('the tag P means that the line goes on', () => {
    expect(parseLine(`${time} stderr P Hel`), 'rule 1').toEqual({
      time,
      stream: 'stderr',
      full: false,
      text: 'Hel',
    });
  });

  it('more words can follow the tag after colons', () => {
    expect(parseLine(`${time} stdout P:a:b-2 Hel`), 'rule 1').toEqual({
      time,
      stream: 'stdout',
      full: false,
      text: 'Hel',
    });
    expect(parseLine(`${time} stdout F:a lo`).full, 'rule 1').toBe(true);
  });

  it('only the first letter of the tag counts, and it is a capital', () => {
    expect(parseLine(`${time} stdout F:P lo`).full, 'rule 1').toBe(true);
    expect(parseLine(`${time} stdout P:F Hel`).full, 'rule 1').toBe(false);
    const line = `${time} stderr p Hel`;
    expect(parseLine(line), 'rule 3').toEqual(whole(line));
  });

  it('the text can look like the words before it', () => {
    const texts = ['F', ' P two', 'stdout F', 'stderr', 'ü 🙂'];
    expect(readTexts(texts), 'rule 2').toEqual(texts);
  });

  it('the text keeps all its spaces', () => {
    const texts = ['two words', '  at main.js:3  ', '\ttab', ' ', ''];
    const read = readTexts(texts);
    expect(read, 'rule 2').toEqual(texts);
  });

  it('the text can have any characters', () => {
    const texts = ['10 %\r20 %', 'a\u2028b', '\u001b[31mred', `${time} stdout P in a line`];
    const read = readTexts(texts);
    expect(read, 'rule 2').toEqual(texts);
    const line = `${time} stdout F Hello P. Smith`;
    expect(parseLine(line).full, 'rule 1: the tag is F, and the P is in the text').toBe(true);
  });

  it('a line of another form is kept as it is', () => {
    const lines = [
      'oops',
      '',
      'a b c d',
      ` ${time} stdout F no`,
      `${time} stdin F no`,
      `${time} stdout X no`,
      `${time} stdout FX no`,
    ];
    for (const line of lines) expect(parseLine(line), 'rule 3').toEqual(whole(line));
    const noText = `${time} stdout F`;
    expect(parseLine(noText), 'rule 3: the third space is missing').toEqual(whole(noText));
  });
}
