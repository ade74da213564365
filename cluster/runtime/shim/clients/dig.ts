import type { Answer } from 'dns-packet';
import type { Client } from './client.ts';
import { findAddress } from './connect-host.ts';
import { Options, readNumber, Unsupported } from './options.ts';
import { absolute, formatData, isRecordType, readRecordType } from './records.ts';
import {
  findNameServer,
  NoServer,
  type Query,
  type Reply,
  resolve,
  reverseName,
} from './resolver.ts';

const table = { type: 't=', name: 'q=', reverse: 'x=', port: 'p=', ipv4: '4' };

/** The parts of what it prints. `+noall` leaves out all of them. */
const parts = ['cmd', 'comments', 'question', 'answer', 'authority', 'additional', 'stats'];
/** `+tries` and `+retry` change nothing, because no datagram is lost on this computer. */
const switches = [...parts, 'all', 'short', 'search', 'tcp', 'vc', 'tries', 'retry'];

/** Asks a name server and prints its reply, as dig of BIND 9.18 does. */
export const dig: Client = {
  usage: `dig [@SERVER] [-p PORT] [-t TYPE] [-x ADDRESS] NAME [TYPE] +timeout=SECONDS ${switches.map((each) => `+[no]${each}`).join(' ')}`,
  usageCode: 1,
  async run(words) {
    const options = new Options(table, words);
    const { on, timeoutMs } = readSwitches(options.operands.filter((word) => word[0] === '+'));
    const questions = readQuestions(options);
    const named = options.operands.findLast((word) => word[0] === '@')?.slice(1);
    const server = named ? await findAddress(named) : findNameServer();
    const way = { server, port: options.number('port') ?? 53, timeoutMs };
    const how = { search: on.has('search'), tcp: on.has('tcp') || on.has('vc') };
    if (on.has('cmd') && !on.has('short'))
      console.log(`\n; <<>> DiG of the course <<>> ${words.join(' ')}\n;; global options: +cmd`);
    try {
      for (const question of questions) await ask({ ...question, ...way, ...how }, on);
      return 0;
    } catch (error) {
      if (!(error instanceof NoServer)) throw error;
      console.log(error.message);
      return 9;
    }
  },
};

function readSwitches(words: readonly string[]): { on: Set<string>; timeoutMs?: number } {
  const found: { on: Set<string>; timeoutMs?: number } = { on: new Set(parts) };
  for (const word of words) {
    const [, no, name = '', value = ''] = /^\+(no)?([^=]*)=?(.*)$/s.exec(word)!;
    if (name === 'time' || name === 'timeout') found.timeoutMs = readNumber(value, word) * 1000;
    else if (!switches.includes(name)) throw new Unsupported(`the option ${word}`);
    for (const each of name === 'all' ? parts : [name]) found.on[no ? 'delete' : 'add'](each);
  }
  return found;
}

function readQuestions(options: Options<keyof typeof table>): Pick<Query, 'name' | 'type'>[] {
  const plain = options.operands.filter((word) => !/^([+@]|in$)/i.test(word));
  const types = [...options.all('type'), ...plain.filter(isRecordType)].map(readRecordType);
  const names = [...options.all('name'), ...plain.filter((word) => !isRecordType(word))];
  const questions = [
    ...names.map((name, index) => ({ name, type: types[index] ?? types[0] ?? 'A' })),
    ...options.all('reverse').map((each) => ({ name: reverseName(each), type: 'PTR' as const })),
  ];
  return questions.length > 0 ? questions : [{ name: '.', type: 'NS' }];
}

async function ask(query: Query, on: ReadonlySet<string>): Promise<void> {
  const start = Date.now();
  const reply = await resolve(query);
  const lines = on.has('short')
    ? (reply.answers ?? []).map(formatData)
    : [
        ...(on.has('comments') ? formatHeader(reply) : []),
        ...formatSections(query, reply, on),
        ...(on.has('stats') ? formatStats(query, reply, Date.now() - start) : []),
      ];
  for (const line of lines) console.log(line);
}

function formatHeader(reply: Reply): string[] {
  const { rcode, id, answers = [], authorities = [], additionals = [] } = reply;
  const flags = (['qr', 'aa', 'tc', 'rd', 'ra'] as const).filter((each) => reply[`flag_${each}`]);
  const counts = `ANSWER: ${answers.length}, AUTHORITY: ${authorities.length}, ADDITIONAL: ${additionals.length}`;
  return [
    ';; Got answer:',
    `;; ->>HEADER<<- opcode: QUERY, status: ${rcode}, id: ${id}`,
    `;; flags: ${flags.join(' ')}; QUERY: 1, ${counts}`,
    '',
  ];
}

function formatSections({ type }: Query, reply: Reply, on: ReadonlySet<string>): string[] {
  const sections = {
    question: [`;${align([absolute(reply.name), 'IN', type], [32, 40])}`],
    answer: (reply.answers ?? []).map(formatRecord),
    authority: (reply.authorities ?? []).map(formatRecord),
    additional: (reply.additionals ?? []).map(formatRecord),
  };
  return Object.entries(sections).flatMap(([name, lines]) => {
    if (!on.has(name) || lines.length === 0) return [];
    return on.has('comments') ? [`;; ${name.toUpperCase()} SECTION:`, ...lines, ''] : lines;
  });
}

function formatStats({ server, port }: Query, { bytes, transport }: Reply, ms: number): string[] {
  return [
    `;; Query time: ${ms} msec`,
    `;; SERVER: ${server}#${port}(${server}) (${transport})`,
    `;; WHEN: ${new Date().toUTCString()}`,
    `;; MSG SIZE  rcvd: ${bytes}`,
    '',
  ];
}

function formatRecord(record: Answer): string {
  const ttl = String('ttl' in record ? record.ttl : 0);
  const fields = [absolute(record.name), ttl, 'IN', record.type, formatData(record)];
  return align(fields, [24, 32, 40, 48]);
}

/** Tabs lead to the column of each field. A field that is late gets a space. */
function align([first = '', ...rest]: readonly string[], columns: readonly number[]): string {
  let [line, at] = [first, first.length];
  for (const [index, field] of rest.entries()) {
    const to = Math.max(columns[index]!, at + 1);
    line += ('\t'.repeat(Math.floor(to / 8) - Math.floor(at / 8)) || ' ') + field;
    at = to + field.length;
  }
  return line;
}
