import { isIP } from 'node:net';
import type { Client } from './client.ts';
import { UnsupportedError } from './options.ts';
import { lookUpHost } from './resolver.ts';

/** A simplified `getent hosts`, which prints addresses like the glibc one. */
export const getent: Client = {
  usage: 'getent hosts NAME...',
  usageCode: 1,
  async run([database, ...keys]) {
    if (database !== 'hosts' || keys.length === 0 || keys.some((key) => isIP(key)))
      throw new UnsupportedError('anything other than `hosts NAME`');
    const results = await Promise.all(keys.map(lookUpHost));
    for (const { address, names } of results.flat())
      console.log(`${address.padEnd(15)} ${names.join(' ')}`);
    return results.every((entries) => entries.length > 0) ? 0 : 2;
  },
};
