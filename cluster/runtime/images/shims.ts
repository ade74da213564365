import type { MountedFile } from '#small-cluster';
import { quoteWord } from '../../../platform/index.ts';
import { locateProgram } from './has-program.ts';
import type { Image } from './image.ts';

/** This folder of a container is the first of its PATH. */
export const shimFolder = '/opt/shims';

/**
 * The scripts that stand before this computer's programs in a container without walls. In them, `$real` is the program itself, and
 * `lease_port 6379` prints a free port of 127.0.0.1, to which the Pod's port 6379 leads from then on.
 */
export function shimFiles(
  { shims = {} }: Image,
  folders: readonly string[],
  leasePort: readonly string[],
): MountedFile[] {
  return Object.entries(shims).flatMap(([name, script]) => {
    const real = locateProgram(name, folders);
    if (!real) return [];
    const lease = `lease_port() { ${leasePort.map(quoteWord).join(' ')} "$1"; }`;
    const text = ['#!/bin/sh', 'set -e', `real=${quoteWord(real)}`, lease, script, ''].join('\n');
    return [{ path: `${shimFolder}/${name}`, text, mode: 0o755 }];
  });
}
