import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { compareBytes } from './bytes.ts';
import { EtcdError, fromKey, prefixEnd } from './etcd.ts';

describe('prefixEnd', () => {
  it('increments the last character of the prefix', () => {
    expect(prefixEnd('/registry/pods/')).toBe('/registry/pods0');
    expect(prefixEnd('a')).toBe('b');
  });

  it('drops trailing U+10FFFF characters and increments the one before them', () => {
    expect(prefixEnd('a\u{10ffff}')).toBe('b');
    expect(prefixEnd('a\u{10ffff}\u{10ffff}')).toBe('b');
  });

  it("returns fromKey if no key sorts after the prefix's range", () => {
    expect(prefixEnd('')).toBe(fromKey);
    expect(prefixEnd('\u{10ffff}')).toBe(fromKey);
  });

  it('skips the surrogate code points', () => {
    expect(prefixEnd('\ud7ff')).toBe('\ue000');
  });

  it('bounds exactly the keys that have the prefix', async () => {
    const text = fc.string({ unit: 'binary', maxLength: 4 });
    const related = fc.tuple(text, text).map(([prefix, rest]) => ({ prefix, key: prefix + rest }));
    const either = fc.oneof(related, fc.record({ prefix: text, key: text }));
    await fc.assert(
      fc.property(either, ({ prefix, key }) => {
        const end = prefixEnd(prefix);
        const inside =
          compareBytes(key, prefix) >= 0 && (end === fromKey || compareBytes(key, end) < 0);
        expect(inside).toBe(key.startsWith(prefix));
      }),
      { seed: 1 },
    );
  });
});

describe('EtcdError', () => {
  it('has a machine-readable code and the message that etcd 3.4 prints', () => {
    const error = new EtcdError('Compacted');
    expect(error).toBeInstanceOf(Error);
    expect(error.name).toBe('EtcdError');
    expect(error.code).toBe('Compacted');
    expect(error.message).toBe('etcdserver: mvcc: required revision has been compacted');
  });
});
