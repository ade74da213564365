// Runs Pods on a machine under TMPDIR, which a test has put on a small file system. Each Pod starts
// once the one before it has ended, or has started if it's in the background. Prints a `DiskReport`.
import { mkdirSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { TestMachine } from './test-machine.ts';

export interface ScriptedPod {
  /** Runs in a directory that has the persistent volume `data` and the emptyDir `scratch`. */
  readonly script: string;
  readonly isBackground?: boolean;
}

export interface DiskReport {
  /** For each Pod, why it was evicted or couldn't start, or else its exit code or `running`. */
  readonly outcomes: readonly (string | number)[];
  readonly volumeFiles: readonly string[];
}

const disk = join(tmpdir(), 'disk');
mkdirSync(join(disk, 'volume'), { recursive: true });
const harness = new TestMachine({ isolated: process.argv[2] === 'true', disk });
const shared = { '/data': '/volume', '/scratch': 'scratch' };
const uids: string[] = [];
for (const { script, isBackground } of JSON.parse(process.argv[3]!) as ScriptedPod[]) {
  const uid = harness.run({ command: ['sh', '-c', script] }, { shared }, { disk: true });
  uids.push(uid);
  await harness.waitForEvent(isBackground ? 'started' : 'ended', `${uid}-0`);
}
// Leave time for a wrong eviction of a Pod in the background.
await pause(500);
const events = [...harness.events, ...harness.machine.takeEvents()];
const outcomes = uids.map(findOutcome);
await harness.close();
const report: DiskReport = { outcomes, volumeFiles: readdirSync(join(disk, 'volume')) };
console.log(JSON.stringify(report));

function findOutcome(uid: string): string | number {
  for (const event of events) {
    if (event.type === 'evicted' && event.uid === uid) return event.eviction.message;
    if (event.type === 'ended' && event.id === `${uid}-0`) return event.message ?? event.exitCode;
  }
  return 'running';
}
