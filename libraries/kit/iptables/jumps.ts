import { IptablesError } from './iptables-error.ts';
import type { IptablesChain, IptablesRule, IptablesRules } from './rule.ts';

type Chains = ReadonlyMap<string, IptablesChain>;

/** For each restricted target, the built-in chains from which the kernel allows it to be reached. */
const allowedChains: Readonly<Record<string, readonly string[]>> = {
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
  for (const table of ['nat', 'filter'] as const) {
    for (const [name, { policy }] of tables[table]) {
      if (policy) checkChain(tables[table], name, `${table} ${name}`, [], new Set());
    }
  }
  for (const table of ['nat', 'filter'] as const) {
    const seen = new Set<string>();
    for (const name of tables[table].keys()) checkChain(tables[table], name, table, [], seen);
  }
}

/** `from` is the built-in chain where the packet entered, or just the table for a chain that may be unreachable. */
function checkChain(
  chains: Chains,
  name: string,
  from: string,
  path: readonly string[],
  seen: Set<string>,
): void {
  if (seen.has(name)) return;
  const stack = [...path, name];
  for (const rule of chains.get(name)?.rules ?? []) {
    const { target } = rule;
    if (!target) continue;
    if (target.kind !== 'jump') checkTargetAllowed(rule, target.kind, from);
    else if (stack.includes(target.chain))
      throw ruleError(rule, `these chains form a loop: ${[...stack, target.chain].join(', ')}`);
    else checkChain(chains, target.chain, from, stack, seen);
  }
  seen.add(name);
}

function checkTargetAllowed(rule: IptablesRule, target: string, from: string): void {
  const allowed = allowedChains[target];
  if (!allowed || allowed.some((chain) => chain === from || chain.split(' ')[0] === from)) return;
  throw ruleError(
    rule,
    `${target} is allowed only in ${allowed.join(', ')} and in chains called from there, not from ${from}`,
  );
}

function ruleError({ line, text }: IptablesRule, problem: string): IptablesError {
  return new IptablesError(line, problem, text);
}
