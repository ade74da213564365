// The DaemonSet `rack` mounts the ledger's disks and the nodes' power switches. Each row on a disk
// has its number, and the version, node and abbreviated uid of the Pod that wrote it.
import { t } from '../../../text/messages.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { runInContainer } from '../engine/trials/container-exec.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

/** The name of each shard's disk, by ordinal. */
export const disks = ['disk-c', 'disk-a', 'disk-b'] as const;
/** How many rows each disk has when the goal starts. */
export const initialRows = 120;

/** The first row on a disk that's out of sequence, or else the last one. */
export interface Row {
  /** Its position in the file, which is 0 if the file is empty. */
  readonly line: number;
  readonly number: number;
  readonly version: string;
  readonly podUidPrefix: string;
}

/** Runs a script in the directory that holds `disks` and `power`. Returns undefined if it can't. */
export async function runInRack(cluster: GoalCluster, script: string): Promise<string | undefined> {
  const [pod] = await listReadyPods(cluster, 'rack', 'daemonsets');
  if (!pod) return undefined;
  const response = await runInContainer(cluster, { pod }, `cd "$POD_FILES/" || exit\n${script}`);
  return response.exitCode === 0 ? response.output : undefined;
}

export function describeMissingRack(): string {
  return t('The DaemonSet `rack` has no ready Pod.');
}

/** Writes each disk's owner and initial rows. Returns why it can't yet. */
export async function fillDisks(cluster: GoalCluster): Promise<string | undefined> {
  const printRows = `BEGIN { while (row++ < ${initialRows}) print row, "v1 node-1 5e1f09ab" }`;
  const commands = disks.flatMap((disk, ordinal) => [
    `mkdir -p disks/${disk}`,
    `echo ledger-${ordinal} > disks/${disk}/owner`,
    `awk '${printRows}' > disks/${disk}/rows`,
  ]);
  const output = await runInRack(cluster, commands.join(' && '));
  return output === undefined ? describeMissingRack() : undefined;
}

/** Reads the disks, and returns one row from each, by ordinal. */
export async function auditDisks(cluster: GoalCluster): Promise<Row[] | undefined> {
  const printRow = '{ row = $0 } $1 != NR { exit } END { print NR, row }';
  const commands = disks.map((disk) => `cat disks/${disk}/rows | awk '${printRow}'`);
  const output = await runInRack(cluster, commands.join(' && '));
  return output?.trim().split('\n').map(parseRow);
}

function parseRow(text: string): Row {
  const [line, number, version = '', , podUidPrefix = ''] = text.split(' ');
  return { line: Number(line), number: Number(number), version, podUidPrefix };
}
