import { isIPv4 } from 'node:net';
import type { Answer, RecordType } from 'dns-packet';
import type { Client } from './client.ts';
import { findAddress } from './connect-host.ts';
import { parseNumberOption, UnsupportedError } from './options.ts';
import { formatData, parseRecordType } from './records.ts';
import { findNameServer, NoServerError, type Query, resolve, reverseName } from './resolver.ts';

const labels: Readonly<Record<string, string>> = {
  CNAME: 'canonical name',
  MX: 'mail exchanger',
  NS: 'nameserver',
  PTR: 'name',
  SRV: 'service',
  TXT: 'text',
};

/** A simplified nslookup, which looks up a name or an address like BIND 9.18. */
export const nslookup: Client = {
  usage: 'nslookup [-type=TYPE] [-port=PORT] [-timeout=SECONDS] [-vc] [-nosearch] NAME [SERVER]',
  usageCode: 1,
  async run(args) {
    const [name, serverArg] = args.filter((arg) => !arg.startsWith('-'));
    const settings = Object.assign({}, ...args.filter((arg) => arg[0] === '-').map(parseOption));
    if (!name) throw new UnsupportedError('running without a name to look up');
    const server = serverArg ? await findAddress(serverArg) : findNameServer();
    const isReverse = isIPv4(name);
    const type: RecordType = isReverse ? 'PTR' : 'A';
    const queryName = isReverse ? reverseName(name) : name;
    const query: Query = { name: queryName, type, server, port: 53, search: true, ...settings };
    try {
      const { rcode, answers = [] } = await resolve(query);
      if (!isReverse)
        console.log(`Server:\t\t${serverArg ?? server}\nAddress:\t${server}#${query.port}\n`);
      if (rcode !== 'NOERROR') console.log(`** server can't find ${queryName}: ${rcode}\n`);
      else if (answers.length === 0) console.log(`*** Can't find ${queryName}: No answer\n`);
      else console.log(`${answers.map(formatAnswer).join('\n')}\n`);
      return rcode === 'NOERROR' ? 0 : 1;
    } catch (error) {
      if (!(error instanceof NoServerError)) throw error;
      console.log(`${error.message}\n`);
      return 1;
    }
  },
};

function parseOption(arg: string): Partial<Query> {
  const [name = '', value = ''] = arg.slice(1).split('=');
  if (['type', 'ty', 'q', 'query', 'querytype'].includes(name))
    return { type: parseRecordType(value) };
  if (name === 'port') return { port: parseNumberOption(value, '-port') };
  if (name === 'timeout') return { timeoutMs: parseNumberOption(value, '-timeout') * 1000 };
  if (name === 'vc') return { tcp: true };
  if (name === 'search' || name === 'nosearch') return { search: name === 'search' };
  if (name === 'retry') return {};
  throw new UnsupportedError(`the option ${arg}`);
}

function formatAnswer(record: Answer): string {
  const { name, type } = record;
  if (type === 'A' || type === 'AAAA') return `Name:\t${name}\nAddress: ${formatData(record)}`;
  return `${name}\t${labels[type] ?? type} = ${formatData(record)}`;
}
