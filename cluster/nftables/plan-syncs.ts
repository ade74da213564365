import { type NftOperation, type ProxiedPort, proxiedPorts } from 'course/kit';
import { applyTransaction, emptyTable, NftError, natChain, validateTransaction } from '#nftables';
import type { Exercise } from '../../exercises/index.ts';
import { callExports } from '../../grader/index.ts';
import { after, before, type descriptions } from './scenario.ts';

/** A validated transaction from one of the exercise's functions, and the ports it should serve. */
export interface Sync {
  readonly name: keyof typeof descriptions;
  readonly operations: readonly NftOperation[];
  readonly ports: readonly ProxiedPort[];
}

/** The syncs that can be loaded, in order, and why there are no more. */
export interface SyncPlan {
  readonly syncs: readonly Sync[];
  readonly problem: string | null;
}

type UncheckedSync = Omit<Sync, 'operations'> & { readonly value: unknown };

/** Runs the file under `root`, or the reference if it's null. Throws MissingPartError. */
export async function planSyncs(exercise: Exercise, root: string | null): Promise<SyncPlan> {
  const ports = proxiedPorts(before);
  const web = ports[0]!;
  const calls = [
    { name: 'balancingRules', args: [web], ports: [web] },
    { name: 'fullSync', args: [before], ports },
    { name: 'partialSync', args: [before, after], ports: proxiedPorts(after) },
  ] as const;
  const { values, failure } = await callExports(exercise, root, calls);
  const [rules, ...transactions] = values.map((value, i) => ({ ...calls[i]!, value }));
  const callProblem = failure && `${calls[values.length]!.name}: ${failure}`;
  const plan = validateSyncs(transactions, callProblem);
  if (plan.syncs.length > 0 || !rules) return plan;
  if (!Array.isArray(rules.value))
    return { syncs: [], problem: 'balancingRules must return an array of rules.' };
  return validateSyncs([{ ...rules, value: wrapRules(rules.value, web) }], plan.problem);
}

/** Stops at the first invalid transaction. The model explains errors better than nft does. */
function validateSyncs(unchecked: readonly UncheckedSync[], laterProblem: string | null): SyncPlan {
  const syncs: Sync[] = [];
  let table = emptyTable;
  for (const { name, value, ports } of unchecked) {
    try {
      const operations = validateTransaction(value);
      table = applyTransaction(table, operations);
      syncs.push({ name, operations, ports });
    } catch (error) {
      if (!(error instanceof NftError)) throw error;
      return { syncs, problem: `Can't load what ${name} returned. ${error.message}` };
    }
  }
  return { syncs, problem: laterProblem };
}

/** Builds a transaction around one port's rules, so that they can run before `fullSync` works. */
function wrapRules(rules: readonly unknown[], { name, destinations }: ProxiedPort): unknown[] {
  const chain = `service-${name}`;
  const goto = { match: destinations[0], action: { type: 'goto', chain } };
  return [
    { op: 'add chain', chain },
    ...rules.map((rule) => ({ op: 'add rule', chain, rule })),
    { op: 'add rule', chain: natChain, rule: goto },
  ];
}
