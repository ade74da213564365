import { once } from 'node:events';
import { createInflate, deflateSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { dictionary } from './dictionary.ts';
import { HeaderReader, HeaderWriter, type StreamHeaders } from './header-block.ts';

it('reads header blocks from kubectl 1.32, each building on the previous ones', () => {
  // Recorded from `kubectl port-forward pod/web 18282:18181` with two connections.
  const blocks = [
    'ePnjxqfCAiU6cDorKUpNzIUWJaypoICGFMtFoCTMamhhaAFKoJxFkHjMBKVvRgMAAAAA//8=',
    'wqobVBAlEqEZAAAA//8=',
    'oshqQwAAAAD//w==',
    'osRqQwAAAAD//w==',
  ];
  const reader = new HeaderReader();
  const port = '18181';
  expect(blocks.map((block) => reader.read(Buffer.from(block, 'base64')))).toEqual([
    { port, requestid: '0', streamtype: 'error' },
    { port, requestid: '0', streamtype: 'data' },
    { port, requestid: '1', streamtype: 'error' },
    { port, requestid: '1', streamtype: 'data' },
  ]);
});

it('writes blocks that zlib can read as one stream', async () => {
  const writer = new HeaderWriter();
  const blocks: StreamHeaders[] = [{}, { streamtype: 'data', name: 'zoë' }, {}];
  const inflate = createInflate({ dictionary });
  const texts: Buffer[] = [];
  inflate.on('data', (text) => texts.push(text));
  for (const block of blocks) {
    inflate.write(writer.write(block));
    await once(inflate, 'data');
  }
  expect(Buffer.concat(texts).toString()).toBe(
    '\0\0\0\0' +
      '\0\0\0\x02\0\0\0\x0astreamtype\0\0\0\x04data\0\0\0\x04name\0\0\0\x04zoë' +
      '\0\0\0\0',
  );
});

it('rejects a decompression bomb', () => {
  const bomb = deflateSync(Buffer.alloc(10_000_000), { dictionary });
  expect(() => new HeaderReader().read(bomb)).toThrow();
});
