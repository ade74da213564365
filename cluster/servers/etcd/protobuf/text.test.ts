import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeText, encodeText } from './text.ts';

it('decodes valid UTF-8 unchanged', () => {
  expect(decodeText(Buffer.from('Käse 💿 \ufffd'))).toBe('Käse 💿 \ufffd');
});

it('decodes an invalid byte as a lone surrogate', () => {
  expect(decodeText(Buffer.of(0x61, 0xff, 0xf0, 0x9f, 0x92, 0x62))).toBe(
    'a\udcff\udcf0\udc9f\udc92b',
  );
  expect(decodeText(Buffer.from('eda080', 'hex')), 'a surrogate in UTF-8').toBe(
    '\udced\udca0\udc80',
  );
});

it('round-trips any bytes', async () => {
  const edgeBytes = fc.constantFrom(
    ...[0x41, 0x80, 0x9f, 0xbf, 0xc3, 0xe0, 0xed, 0xf0, 0xf4, 0xff],
  );
  const bytes = fc.array(fc.oneof(edgeBytes, fc.nat(255)), { maxLength: 20, size: 'max' });
  await fc.assert(
    fc.property(bytes, (list) => {
      const text = decodeText(Buffer.from(list));
      expect([...encodeText(text)]).toEqual(list);
      expect([...encodeText(JSON.parse(JSON.stringify(text)))]).toEqual(list);
    }),
    { seed: 1, numRuns: 2000 },
  );
});
