import { type ClaimNote, forgetClaim, isHere, parseClaim, readClaim } from './claim-note.ts';
import type { ClusterFolder } from './cluster-folder.ts';
import { askControl } from './control/control-client.ts';
import type { Holder } from './holder.ts';
import { isAlive } from './is-alive.ts';
import { sayThroughFolder } from './knock.ts';
import { findOldHolder } from './old-holder.ts';
import { controlSocket, isHeard, readRecord, removeRunFolder } from './running-record.ts';

/** Undefined when nobody has the cluster. What a program that was killed has left of its sockets is removed. */
export async function findHolder(folder: ClusterFolder): Promise<Holder | undefined> {
  const text = readClaim(folder);
  if (text === undefined) return findUnclaimed(folder);
  const claim = parseClaim(folder, text);
  const holder =
    typeof claim === 'string'
      ? await findOldHolder(folder, claim)
      : claim && (await findLiving(folder, claim));
  if (!holder) forgetClaim(folder, text);
  return holder;
}

/** Somebody has deleted the claim, but not what else is noted. */
function findUnclaimed(folder: ClusterFolder): Promise<Holder | undefined> | undefined {
  const record = readRecord(folder);
  return record && findOldHolder(folder, record.runFolder);
}

async function findLiving(folder: ClusterFolder, claim: ClaimNote): Promise<Holder | undefined> {
  const socket = controlSocket(claim);
  if (await isHeard(socket, folder.claim)) return describe(folder, claim, true);
  const canLive = !isHere(claim) || isAlive(claim.pid);
  // Its socket can have been deleted. It makes a new one before it answers.
  if (canLive && (await sayThroughFolder(folder, 'knock')))
    return describe(folder, claim, await isHeard(socket, folder.claim));
  removeRunFolder(claim.runFolder);
  return undefined;
}

function describe(folder: ClusterFolder, claim: ClaimNote, hears: boolean): Holder {
  const { pid, host } = claim;
  const here = isHere(claim);
  const text = readClaim(folder);
  return {
    hears,
    outOfReach: `Your cluster is running in another container or on another computer (${host}) that shares this directory.`,
    lives: () => (here ? isAlive(pid) : readClaim(folder) === text),
    stop: () =>
      hears ? askControl(controlSocket(claim), { ask: 'stop' }) : sayThroughFolder(folder, 'stop'),
    kill: () => {
      if (here) process.kill(pid, 'SIGKILL');
    },
  };
}
