import { describe, expect, it } from 'vitest';
import { readMessage } from './read-message.ts';
import { writeMessage } from './write-message.ts';

describe('a message in protobuf', () => {
  it('has the bytes that the specification gives', () => {
    expect(writeMessage('LeaseRequest', { id: 150 }).toString('hex')).toBe('089601');
    const kv = writeMessage('PutResponse', { prevKv: { key: 'a', version: 1 } });
    expect(kv.toString('hex')).toBe('12050a01612001');
  });

  it('is read as it was written, with defaults for the rest', () => {
    const message = { id: 2 ** 53 - 1, ttl: -1, grantedTtl: 300, keys: ['a', ''] };
    const bytes = writeMessage('LeaseTimeToLiveResponse', message);
    expect(readMessage('LeaseTimeToLiveResponse', bytes)).toEqual(message);
    expect(readMessage('DeleteRangeRequest', Buffer.alloc(0))).toEqual({
      key: '',
      rangeEnd: '',
      prevKv: false,
    });
  });

  it('can hold a list of numbers in one piece or in several', () => {
    for (const hex of ['2a020001', '28002801'])
      expect(readMessage('WatchCreateRequest', Buffer.from(hex, 'hex')).filters).toEqual([0, 1]);
  });

  it('is read without fields that nobody knows', () => {
    const unknown = '7a0161' + '7d00000000' + '790000000000000000' + '0805';
    expect(readMessage('LeaseRequest', Buffer.from(unknown, 'hex')).id).toBe(5);
  });

  it.each(['0a05', '08', '0f', `08${'ff'.repeat(11)}`, '0801120a61'])(
    'is refused if it is damaged: %s',
    (hex) => {
      expect(() => readMessage('PutRequest', Buffer.from(hex, 'hex'))).toThrow(RangeError);
    },
  );
});
