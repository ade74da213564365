import type { ProxiedPort } from 'course/kit';
import { renderBaseTable, renderOperation, renderTransaction } from '#nftables';
import type { Exercise } from '../../exercises/index.ts';
import type { Address, OutcomeCounts, Stage } from './namespace/protocol.ts';
import { planSyncs, type Sync } from './plan-syncs.ts';
import { describeRejection } from './requirements.ts';
import { runInNamespace } from './run-in-namespace.ts';
import { descriptions } from './scenario.ts';

/** The syncs that the kernel accepted, and why there are no more. */
export interface NftablesReport {
  readonly syncs: readonly SyncReport[];
  readonly problem: string | null;
  /** Set if the problem is that this kernel rejected a valid transaction. */
  readonly isMachineProblem?: true;
}

export interface SyncReport {
  /** The function that returned the transaction. */
  readonly name: string;
  readonly description: string;
  /** In nft's syntax, without the table's name. */
  readonly operations: readonly string[];
  readonly services: readonly ServiceReport[];
}

export interface ServiceReport {
  readonly name: string;
  readonly address: string;
  /** Connections that no rule translated or rejected are counted as `untouched`. */
  readonly outcomes: OutcomeCounts;
  readonly expected: readonly string[];
  /** Whether all the expected outcomes occurred, and no others. */
  readonly ok: boolean;
}

/** Correct rules miss one of three endpoints in fewer than 1 in 10^15 runs. */
const connections = 90;

/**
 * Loads the rules of the file under `root`, or of the reference if it's null, and connects to each
 * Service after each sync. Throws MissingPartError or MachineFault.
 */
export async function runNftables(
  exercise: Exercise,
  root: string | null,
): Promise<NftablesReport> {
  const { syncs, problem } = await planSyncs(exercise, root);
  const results = await runInNamespace(listServers(syncs), syncs.map(toStage));
  const reports: SyncReport[] = [];
  for (const [i, result] of results.entries()) {
    const sync = syncs[i]!;
    if ('error' in result)
      return {
        syncs: reports,
        problem: describeRejection(sync.name, result.error),
        isMachineProblem: true,
      };
    reports.push(reportSync(sync, result.counts));
  }
  return { syncs: reports, problem };
}

/**
 * A server also listens on each Service's own address. Without it, a connection that the rules
 * missed would be refused, just like one that they rejected.
 */
function listServers(syncs: readonly Sync[]): Address[] {
  const ports = syncs.flatMap((sync) => sync.ports);
  const addresses = new Set(ports.flatMap((port) => [getAddress(port), ...port.endpoints]));
  return [...addresses].map((address) => {
    const [ip, port] = address.split(':');
    return { ip: ip!, port: Number(port) };
  });
}

function toStage({ operations, ports }: Sync, index: number): Stage {
  return {
    script: (index === 0 ? renderBaseTable() : '') + renderTransaction(operations),
    targets: ports.map(({ destinations }) => ({ ...destinations[0]!, connections })),
  };
}

function reportSync(
  { name, operations, ports }: Sync,
  counts: readonly OutcomeCounts[],
): SyncReport {
  return {
    name,
    description: descriptions[name],
    operations: operations.map(renderOperation),
    services: ports.map((port, i) => reportService(port, counts[i]!)),
  };
}

function reportService(port: ProxiedPort, counts: OutcomeCounts): ServiceReport {
  const address = getAddress(port);
  const expected = port.endpoints.length > 0 ? port.endpoints : ['refused'];
  const seen = Object.keys(counts).sort();
  const outcomes = Object.fromEntries(
    seen.map((outcome) => [outcome === address ? 'untouched' : outcome, counts[outcome]!]),
  );
  return { name: port.name, address, outcomes, expected, ok: seen.join() === expected.join() };
}

function getAddress({ destinations }: ProxiedPort): string {
  const { ip, port } = destinations[0]!;
  return `${ip}:${port}`;
}
