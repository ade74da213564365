import { createHash } from 'node:crypto';
import { chmodSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { getPersistentUid } from '../../../grader/hosting.ts';
import { removeTree } from '../../../platform/index.ts';
import type { ImageStore, LoadedImage } from './image-store.ts';
import { type MergeLayers, type PlacedEntry, selectEntries } from './merge-layers.ts';
import { writeRoot } from './write-root.ts';

export interface ClusterImagesOptions {
  readonly store: ImageStore;
  /** Where to unpack images. It must be on the same file system as the store, and is emptied. */
  readonly folder: string;
  readonly mergeLayers: MergeLayers;
  /** Returns a value that changes whenever `mergeLayers` may have been replaced. */
  readonly getMergeVersion: () => unknown;
}

/** An unpacked image that a container is using. */
export interface RootLease {
  /** Its directory under `folder`. */
  readonly name: string;
  release(): void;
}

interface Root {
  readonly name: string;
  readonly written: Promise<void>;
  users: number;
}

/** The root that an image's containers get, as long as `mergeLayers` stays the same. */
interface Merge {
  readonly version: unknown;
  readonly root: Promise<Root>;
}

/**
 * A running cluster's view of the loaded images. It unpacks an image when its first container
 * starts, and all containers on all nodes then share that root. A root is derived from the store and
 * from `mergeLayers`, so none is kept once the cluster stops.
 */
export class ClusterImages {
  readonly folder: string;
  readonly #options: ClusterImagesOptions;
  /** By image ID. */
  readonly #merges = new Map<string, Merge>();
  /** By image ID, and then by a hash of the entries that were kept. */
  readonly #roots = new Map<string, Map<string, Root>>();
  #images: readonly LoadedImage[] = [];
  #rootCount = 0;

  constructor(options: ClusterImagesOptions) {
    this.#options = options;
    this.folder = options.folder;
    removeTree(this.folder);
    mkdirSync(this.folder, { recursive: true, mode: 0o700 });
    // When root runs the cluster, Pods run as another user. The parent directory keeps others out.
    chmodSync(this.folder, 0o755);
  }

  /** Lists the images, and returns the same array until they change. */
  list(): readonly LoadedImage[] {
    try {
      const images = this.#options.store.list();
      if (images === this.#images) return images;
      this.#images = images;
      this.#removeUnusedRoots();
    } catch {
      // The rest of the cluster goes on, and `cluster load` explains what's wrong with the store.
    }
    return this.#images;
  }

  /** Returns an image's root, which stays until it's released. Rejects if it can't be unpacked. */
  async acquire(image: LoadedImage): Promise<RootLease> {
    const version = this.#options.getMergeVersion();
    let merge = this.#merges.get(image.id);
    if (!merge || merge.version !== version) {
      merge = { version, root: this.#merge(image) };
      this.#merges.set(image.id, merge);
    }
    try {
      return await this.#lease(await merge.root);
    } catch (error) {
      // The next attempt may succeed, for example once the disk has room again.
      if (this.#merges.get(image.id) === merge) this.#merges.delete(image.id);
      throw error;
    }
  }

  /** Removes all roots. Call it once the containers have stopped. */
  close(): void {
    removeTree(this.folder);
  }

  async #lease(root: Root): Promise<RootLease> {
    const release = () => {
      root.users -= 1;
      this.#removeUnusedRoots();
    };
    root.users += 1;
    await root.written;
    return { name: root.name, release };
  }

  /** Reuses a root with the same entries, as when only an unrelated exercise was saved. */
  async #merge({ id, layers: digests }: LoadedImage): Promise<Root> {
    const { store, mergeLayers } = this.#options;
    const layers = digests.map(({ digest }) => store.readLayer(digest));
    const kept = await selectEntries(layers, mergeLayers);
    const roots = this.#roots.get(id) ?? new Map<string, Root>();
    this.#roots.set(id, roots);
    const hash = hashEntries(kept);
    const existing = roots.get(hash);
    if (existing) return existing;
    const name = String(++this.#rootCount);
    const written = writeRoot(join(this.folder, name), {
      layers,
      kept,
      locateFile: (layer, entry) => store.locateFile(digests[layer]!.digest, entry),
      owner: getPersistentUid(),
    }).catch((error) => {
      roots.delete(hash);
      removeTree(join(this.folder, name));
      throw error;
    });
    const root = { name, written, users: 0 };
    roots.set(hash, root);
    return root;
  }

  /** A removed or replaced image keeps its root until its last container exits. */
  #removeUnusedRoots(): void {
    for (const [id, roots] of this.#roots) {
      const isInUse = [...roots.values()].some(({ users }) => users > 0);
      if (isInUse || this.#images.some((image) => image.id === id)) continue;
      this.#roots.delete(id);
      this.#merges.delete(id);
      for (const { name } of roots.values()) removeTree(join(this.folder, name));
    }
  }
}

function hashEntries(entries: readonly PlacedEntry[]): string {
  const hash = createHash('sha256');
  for (const key of entries.map(({ layer, entry }) => `${layer}${entry.path}\0`).sort())
    hash.update(key);
  return hash.digest('hex');
}
