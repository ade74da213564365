import { Refusal } from './iptables-error.ts';
import { isNetwork, isWhole } from './network.ts';
import type { Option } from './options.ts';
import type { IptablesCondition, IptablesMatch } from './rule.ts';

type Read = (value: string) => IptablesCondition | false | undefined;

const states = ['NEW', 'ESTABLISHED', 'RELATED', 'INVALID', 'UNTRACKED', 'DNAT', 'SNAT'];

/** A parser for each option that is a condition on its own. It returns no condition for a value that iptables would reject. */
const readers: Readonly<Record<string, Read>> = {
  '-s': (network) => isNetwork(network) && { kind: 'source', network },
  '-d': (network) => isNetwork(network) && { kind: 'destination', network },
  '-p': (name) =>
    /^(tcp|udp|sctp)$/i.test(name) && { kind: 'protocol', protocol: name.toLowerCase() },
  '--dport': (port) => isWhole(port, 65_535) && { kind: 'port', port: Number(port) },
  '--src-type': (type) => type === 'LOCAL' && { kind: 'source-local' },
  '--dst-type': (type) => type === 'LOCAL' && { kind: 'destination-local' },
  '--probability': (text) => isShare(text) && { kind: 'random', probability: Number(text) },
  '--ctstate': (text) => {
    const listed = text.split(',');
    return listed.every((each) => states.includes(each)) && { kind: 'state', states: listed };
  },
  '--mark': (text) => {
    const mark = markOf(text);
    return mark && { kind: 'mark', ...mark };
  },
};

/** Returns the conditions in a rule's options, in the order that the kernel evaluates them. */
export function matchesOf(options: readonly Option[]): IptablesMatch[] {
  const matches: IptablesMatch[] = [];
  for (const [at, { name, value, not }] of options.entries()) {
    if (name === '-m' && value === 'recent') matches.push(recentOf(options.slice(at + 1)));
    const read = readers[name];
    if (!read) continue;
    const condition = read(value);
    if (!condition) throw new Refusal(`${name} does not accept ${value || 'an empty value'}`);
    matches.push({ ...condition, not, text: `${not ? '! ' : ''}${name} ${value}` });
  }
  const isOfPacket = ({ kind }: IptablesMatch) => /^(source|destination|protocol)$/.test(kind);
  return [...matches.filter(isOfPacket), ...matches.filter((match) => !isOfPacket(match))];
}

/** Parses the `recent` match, whose several options form a single condition. */
function recentOf(following: readonly Option[]): IptablesMatch {
  const next = following.findIndex(({ name }) => name === '-m');
  const own = next < 0 ? following : following.slice(0, next);
  const findOption = (name: string) => own.find((option) => option.name === name);
  const [list = 'DEFAULT', set, check] = [
    findOption('--name')?.value,
    findOption('--set'),
    findOption('--rcheck'),
  ];
  const seconds = findOption('--seconds')?.value;
  if (!/^[^/]{1,199}$/.test(list))
    throw new Refusal(`--name does not accept ${list || 'an empty value'}`);
  if (!set === !check) throw new Refusal('-m recent needs exactly one of --set and --rcheck');
  if (set && (seconds || findOption('--reap')))
    throw new Refusal('--seconds and --reap need --rcheck');
  if (findOption('--reap') && !seconds) throw new Refusal('--reap needs --seconds');
  if (set) return { kind: 'remember', list, not: false, text: `--set ${list}` };
  if (seconds !== undefined && !(isWhole(seconds, 2 ** 32 - 1) && seconds !== '0'))
    throw new Refusal(`--seconds does not accept ${seconds}`);
  const not = check?.not === true;
  const age = Number(seconds ?? Number.POSITIVE_INFINITY);
  return { kind: 'recent', list, seconds: age, not, text: `${not ? '! ' : ''}--rcheck ${list}` };
}

/** Parses `0x4000` or `0x4000/0x4000`. The mask defaults to all bits. */
export function markOf(text: string): { value: number; mask: number } | undefined {
  const [value = '', mask = '0xffffffff', ...more] = text.split('/');
  const isMark = (part: string) => /^(0x[\da-f]{1,8}|\d{1,9})$/i.test(part);
  if (!isMark(value) || !isMark(mask) || more.length > 0) return undefined;
  return { value: Number(value), mask: Number(mask) };
}

function isShare(text: string): boolean {
  return /^\d*\.?\d+$/.test(text) && Number(text) <= 1;
}
