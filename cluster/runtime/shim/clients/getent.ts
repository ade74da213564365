import { isIP } from 'node:net';
import type { Client } from './client.ts';
import { Unsupported } from './options.ts';
import { lookUpHost } from './resolver.ts';

/** Prints the addresses of names, as `getent hosts` of the GNU C library does. */
export const getent: Client = {
  usage: 'getent hosts NAME...',
  usageCode: 1,
  async run([database, ...keys]) {
    if (database !== 'hosts' || keys.length === 0 || keys.some((key) => isIP(key)))
      throw new Unsupported('anything other than `hosts NAME`');
    const found = await Promise.all(keys.map(lookUpHost));
    for (const { address, names } of found.flat())
      console.log(`${address.padEnd(15)} ${names.join(' ')}`);
    return found.every((entries) => entries.length > 0) ? 0 : 2;
  },
};
