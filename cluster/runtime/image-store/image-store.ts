import { mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { courseVersion, MachineFault } from '../../../grader/index.ts';
import { removeTree } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import { readJson } from '../../supervisor/store/read-json.ts';
import { replaceFile } from '../../supervisor/store/replace-file.ts';
import type { ExtractedLayer, LayerEntry } from './extract-layer.ts';
import type { ImageConfig } from './image-config.ts';
import { lockFolder } from './lock-folder.ts';

const format = 'course/images/v1';
const entriesFile = 'entries.json';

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
  #cache: { readonly stamp: string; readonly images: readonly LoadedImage[] } | undefined;

  constructor(workspace: string) {
    this.path = join(workspace, '.course', 'images');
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
    return join(this.#getLayerPath(digest), file);
  }

  /**
   * Replaces the images with those that `change` returns, and deletes the layers that none of them
   * uses. It gets the path of a directory that it may create to work in. Changes by other processes wait their turn.
   */
  async update(
    change: (scratch: string) => Promise<readonly LoadedImage[]> | readonly LoadedImage[],
    signal?: AbortSignal,
  ): Promise<void> {
    mkdirSync(this.#layers, { recursive: true, mode: 0o700 });
    const unlock = await lockFolder(this.path, signal);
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

  /** Moves an extracted layer's directory into the store. Only call it during `update`. */
  addLayer(folder: string, { digest, entries }: ExtractedLayer): void {
    writeFileSync(join(folder, entriesFile), JSON.stringify(entries));
    renameSync(folder, this.#getLayerPath(digest));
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
      replaceFile(this.#index, text);
    } catch (error) {
      // Removing an image has to work on a full disk, and overwriting a file takes no more room.
      const size = statSync(this.#index, { throwIfNoEntry: false })?.size ?? 0;
      const padding = size - Buffer.byteLength(text);
      if (padding < 0) throw error;
      writeFileSync(this.#index, text + ' '.repeat(padding), { flag: 'r+' });
    }
  }

  #prune(): void {
    removeTree(this.#scratch);
    const layers = this.list().flatMap((image) => image.layers);
    const used = new Set(layers.map(({ digest }) => this.#getLayerPath(digest)));
    for (const path of readdirSync(this.#layers).map((name) => join(this.#layers, name))) {
      if (!used.has(path)) removeTree(path);
    }
  }

  #getLayerPath(digest: string): string {
    return join(this.#layers, digest.replace('sha256:', ''));
  }

  get #index(): string {
    return join(this.path, 'index.json');
  }

  get #layers(): string {
    return join(this.path, 'layers');
  }

  get #scratch(): string {
    return join(this.path, 'incoming');
  }
}
