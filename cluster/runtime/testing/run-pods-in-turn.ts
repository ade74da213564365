// Runs Pods on a machine under TMPDIR, which a test has put on a small file system. Each Pod starts
// once the one before it has ended, or has started if it's in the background. Prints a `DiskReport`.
import { mkdirSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { DiskMonitor } from '../pod/disk-monitor.ts';
import { TestMachine } from './test-machine.ts';

export interface ScriptedPod {
  /** Runs in a directory that has the persistent volume `data` and the emptyDir `scratch`. */
  readonly script: string;
  readonly isBackground?: boolean;
  /** Whether the machine restarts before this Pod. */
  readonly isAfterRestart?: boolean;
}

export interface DiskReport {
  /** For each Pod, why it was evicted or couldn't start, or else its exit code or `running`. */
  readonly outcomes: readonly (string | number)[];
  readonly volumeFiles: readonly string[];
}

const disk = join(tmpdir(), 'disk');
mkdirSync(join(disk, 'volume'), { recursive: true });
let harness = startMachine();
const outcomes: (string | number)[] = [];
const shared = { '/data': '/volume', '/scratch': 'scratch' };
const uids: string[] = [];
for (const { script, isBackground, isAfterRestart } of JSON.parse(
  process.argv[3]!,
) as ScriptedPod[]) {
  if (isAfterRestart) {
    await stopMachine();
    harness = startMachine();
  }
  const config = { disk: true, emptyDirs: [{ name: 'scratch', isInMemory: false }] } as const;
  const uid = harness.run({ command: ['sh', '-c', script] }, { shared }, config);
  uids.push(uid);
  await harness.waitForEvent(isBackground ? 'started' : 'ended', `${uid}-0`);
}
await stopMachine();
const report: DiskReport = { outcomes, volumeFiles: readdirSync(join(disk, 'volume')) };
console.log(JSON.stringify(report));

function startMachine(): TestMachine {
  const diskMonitor = new DiskMonitor([disk], join(tmpdir(), 'evictions.json'));
  return new TestMachine({ isolated: process.argv[2] === 'true', disk, diskMonitor });
}

async function stopMachine(): Promise<void> {
  // Leave time for a wrong eviction of a Pod in the background.
  await pause(500);
  harness.events.push(...harness.machine.takeEvents());
  outcomes.push(...uids.splice(0).map(findOutcome));
  await harness.close();
}

function findOutcome(uid: string): string | number {
  for (const event of harness.events) {
    if (event.type === 'evicted' && event.uid === uid) return event.eviction.message;
    if (event.type === 'ended' && event.id === `${uid}-0`) return event.message ?? event.exitCode;
  }
  return 'running';
}
