import { describe, expect, it } from 'vitest';
import { type Scheduler, VirtualServer } from '../reference.ts';
import { answersOf } from '../story.ts';

const played = (scheduler: Scheduler, story: string) =>
  answersOf(new VirtualServer(scheduler), story);

/** Addresses of clients, by the bucket they are in. */
const inBucket = {
  0: '10.1.0.83',
  1: '10.1.0.227',
  2: '10.1.0.138',
  3: '10.1.0.49',
  4: '10.1.0.193',
  5: '10.1.0.104',
  255: '10.1.0.172',
};
const fromEach = Object.values(inBucket)
  .map((ip) => `SYN ${ip}:1`)
  .join(', ');
const buckets = `The clients are in the buckets ${Object.keys(inBucket).join(', ')}`;

describe('Source hash', () => {
  it('each bucket has its server, in the order of the list', () => {
    expect(played('sh', `add a 1, add b 1, add c 1, ${fromEach}`), buckets).toBe('c b a c b a c');
  });

  it('a server has as many buckets in a row as it weighs', () => {
    expect(played('sh', `add a 2, add b 3, ${fromEach}`), buckets).toBe('b b b a a b b');
  });

  it('weight 0 has one bucket, whose clients find nobody', () => {
    expect(played('sh', `add a 1, add b 0, add c 1, ${fromEach}`), buckets).toBe('c - a c - a c');
    expect(played('sh', `SYN ${inBucket[0]}:1`), 'No server at all').toBe('-');
  });

  it('the buckets are dealt out anew after every change', () => {
    const three = 'add a 1, add b 1, add c 1';
    const client = (port: number) => `SYN ${inBucket[4]}:${port}`;
    const story = `${three}, ${client(1)}, delete c, ${client(2)}, update b 5, ${client(3)}`;
    expect(played('sh', story), 'The client is in bucket 4').toBe('b b b');
    expect(played('sh', `${three}, ${client(1)}, delete a, ${client(2)}`)).toBe('b c');
  });
});
