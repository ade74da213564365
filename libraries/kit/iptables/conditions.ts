import { LineError } from './iptables-error.ts';
import { isNetwork, isUint } from './network.ts';
import type { Option } from './options.ts';
import type { IptablesCondition, IptablesMatch } from './rule.ts';

type ConditionParser = (value: string) => IptablesCondition | false | undefined;

const states = ['NEW', 'ESTABLISHED', 'RELATED', 'INVALID', 'UNTRACKED', 'DNAT', 'SNAT'];

/** A parser for each option that is a condition on its own. It returns no condition for a value that iptables would reject. */
const parsers: Readonly<Record<string, ConditionParser>> = {
  '-s': (network) => isNetwork(network) && { kind: 'source', network },
  '-d': (network) => isNetwork(network) && { kind: 'destination', network },
  '-p': (name) =>
    /^(tcp|udp|sctp)$/i.test(name) && { kind: 'protocol', protocol: name.toLowerCase() },
  '--dport': (port) => isUint(port, 65_535) && { kind: 'port', port: Number(port) },
  '--src-type': (type) => type === 'LOCAL' && { kind: 'source-local' },
  '--dst-type': (type) => type === 'LOCAL' && { kind: 'destination-local' },
  '--probability': (text) => isProbability(text) && { kind: 'random', probability: Number(text) },
  '--ctstate': (text) => {
    const listed = text.split(',');
    return listed.every((each) => states.includes(each)) && { kind: 'state', states: listed };
  },
  '--mark': (text) => {
    const mark = parseMark(text);
    return mark && { kind: 'mark', ...mark };
  },
};

/** Returns the conditions in a rule's options, in the order that the kernel evaluates them. */
export function parseMatches(options: readonly Option[]): IptablesMatch[] {
  const matches: IptablesMatch[] = [];
  for (const [index, { name, value, not }] of options.entries()) {
    if (name === '-m' && value === 'recent') matches.push(parseRecent(options.slice(index + 1)));
    const parse = parsers[name];
    if (!parse) continue;
    const condition = parse(value);
    if (!condition) throw new LineError(`${name} does not accept ${value || 'an empty value'}`);
    matches.push({ ...condition, not, text: `${not ? '! ' : ''}${name} ${value}` });
  }
  const isHeaderMatch = ({ kind }: IptablesMatch) => /^(source|destination|protocol)$/.test(kind);
  return [...matches.filter(isHeaderMatch), ...matches.filter((match) => !isHeaderMatch(match))];
}

/** Parses the `recent` match, whose several options form a single condition. */
function parseRecent(following: readonly Option[]): IptablesMatch {
  const next = following.findIndex(({ name }) => name === '-m');
  const recentOptions = next < 0 ? following : following.slice(0, next);
  const findOption = (name: string) => recentOptions.find((option) => option.name === name);
  const [list = 'DEFAULT', set, check] = [
    findOption('--name')?.value,
    findOption('--set'),
    findOption('--rcheck'),
  ];
  const seconds = findOption('--seconds')?.value;
  if (!/^[^/]{1,199}$/.test(list))
    throw new LineError(`--name does not accept ${list || 'an empty value'}`);
  if (!set === !check) throw new LineError('-m recent needs exactly one of --set and --rcheck');
  if (set && (seconds || findOption('--reap')))
    throw new LineError('--seconds and --reap need --rcheck');
  if (findOption('--reap') && !seconds) throw new LineError('--reap needs --seconds');
  if (set) return { kind: 'remember', list, not: false, text: `--set ${list}` };
  if (seconds !== undefined && !(isUint(seconds, 2 ** 32 - 1) && seconds !== '0'))
    throw new LineError(`--seconds does not accept ${seconds}`);
  const not = check?.not === true;
  const age = Number(seconds ?? Number.POSITIVE_INFINITY);
  return { kind: 'recent', list, seconds: age, not, text: `${not ? '! ' : ''}--rcheck ${list}` };
}

/** Parses `0x4000` or `0x4000/0x4000`. The mask defaults to all bits. */
export function parseMark(text: string): { value: number; mask: number } | undefined {
  const [value = '', mask = '0xffffffff', ...extra] = text.split('/');
  const isMark = (part: string) => /^(0x[\da-f]{1,8}|\d{1,9})$/i.test(part);
  if (!isMark(value) || !isMark(mask) || extra.length > 0) return undefined;
  return { value: Number(value), mask: Number(mask) };
}

function isProbability(text: string): boolean {
  return /^\d*\.?\d+$/.test(text) && Number(text) <= 1;
}
