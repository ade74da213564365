import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { courseVersion, MachineFault } from '../../../grader/index.ts';
import { removeTree } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import { readJson } from '../../supervisor/store/read-json.ts';
import { renameSynced } from '../../supervisor/store/rename-synced.ts';
import type { ExtractedLayer, LayerEntry } from './extract-layer.ts';
import { IdleRoots } from './idle-roots.ts';
import type { ImageConfig } from './image-config.ts';
import { type LockOptions, lockFolder } from './lock-folder.ts';

const format = 'course/images/v1';
const entriesFile = 'entries.json';
const fingerprintFile = 'fingerprint';

/** A real image that the learner has loaded. */
export interface LoadedImage {
  /** The digest of its configuration, which Docker shows as the image ID. */
  readonly id: string;
  /** The digest that a Pod's status reports. */
  readonly digest: string;
  /** In the form of `normalizeImageName`. No other image has any of them. */
  readonly names: readonly string[];
  /** Lowest first, with the digest and size of each uncompressed tar file. */
  readonly layers: readonly { readonly digest: string; readonly size: number }[];
  readonly config: ImageConfig;
}

/**
 * A workspace's loaded images, in `.course/images`. Images share the layers that they have in
 * common. A change only takes effect when `index.json` is replaced, so an interrupted one leaves
 * nothing but unused files, which the next change removes.
 */
export class ImageStore {
  readonly path: string;
  readonly idleRoots: IdleRoots;
  readonly #layers: string;
  #cache: { readonly stamp: string; readonly images: readonly LoadedImage[] } | undefined;

  constructor(workspace: string) {
    this.path = join(workspace, '.course', 'images');
    this.idleRoots = new IdleRoots(join(this.path, 'idle'));
    this.#layers = join(this.path, 'layers');
  }

  /**
   * Lists the images, and returns the same array until they change. Throws MachineFault if the
   * index is damaged or was written by a newer version.
   */
  list(): readonly LoadedImage[] {
    const stats = statSync(this.#index, { throwIfNoEntry: false });
    const stamp = stats ? [stats.ino, stats.ctimeMs, stats.size].join() : '';
    if (this.#cache?.stamp !== stamp)
      this.#cache = { stamp, images: stats ? this.#readIndex() : [] };
    return this.#cache.images;
  }

  /** Lists what a layer contains. */
  readLayer(digest: string): LayerEntry[] {
    return JSON.parse(readFileSync(join(this.#getLayerPath(digest), entriesFile), 'utf8'));
  }

  /** Returns where the contents of a layer's file are. */
  locateFile(digest: string, { file }: { readonly file: string }): string {
    return `${this.#getLayerPath(digest)}/${file}`;
  }

  /** Returns a value that changes when one of the image's layers is repaired or copied. */
  getStamp({ layers }: LoadedImage): string {
    const paths = layers.map(({ digest }) => this.locateFile(digest, { file: entriesFile }));
    const stats = paths.map((path) => statSync(path, { throwIfNoEntry: false }));
    return stats.map((each) => `${each?.ino} ${each?.mtimeMs}`).join();
  }

  /** Gives the layers' files to this user, if the disk has owners. */
  async setOwner(digests: readonly string[], uid: number): Promise<void> {
    // `chown` changes a directory after the files in it.
    const paths = digests
      .map((digest) => this.#getLayerPath(digest))
      .filter((path) => statSync(path).uid !== uid);
    if (paths.length > 0) await tryToRun('chown', ['-R', `${uid}:${uid}`, ...paths]);
  }

  /**
   * Replaces the images with those that `change` returns, and deletes the layers that none of them
   * uses. It gets the path of a directory that it may create to work in. Changes by other processes
   * wait their turn.
   */
  async update(
    change: (scratch: string) => Promise<readonly LoadedImage[]> | readonly LoadedImage[],
    options: LockOptions,
  ): Promise<void> {
    mkdirSync(this.#layers, { recursive: true, mode: 0o700 });
    const unlock = await lockFolder(this.path, options);
    try {
      this.#prune();
      const images = (await change(this.#scratch)).filter(({ names }) => names.length > 0);
      this.#writeIndex(JSON.stringify({ format, images }));
      this.#cache = undefined;
    } finally {
      try {
        this.#prune();
      } finally {
        unlock();
      }
    }
  }

  /** Returns false if a layer has changed since it was added, or has no fingerprint to tell. */
  isIntact(digest: string): boolean {
    const path = this.#getLayerPath(digest);
    const recorded = readJson(join(path, fingerprintFile));
    return recorded !== undefined && recorded === getFingerprint(path);
  }

  /**
   * Moves an extracted layer's directory into the store. Returns false if the store had the same
   * files already. Only call it during `update`.
   */
  addLayer(folder: string, { digest, entries }: ExtractedLayer): boolean {
    const path = this.#getLayerPath(digest);
    writeFileSync(join(folder, entriesFile), JSON.stringify(entries));
    const fingerprint = getFingerprint(folder);
    const isChanged = fingerprint !== getFingerprint(path);
    writeFileSync(join(folder, fingerprintFile), JSON.stringify(fingerprint));
    removeTree(path);
    renameSync(folder, path);
    return isChanged;
  }

  /**
   * Waits until the added layers are on disk, where that's possible, so that the index can't get
   * there first. Syncing the whole file system is much faster than syncing thousands of files.
   */
  async syncLayers(): Promise<void> {
    removeTree(this.#scratch);
    await tryToRun('sync', ['-f', this.#layers]);
  }

  #readIndex(): readonly LoadedImage[] {
    const index = readJson(this.#index) as { format?: string; images: LoadedImage[] } | undefined;
    if (index?.format === format) return index.images;
    throw new MachineFault(
      t('{path} is damaged, or was written by a newer version of the course than {version}.', {
        path: this.#index,
        version: courseVersion,
      }),
      t('Use that version, or delete {path} and load your images again.', { path: this.path }),
    );
  }

  #writeIndex(text: string): void {
    try {
      writeFileSync(`${this.#index}.part`, text, { mode: 0o600, flush: true });
      renameSynced(`${this.#index}.part`, this.#index);
    } catch (error) {
      // Removing an image has to work on a full disk, and overwriting a file takes no more room.
      const size = statSync(this.#index, { throwIfNoEntry: false })?.size ?? 0;
      const padding = size - Buffer.byteLength(text);
      if (padding < 0) throw error;
      writeFileSync(this.#index, text + ' '.repeat(padding), { flag: 'r+', flush: true });
    }
  }

  #prune(): void {
    removeTree(this.#scratch);
    this.idleRoots.removeAllBut(this.list().map(({ id }) => id));
    const layers = this.list().flatMap((image) => image.layers);
    const used = new Set(layers.map(({ digest }) => this.#getLayerPath(digest)));
    for (const path of readdirSync(this.#layers).map((name) => join(this.#layers, name))) {
      if (!used.has(path)) removeTree(path);
    }
  }

  #getLayerPath(digest: string): string {
    return `${this.#layers}/${digest.replace('sha256:', '')}`;
  }

  get #index(): string {
    return join(this.path, 'index.json');
  }

  get #scratch(): string {
    return join(this.path, 'incoming');
  }
}

/**
 * Hashes a layer's entries and each file's size, mode and time, which any write changes. Returns
 * undefined if something is missing. Reading the contents would take as long as unpacking them.
 */
function getFingerprint(folder: string): string | undefined {
  try {
    const text = readFileSync(join(folder, entriesFile), 'utf8');
    const hash = createHash('sha256').update(text);
    for (const entry of JSON.parse(text) as LayerEntry[]) {
      if (entry.type !== 'file') continue;
      const { size, mode, mtimeMs } = statSync(`${folder}/${entry.file}`);
      hash.update(`${size} ${mode} ${mtimeMs}\n`);
    }
    return hash.digest('hex');
  } catch {
    return undefined;
  }
}

function tryToRun(program: string, args: readonly string[]): Promise<unknown> {
  return new Promise((resolve) => execFile(program, args, resolve));
}
