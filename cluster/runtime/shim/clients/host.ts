import { isIPv4 } from 'node:net';
import type { Answer } from 'dns-packet';
import type { Client } from './client.ts';
import { findAddress } from './connect-host.ts';
import { Options, UsageError } from './options.ts';
import { formatData, parseRecordType } from './records.ts';
import { findNameServer, NoServerError, resolve, reverseName } from './resolver.ts';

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

/** A simplified `host`, which looks up a name or an address like BIND 9.18. */
export const host: Client = {
  usage: 'host [-T] [-t TYPE] [-p PORT] [-W SECONDS] NAME [SERVER]',
  usageCode: 1,
  async run(args) {
    const options = new Options(table, args);
    const [target, serverArg] = options.operands;
    if (!target) throw new UsageError('missing name');
    const name = isIPv4(target) ? reverseName(target) : target;
    const type = parseRecordType(options.get('type') ?? (isIPv4(target) ? 'PTR' : 'A'));
    const server = serverArg ? await findAddress(serverArg) : findNameServer();
    const [port = 53, wait = 5] = [options.number('port'), options.number('wait')];
    const destination = { server, port, tcp: options.has('tcp'), timeoutMs: wait * 1000 };
    try {
      const reply = await resolve({ name, type, search: true, ...destination });
      const { rcode, flags = 0, answers = [] } = reply;
      if (serverArg)
        console.log(
          `Using domain server:\nName: ${serverArg}\nAddress: ${server}#${port}\nAliases: \n`,
        );
      if (rcode !== 'NOERROR') console.log(`Host ${name} not found: ${flags & 0xf}(${rcode})`);
      else if (answers.length === 0) console.log(`${reply.name} has no ${type} record`);
      else console.log(answers.map(formatAnswer).join('\n'));
      return rcode === 'NOERROR' ? 0 : 1;
    } catch (error) {
      if (!(error instanceof NoServerError)) throw error;
      console.log(error.message);
      return 1;
    }
  },
};

function formatAnswer(record: Answer): string {
  const { name, type } = record;
  return `${name} ${phrases[type] ?? `has ${type} record`} ${formatData(record)}`;
}
