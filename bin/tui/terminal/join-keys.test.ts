import { PassThrough } from 'node:stream';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Gesture } from '../input/gesture.ts';
import { joinKeys } from './join-keys.ts';

let keyboard: PassThrough;
let heard: (string | Gesture)[];

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  keyboard = new PassThrough({ encoding: 'utf8' });
  heard = [];
  const stdin = joinKeys(keyboard as unknown as NodeJS.ReadStream, {
    press: (key) => heard.push(key),
    gesture: (gesture) => heard.push(gesture),
  });
  stdin.on('readable', () => {
    for (let key = stdin.read(); key !== null; key = stdin.read()) heard.push(String(key));
  });
});
afterEach(() => vi.useRealTimers());

/** Sends one piece, and lets the stream notice it. */
async function send(piece: string): Promise<void> {
  keyboard.write(piece);
  await new Promise((resolve) => setImmediate(resolve));
}

it.each([[['\u001b', '[A']], [['\u001b[', 'A']], [['\u001bO', 'B']], [['x\u001b[1;', '5C']]])(
  'an arrow in pieces is one key: %j',
  async (pieces) => {
    for (const piece of pieces) await send(piece);
    vi.advanceTimersByTime(1000);
    expect(heard.join('|').replace('x|', 'x')).toBe(pieces.join(''));
  },
);

it('Esc alone is Esc, a moment later', async () => {
  await send('\u001b');
  expect(heard).toEqual([]);
  vi.advanceTimersByTime(40);
  expect(heard).toEqual(['\u001b']);
});

it('other keys do not wait', async () => {
  await send('j');
  await send('\u001b[A');
  expect(heard).toEqual(['j', '\u001b[A']);
});

const click = '\u001b[<0;5;3M\u001b[<0;5;3m';
const at = { column: 4, row: 2 };
const clicked = { type: 'click', at, focusesWindow: false, isDoubleClick: false };

it('reports and pastes keep their turn between the keys, wherever the input is cut', async () => {
  const input = `j${click}\u001b[B\u001b[<65;5;3M\u001b[200~h\u001b[Ah\u001b[201~k`;
  const paste = { type: 'paste', text: 'h\u001b[Ah' };
  for (let cut = 1; cut < input.length; cut++) {
    await send(input.slice(0, cut));
    await send(input.slice(cut));
    expect(heard.splice(0)).toEqual([
      'j',
      clicked,
      '\u001b[B',
      { type: 'wheel', at, by: 1 },
      paste,
      'k',
    ]);
    vi.advanceTimersByTime(1000);
  }
});

it('the late rest of a report is no key', async () => {
  for (const cut of [1, 2, 6]) {
    await send(click.slice(0, cut));
    vi.advanceTimersByTime(1000);
    await send(click.slice(cut));
    expect(heard.splice(0)).toEqual(cut === 1 ? ['\u001b', clicked] : [clicked]);
  }
});

it('Esc right before a report is not lost', async () => {
  await send(`\u001b${click}`);
  expect(heard).toEqual(['esc', clicked]);
});

it('Alt with an arrow is no Esc', async () => {
  await send('\u001b\u001b[A');
  expect(heard).toEqual(['\u001b\u001b[A']);
});

it('a report that breaks off, and a paste without an end, give the keyboard back', async () => {
  await send('\u001b[<0;5');
  await send('j');
  await send('\u001b[200~abc');
  vi.advanceTimersByTime(5000);
  await send('k');
  expect(heard).toEqual(['j', { type: 'paste', text: 'abc' }, 'k']);
});

it('a terminal with the old form of reports clicks too', async () => {
  await send('\u001b[M %#\u001b[M#%#');
  expect(heard).toEqual([clicked]);
});

it('the click that gave the focus, a double click and a drag are told apart', async () => {
  await send(`\u001b[I${click}${click}${click}`);
  await send('\u001b[<0;20;3M\u001b[<0;30;3m');
  expect(heard).toEqual([
    { ...clicked, focusesWindow: true },
    clicked,
    { ...clicked, isDoubleClick: true },
    { type: 'drag' },
  ]);
});

it('other buttons and a click with Ctrl do nothing', async () => {
  await send('\u001b[<2;5;3M\u001b[<2;5;3m\u001b[<16;5;3M\u001b[<16;5;3m\u001b[<66;5;3M');
  expect(heard).toEqual([]);
});
