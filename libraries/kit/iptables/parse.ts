import { parseMatches } from './conditions.ts';
import { IptablesError, LineError } from './iptables-error.ts';
import { checkJumps } from './jumps.ts';
import { parseOptions } from './options.ts';
import type { IptablesRule, IptablesRules, IptablesTableName } from './rule.ts';
import { splitWords } from './split-words.ts';
import { parseTarget } from './target.ts';

interface MutableChain {
  readonly policy?: 'ACCEPT' | 'DROP';
  readonly rules: IptablesRule[];
}

/**
 * Parses `iptables-restore` input or `iptables-save` output. Supports only IPv4, the `nat` and `filter` tables, and the
 * matches and targets that kube-proxy uses. Throws IptablesError for anything that the real tool would reject or this
 * parser doesn't support.
 */
export function parseIptables(text: string): IptablesRules {
  const tables = { nat: createBuiltInChains('nat'), filter: createBuiltInChains('filter') };
  const lines = text.split('\n');
  let table: IptablesTableName | undefined;
  for (const [index, raw] of lines.entries()) {
    const line = raw.trim();
    if (line === '' || line.startsWith('#')) continue;
    try {
      if (line === 'COMMIT' && raw !== line)
        throw new LineError('whitespace is not allowed around COMMIT');
      table = parseLine(line, index + 1, table, tables);
    } catch (error) {
      if (error instanceof LineError) throw new IptablesError(index + 1, error.message, line);
      throw error;
    }
  }
  if (table) throw new IptablesError(lines.length, `the table ${table} has no COMMIT`, '');
  checkJumps(tables);
  return tables;
}

/** Parses one line and returns the table that the next line belongs to. */
function parseLine(
  line: string,
  lineNumber: number,
  table: IptablesTableName | undefined,
  tables: Record<IptablesTableName, Map<string, MutableChain>>,
): IptablesTableName | undefined {
  if (line.startsWith('*')) {
    if (table) throw new LineError(`the table ${table} has no COMMIT yet`);
    const name = line.slice(1);
    if (name !== 'nat' && name !== 'filter')
      throw new LineError('the tracer supports only the nat and filter tables');
    // As with the real tool, this discards the table's previous contents.
    tables[name] = createBuiltInChains(name);
    return name;
  }
  if (!table) throw new LineError('this line is outside a table: start with *nat or *filter');
  if (line === 'COMMIT') return undefined;
  if (line.startsWith(':')) declareChain(tables[table], line);
  else appendRule(tables[table], line, lineNumber);
  return table;
}

const builtInChainNames = {
  nat: ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'],
  filter: ['INPUT', 'FORWARD', 'OUTPUT'],
};

function createBuiltInChains(table: IptablesTableName): Map<string, MutableChain> {
  return new Map(builtInChainNames[table].map((name) => [name, { policy: 'ACCEPT', rules: [] }]));
}

/** Parses a line such as `:KUBE-SERVICES - [0:0]`. */
function declareChain(chains: Map<string, MutableChain>, text: string): void {
  const [name = '', policy] = text.slice(1).split(/\s+/);
  if (name.length === 0 || name.length > 28)
    throw new LineError(`a chain name must have 1 to 28 characters, not ${name.length}`);
  if (/^(-.*|ACCEPT|DROP|RETURN|QUEUE)$/.test(name))
    throw new LineError(`${name} is not a valid chain name`);
  const isBuiltIn = chains.get(name)?.policy !== undefined;
  if (isBuiltIn && (policy === 'ACCEPT' || policy === 'DROP'))
    chains.set(name, { policy, rules: [] });
  else if (!isBuiltIn && policy === '-') chains.set(name, { rules: [] });
  else
    throw new LineError(
      `this chain must be declared as ":${name} ${isBuiltIn ? 'ACCEPT' : '-'} [0:0]"`,
    );
}

/** Parses a line such as `-A KUBE-SERVICES -d 10.96.0.10 -j KUBE-SVC-X`. */
function appendRule(chains: Map<string, MutableChain>, text: string, line: number): void {
  const words = splitWords(text);
  if (!words) throw new LineError('a quote is never closed');
  const [command, name = '', ...rest] = words;
  if (command !== '-A') throw new LineError(`the tracer supports only -A, not ${command}`);
  const chain = chains.get(name);
  if (!chain) throw new LineError(`the chain ${name} is not declared in this table`);
  const options = parseOptions(rest);
  const target = parseTarget(options);
  if (target?.kind === 'jump') validateJump(chains.get(target.chain), target.chain);
  chain.rules.push({ line, text, matches: parseMatches(options), ...(target && { target }) });
}

/** A rule can jump only to a chain declared above it, and never to a built-in chain. */
function validateJump(chain: MutableChain | undefined, name: string): void {
  if (!chain) throw new LineError(`there is no chain ${name} in this table to jump to`);
  if (chain.policy) throw new LineError(`${name} is a built-in chain, so rules can't jump to it`);
}
