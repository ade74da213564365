import { matchesOf } from './conditions.ts';
import { IptablesError, Refusal } from './iptables-error.ts';
import { checkJumps } from './jumps.ts';
import { optionsOf } from './options.ts';
import type { IptablesRule, IptablesRules, IptablesTableName } from './rule.ts';
import { targetOf } from './target.ts';
import { wordsOf } from './words.ts';

interface Draft {
  readonly policy?: 'ACCEPT' | 'DROP';
  readonly rules: IptablesRule[];
}

/**
 * Parses `iptables-restore` input or `iptables-save` output. Supports only IPv4, the `nat` and `filter` tables, and the
 * matches and targets that kube-proxy uses. Throws IptablesError for anything that the real tool would reject or this
 * parser doesn't support.
 */
export function parseIptables(text: string): IptablesRules {
  const tables = { nat: kernelChains('nat'), filter: kernelChains('filter') };
  const lines = text.split('\n');
  let table: IptablesTableName | undefined;
  for (const [index, raw] of lines.entries()) {
    const line = raw.trim();
    if (line === '' || line.startsWith('#')) continue;
    try {
      if (line === 'COMMIT' && raw !== line)
        throw new Refusal('whitespace is not allowed around COMMIT');
      table = readLine(line, index + 1, table, tables);
    } catch (error) {
      if (error instanceof Refusal) throw new IptablesError(index + 1, error.message, line);
      throw error;
    }
  }
  if (table) throw new IptablesError(lines.length, `the table ${table} has no COMMIT`, '');
  checkJumps(tables);
  return tables;
}

/** Parses one line and returns the table that the next line belongs to. */
function readLine(
  line: string,
  number: number,
  table: IptablesTableName | undefined,
  tables: Record<IptablesTableName, Map<string, Draft>>,
): IptablesTableName | undefined {
  if (line.startsWith('*')) {
    if (table) throw new Refusal(`the table ${table} has no COMMIT yet`);
    const name = line.slice(1);
    if (name !== 'nat' && name !== 'filter')
      throw new Refusal('the tracer supports only the nat and filter tables');
    // As with the real tool, this discards the table's previous contents.
    tables[name] = kernelChains(name);
    return name;
  }
  if (!table) throw new Refusal('this line is outside a table: start with *nat or *filter');
  if (line === 'COMMIT') return undefined;
  if (line.startsWith(':')) declare(tables[table], line);
  else append(tables[table], line, number);
  return table;
}

const hooks = {
  nat: ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'],
  filter: ['INPUT', 'FORWARD', 'OUTPUT'],
};

function kernelChains(table: IptablesTableName): Map<string, Draft> {
  return new Map(hooks[table].map((name) => [name, { policy: 'ACCEPT', rules: [] }]));
}

/** Parses a line such as `:KUBE-SERVICES - [0:0]`. */
function declare(chains: Map<string, Draft>, written: string): void {
  const [name = '', policy] = written.slice(1).split(/\s+/);
  if (name.length === 0 || name.length > 28)
    throw new Refusal(`a chain name must have 1 to 28 characters, not ${name.length}`);
  if (/^(-.*|ACCEPT|DROP|RETURN|QUEUE)$/.test(name))
    throw new Refusal(`${name} is not a valid chain name`);
  const isKernels = chains.get(name)?.policy !== undefined;
  if (isKernels && (policy === 'ACCEPT' || policy === 'DROP'))
    chains.set(name, { policy, rules: [] });
  else if (!isKernels && policy === '-') chains.set(name, { rules: [] });
  else
    throw new Refusal(
      `this chain must be declared as ":${name} ${isKernels ? 'ACCEPT' : '-'} [0:0]"`,
    );
}

/** Parses a line such as `-A KUBE-SERVICES -d 10.96.0.10 -j KUBE-SVC-X`. */
function append(chains: Map<string, Draft>, text: string, line: number): void {
  const words = wordsOf(text);
  if (!words) throw new Refusal('a quote is never closed');
  const [command, name = '', ...rest] = words;
  if (command !== '-A') throw new Refusal(`the tracer supports only -A, not ${command}`);
  const chain = chains.get(name);
  if (!chain) throw new Refusal(`the chain ${name} is not declared in this table`);
  const options = optionsOf(rest);
  const target = targetOf(options);
  if (target?.kind === 'jump') checkJump(chains.get(target.chain), target.chain);
  chain.rules.push({ line, text, matches: matchesOf(options), ...(target && { target }) });
}

/** A rule can jump only to a chain declared above it, and never to a built-in chain. */
function checkJump(chain: Draft | undefined, name: string): void {
  if (!chain) throw new Refusal(`there is no chain ${name} in this table to jump to`);
  if (chain.policy) throw new Refusal(`${name} is a built-in chain, so rules can't jump to it`);
}
