import fc from 'fast-check';
import { expect, it } from 'vitest';
import { bytesOf, textOf } from './text.ts';

it('text is read as text', () => {
  expect(textOf(Buffer.from('Käse 💿 \ufffd'))).toBe('Käse 💿 \ufffd');
});

it('a byte that is no UTF-8 becomes a lone surrogate', () => {
  expect(textOf(Buffer.of(0x61, 0xff, 0xf0, 0x9f, 0x92, 0x62))).toBe('a\udcff\udcf0\udc9f\udc92b');
  expect(textOf(Buffer.from('eda080', 'hex')), 'a surrogate in UTF-8').toBe('\udced\udca0\udc80');
});

it('all bytes come back as they were', () => {
  const near = fc.constantFrom(...[0x41, 0x80, 0x9f, 0xbf, 0xc3, 0xe0, 0xed, 0xf0, 0xf4, 0xff]);
  const bytes = fc.array(fc.oneof(near, fc.nat(255)), { maxLength: 20, size: 'max' });
  fc.assert(
    fc.property(bytes, (list) => {
      const text = textOf(Buffer.from(list));
      expect([...bytesOf(text)]).toEqual(list);
      expect([...bytesOf(JSON.parse(JSON.stringify(text)))]).toEqual(list);
    }),
    { seed: 1, numRuns: 2000 },
  );
});
