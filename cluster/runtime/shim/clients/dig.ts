import type { Answer } from 'dns-packet';
import type { Client } from './client.ts';
import { findAddress } from './connect-host.ts';
import { Options, parseNumberOption, UnsupportedError } from './options.ts';
import { formatData, isRecordType, parseRecordType, toFqdn } from './records.ts';
import {
  findNameServer,
  NoServerError,
  type Query,
  type Reply,
  resolve,
  reverseName,
} from './resolver.ts';

/** The supported options: each one's short letter, followed by `=` if it takes a value. */
const optionTable = { type: 't=', name: 'q=', reverse: 'x=', port: 'p=', ipv4: '4' };

/** The sections of the output. `+noall` turns all of them off. */
const outputSections = [
  'cmd',
  'comments',
  'question',
  'answer',
  'authority',
  'additional',
  'stats',
];
/** `+tries` and `+retry` are no-ops, because local datagrams are never lost. */
const switches = [...outputSections, 'all', 'short', 'search', 'tcp', 'vc', 'tries', 'retry'];

/** A simplified dig that prints replies like BIND 9.18. */
export const dig: Client = {
  usage: `dig [@SERVER] [-p PORT] [-t TYPE] [-x ADDRESS] NAME [TYPE] +timeout=SECONDS ${switches.map((each) => `+[no]${each}`).join(' ')}`,
  usageCode: 1,
  async run(args) {
    const options = new Options(optionTable, args);
    const { enabled, timeoutMs } = readSwitches(options.operands.filter((arg) => arg[0] === '+'));
    const questions = readQuestions(options);
    const serverArg = options.operands.findLast((arg) => arg[0] === '@')?.slice(1);
    const server = serverArg ? await findAddress(serverArg) : findNameServer();
    const destination = { server, port: options.number('port') ?? 53, timeoutMs };
    const mode = { search: enabled.has('search'), tcp: enabled.has('tcp') || enabled.has('vc') };
    if (enabled.has('cmd') && !enabled.has('short'))
      console.log(`\n; <<>> DiG of the course <<>> ${args.join(' ')}\n;; global options: +cmd`);
    try {
      for (const question of questions)
        await queryAndPrint({ ...question, ...destination, ...mode }, enabled);
      return 0;
    } catch (error) {
      if (!(error instanceof NoServerError)) throw error;
      console.log(error.message);
      return 9;
    }
  },
};

function readSwitches(args: readonly string[]): { enabled: Set<string>; timeoutMs?: number } {
  const result: { enabled: Set<string>; timeoutMs?: number } = { enabled: new Set(outputSections) };
  for (const arg of args) {
    const [, no, name = '', value = ''] = /^\+(no)?([^=]*)=?(.*)$/s.exec(arg)!;
    if (name === 'time' || name === 'timeout')
      result.timeoutMs = parseNumberOption(value, arg) * 1000;
    else if (!switches.includes(name)) throw new UnsupportedError(`the option ${arg}`);
    for (const each of name === 'all' ? outputSections : [name])
      result.enabled[no ? 'delete' : 'add'](each);
  }
  return result;
}

function readQuestions(options: Options<keyof typeof optionTable>): Pick<Query, 'name' | 'type'>[] {
  const positionals = options.operands.filter((arg) => !/^([+@]|in$)/i.test(arg));
  const types = [...options.all('type'), ...positionals.filter(isRecordType)].map(parseRecordType);
  const names = [...options.all('name'), ...positionals.filter((arg) => !isRecordType(arg))];
  const questions = [
    ...names.map((name, index) => ({ name, type: types[index] ?? types[0] ?? 'A' })),
    ...options.all('reverse').map((each) => ({ name: reverseName(each), type: 'PTR' as const })),
  ];
  return questions.length > 0 ? questions : [{ name: '.', type: 'NS' }];
}

async function queryAndPrint(query: Query, enabled: ReadonlySet<string>): Promise<void> {
  const start = Date.now();
  const reply = await resolve(query);
  const lines = enabled.has('short')
    ? (reply.answers ?? []).map(formatData)
    : [
        ...(enabled.has('comments') ? formatHeader(reply) : []),
        ...formatSections(query, reply, enabled),
        ...(enabled.has('stats') ? formatStats(query, reply, Date.now() - start) : []),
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

function formatSections({ type }: Query, reply: Reply, enabled: ReadonlySet<string>): string[] {
  const sections = {
    question: [`;${align([toFqdn(reply.name), 'IN', type], [32, 40])}`],
    answer: (reply.answers ?? []).map(formatRecord),
    authority: (reply.authorities ?? []).map(formatRecord),
    additional: (reply.additionals ?? []).map(formatRecord),
  };
  return Object.entries(sections).flatMap(([name, lines]) => {
    if (!enabled.has(name) || lines.length === 0) return [];
    return enabled.has('comments') ? [`;; ${name.toUpperCase()} SECTION:`, ...lines, ''] : lines;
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
  const fields = [toFqdn(record.name), ttl, 'IN', record.type, formatData(record)];
  return align(fields, [24, 32, 40, 48]);
}

/**
 * Pads fields to their columns with tabs. A field that's already past its column gets a single
 * space.
 */
function align([first = '', ...rest]: readonly string[], columns: readonly number[]): string {
  let line = first;
  let column = first.length;
  for (const [index, field] of rest.entries()) {
    const targetColumn = Math.max(columns[index]!, column + 1);
    line += ('\t'.repeat(Math.floor(targetColumn / 8) - Math.floor(column / 8)) || ' ') + field;
    column = targetColumn + field.length;
  }
  return line;
}
