import { isIPv4 } from 'node:net';
import type { Answer, RecordType } from 'dns-packet';
import type { Client } from './client.ts';
import { findAddress } from './connect-host.ts';
import { readNumber, Unsupported } from './options.ts';
import { formatData, readRecordType } from './records.ts';
import { findNameServer, NoServer, type Query, resolve, reverseName } from './resolver.ts';

const labels: Readonly<Record<string, string>> = {
  CNAME: 'canonical name',
  MX: 'mail exchanger',
  NS: 'nameserver',
  PTR: 'name',
  SRV: 'service',
  TXT: 'text',
};

/** Looks up a name or an address, as nslookup of BIND 9.18 does. */
export const nslookup: Client = {
  usage: 'nslookup [-type=TYPE] [-port=PORT] [-timeout=SECONDS] [-vc] [-nosearch] NAME [SERVER]',
  usageCode: 1,
  async run(words) {
    const [name, named] = words.filter((word) => !word.startsWith('-'));
    const settings = Object.assign({}, ...words.filter((word) => word[0] === '-').map(readOption));
    if (!name) throw new Unsupported('running without a name to look up');
    const server = named ? await findAddress(named) : findNameServer();
    const isReverse = isIPv4(name);
    const type: RecordType = isReverse ? 'PTR' : 'A';
    const asked = isReverse ? reverseName(name) : name;
    const query: Query = { name: asked, type, server, port: 53, search: true, ...settings };
    try {
      const { rcode, answers = [] } = await resolve(query);
      if (!isReverse)
        console.log(`Server:\t\t${named ?? server}\nAddress:\t${server}#${query.port}\n`);
      if (rcode !== 'NOERROR') console.log(`** server can't find ${asked}: ${rcode}\n`);
      else if (answers.length === 0) console.log(`*** Can't find ${asked}: No answer\n`);
      else console.log(`${answers.map(formatAnswer).join('\n')}\n`);
      return rcode === 'NOERROR' ? 0 : 1;
    } catch (error) {
      if (!(error instanceof NoServer)) throw error;
      console.log(`${error.message}\n`);
      return 1;
    }
  },
};

function readOption(word: string): Partial<Query> {
  const [name = '', value = ''] = word.slice(1).split('=');
  if (['type', 'ty', 'q', 'query', 'querytype'].includes(name))
    return { type: readRecordType(value) };
  if (name === 'port') return { port: readNumber(value, '-port') };
  if (name === 'timeout') return { timeoutMs: readNumber(value, '-timeout') * 1000 };
  if (name === 'vc') return { tcp: true };
  if (name === 'search' || name === 'nosearch') return { search: name === 'search' };
  if (name === 'retry') return {};
  throw new Unsupported(`the option ${word}`);
}

function formatAnswer(record: Answer): string {
  const { name, type } = record;
  if (type === 'A' || type === 'AAAA') return `Name:\t${name}\nAddress: ${formatData(record)}`;
  return `${name}\t${labels[type] ?? type} = ${formatData(record)}`;
}
