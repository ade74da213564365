import {
  chmodSync,
  constants,
  lchownSync,
  linkSync,
  mkdirSync,
  statSync,
  symlinkSync,
  utimesSync,
} from 'node:fs';
import { copyFile } from 'node:fs/promises';
import { posix } from 'node:path';
import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import type { LayerEntry } from './extract-layer.ts';
import type { PlacedEntry } from './merge-layers.ts';

export interface RootSource {
  readonly layers: readonly (readonly LayerEntry[])[];
  /** The entries that the container sees. */
  readonly kept: readonly PlacedEntry[];
  /** Returns where the contents of a layer's file are. */
  readonly locateFile: (layer: number, entry: { readonly file: string }) => string;
  /** The user that Pods run as, if that isn't the current one. It must own the layers' files. */
  readonly owner: number | null;
}

/** How many entries to create before the daemon gets to serve its clients again. */
const entriesPerTurn = 500;

/**
 * Creates an image's root file system in `root`, which must not exist. Its files are hard links
 * into the store, or else copies. All directories are created before the first symlink, and nothing
 * is ever replaced, so no write can follow a link out of `root`.
 */
export async function writeRoot(root: string, source: RootSource): Promise<void> {
  const leaves = source.kept.filter(({ entry }) => entry.type !== 'directory');
  const folders = listFolders(source.kept);
  const clash = leaves.find(({ entry }) => folders.has(entry.path));
  if (clash)
    throw new Error(`mergeLayers returned ${clash.entry.path} as both a file and a directory`);
  const modes = readFolderModes(source.layers);
  const setOwner = (path: string) => {
    if (source.owner !== null) lchownSync(path, source.owner, source.owner);
  };
  for (const [index, folder] of [...folders].sort().entries()) {
    if (index % entriesPerTurn === 0) await yieldToEventLoop();
    const path = root + folder;
    mkdirSync(path);
    chmodSync(path, modes.get(folder) ?? 0o755);
    setOwner(path);
  }
  // Busybox has 400 names for one file, which should share one copy.
  const copies = new Map<string, string>();
  for (const [index, leaf] of leaves.entries()) {
    if (index % entriesPerTurn === 0) await yieldToEventLoop();
    const path = root + leaf.entry.path;
    const { layer, entry } = followHardLink(leaf, source.layers);
    if (entry.type === 'file') {
      const stored = source.locateFile(layer, entry);
      if (tryLink(copies.get(stored) ?? stored, path)) continue;
      await copyWithTimes(stored, path);
      copies.set(stored, path);
    } else if (entry.type === 'symlink') symlinkSync(entry.target, path);
    else throw new Error(`${leaf.entry.path} is a hard link to a file that the image lacks`);
    setOwner(path);
  }
}

/** Fails across file systems, and on those without hard links. */
export function tryLink(from: string, to: string): boolean {
  try {
    linkSync(from, to);
    return true;
  } catch {
    return false;
  }
}

async function copyWithTimes(from: string, to: string): Promise<void> {
  await copyFile(from, to, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE);
  const { atime, mtime } = statSync(from);
  utimesSync(to, atime, mtime);
}

function listFolders(kept: readonly PlacedEntry[]): Set<string> {
  const folders = new Set(['/']);
  for (const { entry } of kept)
    folders.add(entry.type === 'directory' ? entry.path : posix.dirname(entry.path));
  for (const folder of folders) folders.add(posix.dirname(folder));
  return folders;
}

/** The highest layer that states a directory's mode decides it. */
function readFolderModes(layers: RootSource['layers']): Map<string, number> {
  const modes = new Map<string, number>();
  for (const entry of layers.flat()) {
    if (entry.type === 'directory' && entry.mode) modes.set(entry.path, entry.mode);
  }
  return modes;
}

/** Finds the original of a hard link into a lower layer, which few builders create. */
function followHardLink(placed: PlacedEntry, layers: RootSource['layers']): PlacedEntry {
  let { layer, entry } = placed;
  while (entry.type === 'link' && layer > 0) {
    const { target } = entry;
    entry = layers[--layer]!.find(({ path }) => path === target) ?? entry;
  }
  return { layer, entry };
}
