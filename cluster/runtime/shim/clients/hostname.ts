import { containerEnv } from '../container-env.ts';
import type { Client } from './client.ts';
import { Options, UnsupportedError } from './options.ts';
import { lookUpHost } from './resolver.ts';

const table = { short: 's', fqdn: 'f', 'ip-address': 'i', 'all-ip-addresses': 'I' };

/**
 * Prints the Pod's name or address. Without isolation, the real `hostname` would print the host's.
 */
export const hostname: Client = {
  usage: 'hostname [-s | -f | -i | -I]',
  usageCode: 1,
  async run(args) {
    const options = new Options(table, args);
    if (options.operands.length > 0) throw new Error('you must be root to change the host name');
    const name = containerEnv.HOSTNAME;
    if (!name)
      throw new UnsupportedError("looking up the Pod's name without the HOSTNAME variable");
    const wantsAddress = options.has('ip-address') || options.has('all-ip-addresses');
    const [entry] = wantsAddress || options.has('fqdn') ? await lookUpHost(name) : [];
    console.log(wantsAddress ? (entry?.address ?? '127.0.0.1') : (entry?.names[0] ?? name));
    return 0;
  },
};
