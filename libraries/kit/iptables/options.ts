import { LineError } from './iptables-error.ts';

/** One option of a rule, such as `! -s 10.0.0.0/8`. */
export interface Option {
  readonly name: string;
  readonly value: string;
  readonly not: boolean;
}

const protocols = ['tcp', 'udp', 'sctp'];

/** For each option: its module, whether it takes a value, and whether `!` may precede it. Module '' is iptables itself. */
const optionSpecs: Readonly<
  Record<string, readonly [module: string, form: 'value' | 'flag', not?: '!']>
> = {
  '-s': ['', 'value', '!'],
  '-d': ['', 'value', '!'],
  '-p': ['', 'value', '!'],
  '-m': ['', 'value'],
  '-j': ['', 'value'],
  '--dport': ['tcp', 'value', '!'],
  '--comment': ['comment', 'value'],
  '--src-type': ['addrtype', 'value', '!'],
  '--dst-type': ['addrtype', 'value', '!'],
  '--mode': ['statistic', 'value'],
  '--probability': ['statistic', 'value', '!'],
  '--name': ['recent', 'value'],
  '--set': ['recent', 'flag'],
  '--rcheck': ['recent', 'flag', '!'],
  '--seconds': ['recent', 'value'],
  '--reap': ['recent', 'flag'],
  '--mask': ['recent', 'value'],
  '--rsource': ['recent', 'flag'],
  '--mark': ['mark', 'value', '!'],
  '--ctstate': ['conntrack', 'value', '!'],
  '--or-mark': ['MARK', 'value'],
  '--xor-mark': ['MARK', 'value'],
  '--set-xmark': ['MARK', 'value'],
  '--to-destination': ['DNAT', 'value'],
  '--random-fully': ['MASQUERADE', 'flag'],
  '--reject-with': ['REJECT', 'value'],
};

const matchModules = [
  'comment',
  'addrtype',
  'statistic',
  'recent',
  'mark',
  'conntrack',
  ...protocols,
];

/** Parses the words after `-A CHAIN`. As in real iptables, an option is valid only after its module is named. */
export function parseOptions(words: readonly string[]): Option[] {
  const options: Option[] = [];
  const loaded = new Set(['']);
  let seen: string[] = [];
  for (let index = 0; index < words.length;) {
    const not = words[index] === '!';
    if (not) index++;
    const name = words[index++] ?? '!';
    const [module, form, isNegatable] = optionSpecs[name] ?? [];
    if (module === undefined) throw new LineError(explainUnknown(name, options.at(-1)));
    if (!loaded.has(module)) throw new LineError(`${name} ${explainMissing(module)}`);
    if (not && !isNegatable) throw new LineError(`! is not allowed before ${name}`);
    const value = form === 'value' ? words[index++] : '';
    if (value === undefined) throw new LineError(`${name} needs a value`);
    if (name === '-m' && !matchModules.includes(value))
      throw new LineError(`the tracer does not support the match ${value}`);
    if (name === '-m' || name === '-p' || name === '-j') loaded.add(moduleOf(value));
    // Naming a match again starts a new instance of it.
    if (name === '-m') seen = seen.filter((each) => optionSpecs[each]?.[0] !== value);
    else if (seen.includes(name)) throw new LineError(`${name} appears twice`);
    else seen.push(name);
    options.push({ name, value, not });
  }
  checkRequiredOptions(options);
  return options;
}

/** A word without a dash is usually the value of an option that got joined to the previous value. */
function explainUnknown(name: string, previous: Option | undefined): string {
  if (!name.startsWith('-') && previous && /\S-(j|m|p|-[a-z-]+)$/.test(previous.value))
    return `a space is missing in ${previous.value}`;
  return `the tracer does not support the option ${name}`;
}

/** All supported protocols have ports and take the same options. */
function moduleOf(value: string): string {
  return protocols.includes(value.toLowerCase()) ? 'tcp' : value;
}

/** Each of these matches requires at least one of the listed options. */
const requiredOptions: Readonly<Record<string, readonly string[]>> = {
  comment: ['--comment'],
  addrtype: ['--src-type', '--dst-type'],
  mark: ['--mark'],
  conntrack: ['--ctstate'],
};

/** Checks for options that a module requires together. */
function checkRequiredOptions(options: readonly Option[]): void {
  const hasOption = (name: string, value?: string) =>
    options.some(
      (option) =>
        option.name === name && (value === undefined || option.value.toLowerCase() === value),
    );
  for (const protocol of protocols) {
    if (hasOption('-m', protocol) && !hasOption('-p', protocol))
      throw new LineError(`-m ${protocol} needs -p ${protocol}`);
  }
  for (const [match, names] of Object.entries(requiredOptions)) {
    if (hasOption('-m', match) && !names.some((name) => hasOption(name)))
      throw new LineError(`-m ${match} needs ${names.join(' or ')}`);
  }
  if (
    hasOption('-m', 'statistic') &&
    !(hasOption('--mode', 'random') && hasOption('--probability'))
  )
    throw new LineError('-m statistic needs --mode random and --probability');
}

function explainMissing(module: string): string {
  if (module === 'tcp') return `needs a protocol before it: -p ${protocols.join(', ')}`;
  return matchModules.includes(module)
    ? `needs -m ${module} before it`
    : `needs -j ${module} before it`;
}
