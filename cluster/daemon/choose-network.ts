import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { getUserDirectory } from '../../platform/index.ts';
import { maxNetworks } from '../kubernetes/live/addresses.ts';

/**
 * The number of a network that no other cluster of this person has, running or not: Services keep their addresses while a cluster
 * is stopped. For each number, a file in the person's own folder says whose it is.
 */
export function chooseNetwork(cluster: string): number {
  const numbers = Array.from({ length: maxNetworks }, (_, number) => number);
  return numbers.find((number) => claimNetwork(cluster, number)) ?? 0;
}

/** Lets other clusters have the network of one that is deleted. */
export function releaseNetwork(cluster: string): void {
  const home = getUserDirectory('state');
  if (!home) return;
  for (let number = 0; number < maxNetworks; number++) {
    const file = join(home, 'networks', String(number));
    try {
      if (readFileSync(file, 'utf8') === cluster) rmSync(file);
    } catch {
      // No cluster has it.
    }
  }
}

/** Notes whose a network is. False if another cluster has it. */
export function claimNetwork(cluster: string, number: number): boolean {
  const home = getUserDirectory('state');
  if (!home) return true;
  const file = join(home, 'networks', String(number));
  try {
    const owner = existsSync(file) ? readFileSync(file, 'utf8') : undefined;
    if (owner === cluster) return true;
    if (owner !== undefined && existsSync(owner)) return false;
    rmSync(file, { force: true });
    mkdirSync(join(home, 'networks'), { recursive: true, mode: 0o700 });
    // Fails if another cluster is made at this moment.
    writeFileSync(file, cluster, { flag: 'wx' });
    return true;
  } catch (error) {
    // Where nothing can be noted, all have the same one.
    return (error as NodeJS.ErrnoException).code !== 'EEXIST';
  }
}
