import { IptablesError } from './iptables-error.ts';
import type { IptablesChain, IptablesRule, IptablesRules } from './rule.ts';

type Chains = ReadonlyMap<string, IptablesChain>;

/** For each restricted target, the built-in chains from which the kernel allows it to be reached. */
const places: Readonly<Record<string, readonly string[]>> = {
  DNAT: ['nat PREROUTING', 'nat OUTPUT'],
  MASQUERADE: ['nat POSTROUTING'],
  REJECT: ['filter INPUT', 'filter FORWARD', 'filter OUTPUT'],
  DROP: ['filter INPUT', 'filter FORWARD', 'filter OUTPUT'],
};

/**
 * Runs the checks that span several rules: every jump goes to an existing chain, there are no loops, and every target is
 * allowed where it's reached.
 */
export function checkJumps(tables: IptablesRules): void {
  for (const table of ['nat', 'filter'] as const)
    for (const [name, { policy }] of tables[table])
      if (policy) follow(tables[table], name, `${table} ${name}`, [], new Set());
  for (const table of ['nat', 'filter'] as const) {
    const seen = new Set<string>();
    for (const name of tables[table].keys()) follow(tables[table], name, table, [], seen);
  }
}

/** `from` is the built-in chain where the packet entered, or just the table for a chain that may be unreachable. */
function follow(
  chains: Chains,
  name: string,
  from: string,
  path: readonly string[],
  seen: Set<string>,
): void {
  if (seen.has(name)) return;
  const way = [...path, name];
  for (const rule of chains.get(name)?.rules ?? []) {
    const { target } = rule;
    if (!target) continue;
    if (target.kind !== 'jump') checkPlace(rule, target.kind, from);
    else if (way.includes(target.chain))
      throw makeError(rule, `these chains form a loop: ${[...way, target.chain].join(', ')}`);
    else follow(chains, target.chain, from, way, seen);
  }
  seen.add(name);
}

function checkPlace(rule: IptablesRule, target: string, from: string): void {
  const allowed = places[target];
  if (!allowed || allowed.some((place) => place === from || place.split(' ')[0] === from)) return;
  throw makeError(
    rule,
    `${target} is allowed only in ${allowed.join(', ')} and in chains called from there, not from ${from}`,
  );
}

function makeError({ line, text }: IptablesRule, problem: string): IptablesError {
  return new IptablesError(line, problem, text);
}
