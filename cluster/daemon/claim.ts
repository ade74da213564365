import { rmSync } from 'node:fs';
import { MachineFault } from '../../grader/index.ts';
import { readClaim, writeClaim } from './claim-note.ts';
import type { ClusterFolder } from './cluster-folder.ts';
import { acknowledgeFileSignal, readFileSignals } from './file-signal.ts';
import { findLockHolder } from './find-lock-holder.ts';
import { createRunFolder } from './run-folder.ts';
import { removeRunFolder } from './running-record.ts';

/** The right to run the cluster of a workspace: two programs would spoil its state. */
export interface Claim {
  /** For sockets and the files of Pods. */
  readonly runFolder: string;
  /** Called once a second. */
  onLook: () => void;
  /** Called when the cluster must end: its folder is gone, or has come to another program, or somebody asks for it there. */
  onEnd: () => void;
  /** Gives the right back, and removes the folder. */
  release(): void;
}

const lookMs = 1000;

/** Takes the right, and removes what a program that was killed has left. Rejects while another program has it. */
export async function claimCluster(folder: ClusterFolder): Promise<Claim> {
  if (await findLockHolder(folder)) throw taken();
  rmSync(folder.running, { force: true });
  const runFolder = await createRunFolder();
  if (writeClaim(folder, runFolder)) return guardClaim(folder, runFolder);
  removeRunFolder(runFolder);
  throw taken();
}

function guardClaim(folder: ClusterFolder, runFolder: string): Claim {
  const text = readClaim(folder);
  const claim: Claim = {
    runFolder,
    onLook: () => {},
    onEnd: () => process.exit(1),
    release() {
      clearInterval(looking);
      removeRunFolder(runFolder);
      if (readClaim(folder) === text) rmSync(folder.claim, { force: true });
    },
  };
  const looking = setInterval(() => look(folder, text, claim), lookMs).unref();
  return claim;
}

function look(folder: ClusterFolder, text: string | undefined, claim: Claim): void {
  try {
    if (readClaim(folder) !== text) return void claim.onEnd();
    claim.onLook();
    for (const word of readFileSignals(folder)) {
      acknowledgeFileSignal(folder, word);
      if (word === 'stop') claim.onEnd();
    }
  } catch {
    // The disk is full, or does not answer. The next look is soon.
  }
}

function taken(): MachineFault {
  return new MachineFault(
    'Another command is starting or stopping your cluster right now.',
    'Try again in a few seconds: npx course cluster up',
  );
}
