import { existsSync } from 'node:fs';
import { execa } from 'execa';
import { builtFile } from '../../grader/hosting.ts';
import { MachineFault } from '../../grader/index.ts';
import { getNamespaceIds } from './namespace/isolation.ts';
import type { Address, NamespaceJob, Stage, StageResult } from './namespace/protocol.ts';
import { describeNamespaceFailure, describeProbeFailure, findPrograms } from './requirements.ts';

/** Root gets a user namespace too, which takes away its privileges over the host's network. */
const unshareFlags = ['--user', '--map-root-user', '--net'];

/** Uses each kernel feature that a ruleset can, so that a missing one isn't blamed on the learner. */
const featureProbe = `add table ip probe
add chain ip probe nat { type nat hook output priority -100; }
add chain ip probe filter { type filter hook output priority 0; }
add rule ip probe nat meta l4proto tcp dnat ip addr . port to numgen random mod 1 map { 0 : 192.0.2.2 . 80 }
add rule ip probe filter ct state new ip daddr . meta l4proto . th dport { 192.0.2.2 . tcp . 80 } reject
`;

const probeStages: readonly Stage[] = [featureProbe, 'delete table ip probe\n'].map((script) => ({
  script,
  targets: [],
}));

/**
 * Starts the servers in a throwaway network namespace and runs the stages there, in order. Throws
 * MachineFault if this machine can't.
 */
export async function runInNamespace(
  servers: readonly Address[],
  stages: readonly Stage[],
): Promise<StageResult[]> {
  const { unshare, ...programs } = findPrograms();
  if (!existsSync('/proc/self/ns/user'))
    throw new MachineFault(
      "This system doesn't provide user namespaces.",
      'Use a standard Linux kernel with /proc mounted, such as the one in WSL 2.',
    );
  const job: NamespaceJob = {
    hostNamespaces: getNamespaceIds(),
    programs,
    servers,
    stages: [...probeStages, ...stages],
  };
  const args = [...unshareFlags, process.execPath, builtFile('nftables-namespace.js')];
  const run = await execa(unshare, args, {
    input: JSON.stringify(job),
    env: { LC_ALL: 'C' },
    reject: false,
  });
  if (run.failed) throw describeNamespaceFailure(run.stderr || (run.shortMessage ?? ''));
  const results: StageResult[] = JSON.parse(run.stdout);
  for (const result of results.splice(0, probeStages.length)) {
    if ('error' in result) throw describeProbeFailure(result.error);
  }
  return results;
}
