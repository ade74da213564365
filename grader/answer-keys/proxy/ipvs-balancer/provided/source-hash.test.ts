import { describe, expect, it } from 'vitest';
import { type Scheduler, VirtualServer } from '../reference.ts';
import { runAndFormat } from '../scenario.ts';

const picks = (scheduler: Scheduler, scenario: string) =>
  runAndFormat(new VirtualServer(scheduler), scenario);

/** A client address for each hash bucket. */
const inBucket = {
  0: '10.1.0.83',
  1: '10.1.0.227',
  2: '10.1.0.138',
  3: '10.1.0.49',
  4: '10.1.0.193',
  5: '10.1.0.104',
  255: '10.1.0.172',
};
const synPerBucket = Object.values(inBucket)
  .map((ip) => `SYN ${ip}:1`)
  .join(', ');
const message = `The clients are in the buckets ${Object.keys(inBucket).join(', ')}`;

describe('source hashing', () => {
  it('assigns buckets to servers in list order', () => {
    expect(picks('sh', `add a 1, add b 1, add c 1, ${synPerBucket}`), message).toBe(
      'c b a c b a c',
    );
  });

  it('gives a server as many consecutive buckets as its weight', () => {
    expect(picks('sh', `add a 2, add b 3, ${synPerBucket}`), message).toBe('b b b a a b b');
  });

  it('gives a server with weight 0 one bucket, whose clients get no server', () => {
    expect(picks('sh', `add a 1, add b 0, add c 1, ${synPerBucket}`), message).toBe(
      'c - a c - a c',
    );
    expect(picks('sh', `SYN ${inBucket[0]}:1`), 'No server at all').toBe('-');
  });

  it('reassigns the buckets after every change', () => {
    const threeServers = 'add a 1, add b 1, add c 1';
    const client = (port: number) => `SYN ${inBucket[4]}:${port}`;
    const scenario = `${threeServers}, ${client(1)}, delete c, ${client(2)}, update b 5, ${client(3)}`;
    expect(picks('sh', scenario), 'The client is in bucket 4').toBe('b b b');
    expect(picks('sh', `${threeServers}, ${client(1)}, delete a, ${client(2)}`)).toBe('b c');
  });
});
