import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { maxNetworks } from '../../cluster/kubernetes/live/addresses.ts';

/**
 * Makes the next cluster under this XDG_STATE_HOME use a network that no concurrent test uses, and
 * returns its number. Only one cluster per machine can listen on a Service address, and by default
 * every state directory starts with the same network.
 */
export function reserveNetwork(stateHome: string): number {
  const worker = Number(process.env.VITEST_POOL_ID ?? 1);
  // Count down from the last network, leaving room for a second cluster.
  const network = maxNetworks - 2 * (1 + (worker % 12));
  const locksDir = join(stateHome, 'course', 'networks');
  mkdirSync(locksDir, { recursive: true, mode: 0o700 });
  for (let taken = 0; taken < network; taken++)
    writeFileSync(join(locksDir, String(taken)), locksDir);
  return network;
}
