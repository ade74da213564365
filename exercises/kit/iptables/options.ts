import { Refusal } from './iptables-error.ts';

/** One option of a rule, such as `! -s 10.0.0.0/8`. */
export interface Option {
  readonly name: string;
  readonly value: string;
  readonly not: boolean;
}

const protocols = ['tcp', 'udp', 'sctp'];

/** For each option: its module, whether it takes a value, and whether `!` may precede it. Module '' is iptables itself. */
const known: Readonly<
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

const matches = ['comment', 'addrtype', 'statistic', 'recent', 'mark', 'conntrack', ...protocols];

/** Parses the words after `-A CHAIN`. As in real iptables, an option is valid only after its module is named. */
export function optionsOf(words: readonly string[]): Option[] {
  const options: Option[] = [];
  const loaded = new Set(['']);
  let given: string[] = [];
  for (let at = 0; at < words.length; ) {
    const not = words[at] === '!';
    if (not) at++;
    const name = words[at++] ?? '!';
    const [module, form, mayBeNot] = known[name] ?? [];
    if (module === undefined) throw new Refusal(explainUnknown(name, options.at(-1)));
    if (!loaded.has(module)) throw new Refusal(`${name} ${explainMissing(module)}`);
    if (not && !mayBeNot) throw new Refusal(`! is not allowed before ${name}`);
    const value = form === 'value' ? words[at++] : '';
    if (value === undefined) throw new Refusal(`${name} needs a value`);
    if (name === '-m' && !matches.includes(value))
      throw new Refusal(`the tracer does not support the match ${value}`);
    if (name === '-m' || name === '-p' || name === '-j') loaded.add(moduleOf(value));
    // Naming a match again starts a new instance of it.
    if (name === '-m') given = given.filter((each) => known[each]?.[0] !== value);
    else if (given.includes(name)) throw new Refusal(`${name} appears twice`);
    else given.push(name);
    options.push({ name, value, not });
  }
  checkTogether(options);
  return options;
}

/** A word without a dash is usually the value of an option that got joined to the previous value. */
function explainUnknown(name: string, before: Option | undefined): string {
  if (!name.startsWith('-') && before && /\S-(j|m|p|-[a-z-]+)$/.test(before.value))
    return `a space is missing in ${before.value}`;
  return `the tracer does not support the option ${name}`;
}

/** All supported protocols have ports and take the same options. */
function moduleOf(value: string): string {
  return protocols.includes(value.toLowerCase()) ? 'tcp' : value;
}

/** Each of these matches requires at least one of the listed options. */
const needs: Readonly<Record<string, readonly string[]>> = {
  comment: ['--comment'],
  addrtype: ['--src-type', '--dst-type'],
  mark: ['--mark'],
  conntrack: ['--ctstate'],
};

/** Checks for options that a module requires together. */
function checkTogether(options: readonly Option[]): void {
  const hasOption = (name: string, value?: string) =>
    options.some(
      (one) => one.name === name && (value === undefined || one.value.toLowerCase() === value),
    );
  for (const protocol of protocols)
    if (hasOption('-m', protocol) && !hasOption('-p', protocol))
      throw new Refusal(`-m ${protocol} needs -p ${protocol}`);
  for (const [match, names] of Object.entries(needs))
    if (hasOption('-m', match) && !names.some((name) => hasOption(name)))
      throw new Refusal(`-m ${match} needs ${names.join(' or ')}`);
  if (
    hasOption('-m', 'statistic') &&
    !(hasOption('--mode', 'random') && hasOption('--probability'))
  )
    throw new Refusal('-m statistic needs --mode random and --probability');
}

function explainMissing(module: string): string {
  if (module === 'tcp') return `needs a protocol before it: -p ${protocols.join(', ')}`;
  return matches.includes(module) ? `needs -m ${module} before it` : `needs -j ${module} before it`;
}
