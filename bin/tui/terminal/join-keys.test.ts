import { PassThrough } from 'node:stream';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { joinKeys } from './join-keys.ts';

let keyboard: PassThrough;
let heard: string[];

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  keyboard = new PassThrough({ encoding: 'utf8' });
  heard = [];
  const stdin = joinKeys(keyboard as unknown as NodeJS.ReadStream, {
    press: () => {},
    gesture: () => {},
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
