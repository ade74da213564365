import { PassThrough } from 'node:stream';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Gesture } from '../input/gesture.ts';
import { bufferEscapeSequences } from './buffer-escape-sequences.ts';

let keyboard: PassThrough;
let replies: string[];
let expectsReply: boolean;
let received: (string | Gesture)[];

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  keyboard = new PassThrough({ encoding: 'utf8' });
  received = [];
  replies = [];
  expectsReply = false;
  const stdin = bufferEscapeSequences(
    keyboard as unknown as NodeJS.ReadStream,
    {
      press: (key) => received.push(key),
      gesture: (gesture) => received.push(gesture),
    },
    { expectsReply: () => expectsReply, handleReply: (reply) => replies.push(reply) },
  );
  stdin.on('readable', () => {
    for (let key = stdin.read(); key !== null; key = stdin.read()) received.push(String(key));
  });
});
afterEach(() => vi.useRealTimers());

/** Writes a chunk and waits for the stream to emit it. */
async function send(chunk: string): Promise<void> {
  keyboard.write(chunk);
  await new Promise((resolve) => setImmediate(resolve));
}

it.each([[['\u001b', '[A']], [['\u001b[', 'A']], [['\u001bO', 'B']], [['x\u001b[1;', '5C']]])(
  'joins an arrow key that arrives in pieces: %j',
  async (chunks) => {
    for (const chunk of chunks) await send(chunk);
    vi.advanceTimersByTime(1000);
    expect(received.join('|').replace('x|', 'x')).toBe(chunks.join(''));
  },
);

it('delivers a lone Esc after a short delay', async () => {
  await send('\u001b');
  expect(received).toEqual([]);
  vi.advanceTimersByTime(40);
  expect(received).toEqual(['\u001b']);
});

it('delivers other keys immediately', async () => {
  await send('j');
  await send('\u001b[A');
  expect(received).toEqual(['j', '\u001b[A']);
});

const click = '\u001b[<0;5;3M\u001b[<0;5;3m';
const at = { column: 4, row: 2 };
const clicked = { type: 'click', at, focusesWindow: false, isDoubleClick: false };

it('keeps reports and pastes in order with the keys, wherever the input is split', async () => {
  const input = `j${click}\u001b[B\u001b[<65;5;3M\u001b[200~h\u001b[Ah\u001b[201~k`;
  const paste = { type: 'paste', text: 'h\u001b[Ah' };
  for (let cut = 1; cut < input.length; cut++) {
    await send(input.slice(0, cut));
    await send(input.slice(cut));
    expect(received.splice(0)).toEqual([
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

it("doesn't treat the late remainder of a report as keys", async () => {
  for (const cut of [1, 2, 6]) {
    await send(click.slice(0, cut));
    vi.advanceTimersByTime(1000);
    await send(click.slice(cut));
    expect(received.splice(0)).toEqual(cut === 1 ? ['\u001b', clicked] : [clicked]);
  }
});

it('delivers an Esc that directly precedes a report', async () => {
  await send(`\u001b${click}`);
  expect(received).toEqual(['esc', clicked]);
});

it("doesn't treat Alt with an arrow key as Esc", async () => {
  await send('\u001b\u001b[A');
  expect(received).toEqual(['\u001b\u001b[A']);
});

it('recovers from a truncated report and an unterminated paste', async () => {
  await send('\u001b[<0;5');
  await send('j');
  await send('\u001b[200~abc');
  vi.advanceTimersByTime(5000);
  await send('k');
  expect(received).toEqual(['j', { type: 'paste', text: 'abc' }, 'k']);
});

it('supports legacy mouse reports', async () => {
  await send('\u001b[M %#\u001b[M#%#');
  expect(received).toEqual([clicked]);
});

it('distinguishes a focusing click, a double click and a drag', async () => {
  await send(`\u001b[I${click}${click}${click}`);
  await send('\u001b[<0;20;3M\u001b[<0;30;3m');
  expect(received).toEqual([
    { ...clicked, focusesWindow: true },
    clicked,
    { ...clicked, isDoubleClick: true },
    { type: 'drag' },
  ]);
});

it('ignores other buttons and Ctrl+click', async () => {
  await send('\u001b[<2;5;3M\u001b[<2;5;3m\u001b[<16;5;3M\u001b[<16;5;3m\u001b[<66;5;3M');
  expect(received).toEqual([]);
});

it.each([
  '\u001b]11;rgb:1e1e/1e1e/1e1e\u0007',
  '\u001b]10;rgb:ffff/ffff/ffff\u001b\\',
  '\u001bP>|tmux 3.4\u001b\\',
  '\u001b[?1;2c',
  '\u001b[>84;0;0c',
  '\u001b[?12;2$y',
  '\u001b[24;80R',
])("drops the terminal's reply %j, wherever it's split", async (reply) => {
  const input = `j${reply}k`;
  for (let cut = 1; cut < input.length; cut++) {
    await send(input.slice(0, cut));
    await send(input.slice(cut));
    expect(received.splice(0)).toEqual(['j', 'k']);
  }
  await send(`\u001b${reply}`);
  expect(received).toEqual(['esc']);
});

const expectedReplies = [
  '\u001b]11;rgb:ff/ff/ff\u0007',
  '\u001b]11;rgb:ff/ff/ff\u001b\\',
  '\u001b[?62;4c',
];

it.each(expectedReplies)('joins %j when it trickles in byte by byte', async (reply) => {
  expectsReply = true;
  for (const byte of `j${reply}k`) {
    await send(byte);
    vi.advanceTimersByTime(300);
  }
  expect({ received, replies }).toEqual({ received: ['j', 'k'], replies: [reply] });
});

it.each(expectedReplies)('joins %j when the connection stalls in the middle', async (reply) => {
  for (let cut = 3; cut < reply.length; cut++) {
    await send(reply.slice(0, cut));
    vi.advanceTimersByTime(10_000);
    await send(`${reply.slice(cut)}k`);
    expect(received.splice(0)).toEqual(['k']);
    expect(replies.at(-1)).toBe(reply);
  }
});

it('delivers Esc, alone or before another key, while a reply is expected', async () => {
  expectsReply = true;
  for (const chunk of ['\u001b', 'j', '\u001b', '[A', '\u001b']) await send(chunk);
  vi.advanceTimersByTime(400);
  expect(received).toEqual(['esc', 'j', '\u001b[A', '\u001b']);
});

it('recovers from a reply that never ends', async () => {
  await send('\u001b]11;rgb:1e');
  vi.advanceTimersByTime(2000);
  await send('k');
  expect(received).toEqual(['k']);
});
