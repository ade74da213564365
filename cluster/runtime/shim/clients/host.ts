import { isIPv4 } from 'node:net';
import type { Answer } from 'dns-packet';
import type { Client } from './client.ts';
import { findAddress } from './connect-host.ts';
import { BadUsage, Options } from './options.ts';
import { formatData, readRecordType } from './records.ts';
import { findNameServer, NoServer, resolve, reverseName } from './resolver.ts';

const table = { type: 't=', port: 'p=', wait: 'W=', tcp: 'T', ipv4: '4' };

const phrases: Readonly<Record<string, string>> = {
  A: 'has address',
  AAAA: 'has IPv6 address',
  CNAME: 'is an alias for',
  MX: 'mail is handled by',
  NS: 'name server',
  PTR: 'domain name pointer',
  TXT: 'descriptive text',
};

/** Looks up a name or an address, as host of BIND 9.18 does. */
export const host: Client = {
  usage: 'host [-T] [-t TYPE] [-p PORT] [-W SECONDS] NAME [SERVER]',
  usageCode: 1,
  async run(words) {
    const options = new Options(table, words);
    const [given, named] = options.operands;
    if (!given) throw new BadUsage('missing name');
    const name = isIPv4(given) ? reverseName(given) : given;
    const type = readRecordType(options.get('type') ?? (isIPv4(given) ? 'PTR' : 'A'));
    const server = named ? await findAddress(named) : findNameServer();
    const [port = 53, wait = 5] = [options.number('port'), options.number('wait')];
    const way = { server, port, tcp: options.has('tcp'), timeoutMs: wait * 1000 };
    try {
      const reply = await resolve({ name, type, search: true, ...way });
      const { rcode, flags = 0, answers = [] } = reply;
      if (named)
        console.log(
          `Using domain server:\nName: ${named}\nAddress: ${server}#${port}\nAliases: \n`,
        );
      if (rcode !== 'NOERROR') console.log(`Host ${name} not found: ${flags & 0xf}(${rcode})`);
      else if (answers.length === 0) console.log(`${reply.name} has no ${type} record`);
      else console.log(answers.map(formatAnswer).join('\n'));
      return rcode === 'NOERROR' ? 0 : 1;
    } catch (error) {
      if (!(error instanceof NoServer)) throw error;
      console.log(error.message);
      return 1;
    }
  },
};

function formatAnswer(record: Answer): string {
  const { name, type } = record;
  return `${name} ${phrases[type] ?? `has ${type} record`} ${formatData(record)}`;
}
