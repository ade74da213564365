import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { maxNetworks } from '../../cluster/kubernetes/live/addresses.ts';

/**
 * Gives the next cluster with this XDG_STATE_HOME a network that no test beside it has, and returns its number. Only one cluster of
 * a computer can listen on the address of a Service, and each home begins with the same network.
 */
export function reserveNetwork(stateHome: string): number {
  const worker = Number(process.env.VITEST_POOL_ID ?? 1);
  // From the end, with room for a second cluster.
  const network = maxNetworks - 2 * (1 + (worker % 12));
  const claims = join(stateHome, 'course', 'networks');
  mkdirSync(claims, { recursive: true, mode: 0o700 });
  for (let taken = 0; taken < network; taken++) writeFileSync(join(claims, String(taken)), claims);
  return network;
}
