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
  /** Returns where the contents of a layer's file are. */
  readonly locateFile: (layer: number, entry: { readonly file: string }) => string;
  /** The user that Pods run as, if that isn't the current one. It must own the layers' files. */
  readonly owner: number | null;
}

/** How many entries to create before the daemon gets to serve its clients again. */
const entriesPerTurn = 300;

/**
 * Creates an image's root file system in `root`, which must not exist. Its files are hard links
 * into the store, or else copies. It only writes into directories that it has created itself, and
 * never replaces anything, so no write can follow a link out of `root`.
 */
export class RootWriter {
  readonly #root: string;
  readonly #source: RootSource;
  readonly #modes: ReadonlyMap<string, number>;
  readonly #written = new Map<string, 'directory' | 'leaf'>();
  /** The copy of each stored file that couldn't be linked. Busybox has 400 names for one file. */
  readonly #copies = new Map<string, string>();

  constructor(root: string, source: RootSource) {
    this.#root = root;
    this.#source = source;
    this.#modes = readFolderModes(source.layers);
  }

  /** Adds entries in any order, with the directories that they imply. */
  async add(entries: readonly PlacedEntry[]): Promise<void> {
    this.#addFolder('/');
    for (const [index, placed] of entries.entries()) {
      if (index % entriesPerTurn === 0) await yieldToEventLoop();
      const { path, type } = placed.entry;
      this.#addFolder(type === 'directory' ? path : posix.dirname(path));
      if (type === 'directory') continue;
      this.#claim(path, 'leaf');
      const target = this.#root + path;
      const { layer, entry } = followHardLink(placed, this.#source.layers);
      if (entry.type === 'file') {
        const stored = this.#source.locateFile(layer, entry);
        if (!tryLink(this.#copies.get(stored) ?? stored, target)) await this.#copy(stored, target);
      } else if (entry.type === 'symlink') {
        symlinkSync(entry.target, target);
        this.#setOwner(target);
      } else throw new Error(`${path} is a hard link to a file that the image lacks`);
    }
  }

  #addFolder(path: string): void {
    if (this.#written.get(path) === 'directory') return;
    if (path !== '/') this.#addFolder(posix.dirname(path));
    this.#claim(path, 'directory');
    const target = this.#root + path;
    mkdirSync(target);
    chmodSync(target, this.#modes.get(path) ?? 0o755);
    this.#setOwner(target);
  }

  #claim(path: string, kind: 'directory' | 'leaf'): void {
    if (this.#written.has(path))
      throw new Error(`mergeLayers returned ${path} as both a file and a directory`);
    this.#written.set(path, kind);
  }

  async #copy(stored: string, target: string): Promise<void> {
    await copyFile(stored, target, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE);
    const { atime, mtime } = statSync(stored);
    utimesSync(target, atime, mtime);
    this.#setOwner(target);
    this.#copies.set(stored, target);
  }

  #setOwner(target: string): void {
    const { owner } = this.#source;
    if (owner !== null) lchownSync(target, owner, owner);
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
