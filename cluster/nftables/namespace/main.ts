// Entry point of the process in the network namespace. It's both the servers and their client, so
// when it exits, the namespace is empty and the kernel removes it along with its rules.
import { spawnSync } from 'node:child_process';
import { json } from 'node:stream/consumers';
import { countOutcomes, startServer } from './connections.ts';
import { requireIsolation } from './isolation.ts';
import type { NamespaceJob, OutcomeCounts, StageResult } from './protocol.ts';

/** Makes every address local, so that servers can listen anywhere without a veth module. */
const networkSetup = `link set lo up
address add 192.0.2.1/32 dev lo
route add local 0.0.0.0/0 dev lo src 192.0.2.1
`;

// After `kill -9`, the command can't stop this process.
const parentPid = process.ppid;
setInterval(() => process.ppid === parentPid || process.exit(1), 200).unref();

try {
  console.log(JSON.stringify(await runJob((await json(process.stdin)) as NamespaceJob)));
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 1;
}

async function runJob(job: NamespaceJob): Promise<StageResult[]> {
  requireIsolation(job.hostNamespaces);
  const setupError = run(job.programs.ip, ['-batch', '-'], networkSetup);
  if (setupError !== null) throw new Error(`ip: ${setupError}`);
  await Promise.all(job.servers.map(startServer));
  const results: StageResult[] = [];
  for (const { script, targets } of job.stages) {
    const error = loadScript(job.programs.nft, script);
    if (error !== null) return [...results, { error }];
    const counts: OutcomeCounts[] = [];
    for (const target of targets) counts.push(await countOutcomes(target, target.connections));
    results.push({ counts });
  }
  return results;
}

/** Node connects a child's stdin to a socket, which some versions of nft can't read. */
function loadScript(nft: string, script: string): string | null {
  return run('/bin/sh', ['-c', 'cat | "$0" -f -', nft], script);
}

/** Runs a program and returns its error message, or null if it succeeds. */
function run(program: string, args: readonly string[], input: string): string | null {
  const { status, stderr, error } = spawnSync(program, args, { input, encoding: 'utf8' });
  return status === 0 ? null : stderr?.trim() || (error?.message ?? `exit code ${status}`);
}
