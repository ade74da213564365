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
  /** Where to unpack images. It's emptied first. */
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
  readonly imageId: string;
  /** A hash of the entries that were kept, their owner and the stamp of their layers. */
  readonly hash: string;
  users: number;
}

/** The root that an image's containers get, as long as `mergeLayers` and the layers stay the same. */
interface Merge {
  readonly version: unknown;
  readonly stamp: string;
  readonly root: Promise<Root>;
}

/**
 * A running cluster's view of the loaded images. It unpacks an image when its first container
 * starts, and all containers on all nodes then share that root. The next cluster reuses it if
 * `mergeLayers` still chooses the same entries.
 */
export class ClusterImages {
  readonly folder: string;
  readonly #options: ClusterImagesOptions;
  /** By image ID. */
  readonly #merges = new Map<string, Merge>();
  readonly #roots = new Set<Root>();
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
    const stamp = this.#options.store.getStamp(image);
    let merge = this.#merges.get(image.id);
    if (!merge || merge.version !== version || merge.stamp !== stamp) {
      merge = { version, stamp, root: this.#merge(image, stamp) };
      this.#merges.set(image.id, merge);
    }
    try {
      return this.#lease(await merge.root);
    } catch (error) {
      // The next attempt may succeed, for example once the disk has room again.
      if (this.#merges.get(image.id) === merge) this.#merges.delete(image.id);
      const isDamaged =
        error instanceof SyntaxError || (error as { code?: string }).code === 'ENOENT';
      if (!isDamaged) throw error;
      throw new Error('a layer is damaged. To repair it, load the image again', { cause: error });
    }
  }

  /** Keeps only each image's latest root. Call it once the containers have stopped. */
  close(): void {
    for (const { id } of this.list()) {
      const root = this.#listRoots(id).at(-1);
      if (root) this.#options.store.idleRoots.put(join(this.folder, root.name), id, root.hash);
    }
    removeTree(this.folder);
  }

  #lease(root: Root): RootLease {
    const release = () => {
      root.users -= 1;
      this.#removeUnusedRoots();
    };
    root.users += 1;
    return { name: root.name, release };
  }

  /** Reuses a root with the same entries, as when only an unrelated exercise was saved. */
  async #merge(image: LoadedImage, stamp: string): Promise<Root> {
    const { store, mergeLayers } = this.#options;
    const digests = image.layers.map(({ digest }) => digest);
    const layers = digests.map((digest) => store.readLayer(digest));
    const owner = getPersistentUid();
    const [kept] = await Promise.all([
      selectEntries(layers, mergeLayers),
      owner !== null && store.setOwner(digests, owner),
    ]);
    const hash = hashEntries(kept, `${owner} ${stamp}`);
    for (const idle of store.idleRoots.take(image.id, this.folder))
      this.#roots.add({ ...idle, imageId: image.id, users: 0 });
    const existing = this.#listRoots(image.id).find((root) => root.hash === hash);
    if (existing) return existing;
    const name = String(++this.#rootCount);
    await writeRoot(join(this.folder, name), {
      layers,
      kept,
      locateFile: (layer, entry) => store.locateFile(digests[layer]!, entry),
      owner,
    }).catch((error) => {
      removeTree(join(this.folder, name));
      throw error;
    });
    const root = { name, imageId: image.id, hash, users: 0 };
    this.#roots.add(root);
    return root;
  }

  #listRoots(imageId: string): Root[] {
    return [...this.#roots].filter((root) => root.imageId === imageId);
  }

  /** A removed or replaced image keeps its root until its last container exits. */
  #removeUnusedRoots(): void {
    for (const root of this.#roots) {
      if (root.users > 0 || this.#images.some(({ id }) => id === root.imageId)) continue;
      this.#roots.delete(root);
      this.#merges.delete(root.imageId);
      removeTree(join(this.folder, root.name));
    }
  }
}

function hashEntries(entries: readonly PlacedEntry[], stamp: string): string {
  const keys = entries.map(({ layer, entry }) => `${layer}${entry.path}`).sort();
  return createHash('sha256')
    .update([stamp, ...keys].join('\0'))
    .digest('hex');
}
