import { describe, expect, it } from 'vitest';
import { readMessage } from './read-message.ts';
import { writeMessage } from './write-message.ts';

describe('a protobuf message', () => {
  it('is encoded according to the specification', () => {
    expect(writeMessage('LeaseRequest', { id: 150 }).toString('hex')).toBe('089601');
    const kv = writeMessage('PutResponse', { prevKv: { key: 'a', version: 1 } });
    expect(kv.toString('hex')).toBe('12050a01612001');
  });

  it('survives a round trip, with defaults for absent fields', () => {
    const message = { id: 2 ** 53 - 1, ttl: -1, grantedTtl: 300, keys: ['a', ''] };
    const bytes = writeMessage('LeaseTimeToLiveResponse', message);
    expect(readMessage('LeaseTimeToLiveResponse', bytes)).toEqual(message);
    expect(readMessage('DeleteRangeRequest', Buffer.alloc(0))).toEqual({
      key: '',
      rangeEnd: '',
      prevKv: false,
    });
  });

  it('accepts both packed and unpacked repeated numbers', () => {
    for (const hex of ['2a020001', '28002801'])
      expect(readMessage('WatchCreateRequest', Buffer.from(hex, 'hex')).filters).toEqual([0, 1]);
  });

  it('ignores unknown fields', () => {
    const unknown = '7a0161' + '7d00000000' + '790000000000000000' + '0805';
    expect(readMessage('LeaseRequest', Buffer.from(unknown, 'hex')).id).toBe(5);
  });

  const negativeLength = `0af5${'ff'.repeat(8)}01`;
  it.each(['0a05', '08', '0f', `08${'ff'.repeat(11)}`, '0801120a61', '1a0161', negativeLength])(
    "is rejected if it's malformed: %s",
    (hex) => {
      expect(() => readMessage('PutRequest', Buffer.from(hex, 'hex'))).toThrow(RangeError);
    },
  );
});
