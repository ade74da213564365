import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { encodeFrame, type Frame, readFrames } from './frame.ts';

async function read(chunks: readonly Buffer[]): Promise<Frame[]> {
  const frames: Frame[] = [];
  const bytes = (async function* () {
    yield* chunks;
  })();
  for await (const frame of readFrames(bytes)) frames.push(frame);
  return frames;
}

const frames: Exclude<Frame, { type: 'other' }>[] = [
  { type: 'open', stream: 1, last: true, headers: Buffer.from('block') },
  { type: 'opened', stream: 1, headers: Buffer.from('') },
  { type: 'data', stream: 0x7fff_ffff, last: false, data: Buffer.from('hello') },
  { type: 'data', stream: 3, last: true, data: Buffer.alloc(0) },
  { type: 'reset', stream: 3, status: 5 },
  { type: 'ping', id: 7 },
];
const bytes = Buffer.concat(frames.map(encodeFrame));

it('reassembles frames however the bytes are split', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(bytes.length)), async (cuts) => {
      const offsets = [0, ...cuts.toSorted((a, b) => a - b), bytes.length];
      const chunks = offsets.slice(1).map((end, i) => bytes.subarray(offsets[i], end));
      expect(await read(chunks)).toEqual(frames);
    }),
    { seed: 1 },
  );
});

it('decodes frames recorded from kubectl 1.28', async () => {
  const recorded = [
    'gAMAAwAAAAgAAAAFAAAABQ==',
    'AAAAAwAAAANoaQo=',
    'AAAAAwEAAAA=',
    'gAMABwAAAAgAAAAAAAAAAA==',
  ];
  expect(await read(recorded.map((frame) => Buffer.from(frame, 'base64')))).toEqual([
    { type: 'reset', stream: 5, status: 5 },
    { type: 'data', stream: 3, last: false, data: Buffer.from('hi\n') },
    { type: 'data', stream: 3, last: true, data: Buffer.alloc(0) },
    { type: 'other' },
  ]);
});

it('rejects another protocol version', async () => {
  await expect(read([Buffer.from([0x80, 2, 0, 1, 0, 0, 0, 0])])).rejects.toThrow('not SPDY/3.1');
});
