import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeTree } from '../../../platform/index.ts';
import type { ImageStore } from './image-store.ts';
import { tryLink } from './write-root.ts';

/**
 * Chooses where a cluster unpacks images: the first directory that can hold links into the store,
 * under names that differ only in case. If there's none, the first one has to hold copies.
 */
export function chooseRootsFolder(store: ImageStore, candidates: readonly string[]): string {
  // A cluster that was killed may have chosen any of them.
  for (const folder of candidates) removeTree(folder);
  return candidates.find((folder) => canHoldLinks(store, folder)) ?? candidates[0]!;
}

function canHoldLinks(store: ImageStore, folder: string): boolean {
  const probe = join(store.path, `probe-${process.pid}`);
  try {
    for (const path of [store.path, folder]) mkdirSync(path, { recursive: true, mode: 0o700 });
    writeFileSync(probe, '');
    return ['a', 'A'].every((name) => tryLink(probe, join(folder, name)));
  } catch {
    // The disk is full, which mustn't keep the cluster from starting.
    return false;
  } finally {
    for (const path of [probe, folder]) removeTree(path);
  }
}
