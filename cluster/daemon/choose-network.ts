import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { getUserDirectory } from '../../platform/index.ts';
import { maxNetworks } from '../kubernetes/live/addresses.ts';

/**
 * Reserves a network number that none of the user's other clusters has, including stopped ones,
 * whose Services keep their addresses. A file per number in the user's state directory records its
 * owner.
 */
export function chooseNetwork(cluster: string): number {
  const numbers = Array.from({ length: maxNetworks }, (_, number) => number);
  return numbers.find((number) => reserveNetwork(cluster, number)) ?? 0;
}

/** Frees a deleted cluster's network for other clusters. */
export function releaseNetwork(cluster: string): void {
  const stateDir = getUserDirectory('state');
  if (!stateDir) return;
  for (let number = 0; number < maxNetworks; number++) {
    const file = join(stateDir, 'networks', String(number));
    try {
      if (readFileSync(file, 'utf8') === cluster) rmSync(file);
    } catch {
      // No cluster has reserved this network.
    }
  }
}

/** Records the cluster as a network's owner. Returns false if another cluster owns it. */
export function reserveNetwork(cluster: string, number: number): boolean {
  const stateDir = getUserDirectory('state');
  if (!stateDir) return true;
  const file = join(stateDir, 'networks', String(number));
  try {
    const owner = existsSync(file) ? readFileSync(file, 'utf8') : undefined;
    if (owner === cluster) return true;
    if (owner !== undefined && existsSync(owner)) return false;
    rmSync(file, { force: true });
    mkdirSync(join(stateDir, 'networks'), { recursive: true, mode: 0o700 });
    // Fails if another cluster reserves it at the same moment.
    writeFileSync(file, cluster, { flag: 'wx' });
    return true;
  } catch (error) {
    // If reservations can't be saved, all clusters share the same network.
    return (error as NodeJS.ErrnoException).code !== 'EEXIST';
  }
}
