import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { normalizeImageName } from '#kubernetes-logic';
import { sum, UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import { isImageName } from '../../kubernetes/node/images/is-image-name.ts';
import { findImage } from '../images/find-image.ts';
import { invalidArchiveError } from './archive-error.ts';
import { type ArchiveLimits, archiveLimits, type Budget } from './budget.ts';
import { extractLayer } from './extract-layer.ts';
import { ImageArchive } from './image-archive.ts';
import type { ImageStore, LoadedImage } from './image-store.ts';
import { type ArchivedImage, listArchivedImages } from './list-archived-images.ts';
import type { LockOptions } from './lock-folder.ts';
import { hostPlatform } from './requirements.ts';

/** How far the current step is, from 0 to 1. */
export interface LoadProgress {
  readonly step: 'read' | 'unpack';
  readonly fraction: number;
}

export interface LoadOptions extends LockOptions {
  /** Returns the archive's path. It may create the archive in `scratch`. */
  readonly getArchive: (scratch: string) => Promise<string> | string;
  /** Replaces the names in the archive, which must then have only one image. */
  readonly name?: string | undefined;
  readonly limits?: ArchiveLimits;
  readonly onProgress?: (progress: LoadProgress) => void;
}

export interface LoadResult {
  /** With the names that this archive gave them. */
  readonly images: readonly LoadedImage[];
  /** The digests of the layers that the store didn't have before. */
  readonly newLayers: readonly string[];
  /** The digests of the layers whose files were damaged. */
  readonly repairedLayers: readonly string[];
  /** The names under which the course supplies an image too. */
  readonly overridden: readonly string[];
}

/** Adds an archive's images to the store: all of them, or none. Throws UsageError. */
export async function loadImages(store: ImageStore, options: LoadOptions): Promise<LoadResult> {
  const { getArchive, name, limits = archiveLimits, signal, onProgress } = options;
  if (name !== undefined) requireImageName(name);
  let result!: LoadResult;
  await store.update(async (scratch) => {
    mkdirSync(scratch);
    // The learner may have taken `.course/` out of their own list.
    writeFileSync(join(store.path, '.gitignore'), '*\n');
    const archive = await ImageArchive.open(await getArchive(scratch), {
      scratch,
      limits,
      signal,
      onProgress: (fraction) => onProgress?.({ step: 'read', fraction }),
    });
    const archived = assignNames(listArchivedImages(archive, hostPlatform), name);
    // Loading an image again is the way to repair it, so its unpacked files go too.
    for (const { id } of archived) store.idleRoots.take(id, scratch);
    result = await storeLayers(store, archived, { ...options, scratch, budget: archive.budget });
    return result.images.reduce(addImage, store.list());
  }, options);
  return result;
}

/** Removes a name, and with its last name an image. Throws UsageError if no image has it. */
export async function removeImage(
  store: ImageStore,
  reference: string,
  options: LockOptions = {},
): Promise<void> {
  const name = normalizeImageName(reference);
  if (!store.list().some(({ names }) => names.includes(name)))
    throw new UsageError(
      t('No loaded image is named {name}.', { name }),
      t('To list the loaded images, run: npx course cluster load'),
    );
  await store.update(() => store.list().map((image) => withoutNames(image, [name])), options);
}

/** Throws UsageError unless this is a valid image reference. */
export function requireImageName(name: string): void {
  if (isImageName(name)) return;
  throw new UsageError(
    t("{name} isn't a valid image name.", { name: JSON.stringify(name.slice(0, 200)) }),
    t('A name is in lowercase and may have a tag, as in shop:1. To choose one, use --name.'),
  );
}

function assignNames(images: readonly ArchivedImage[], name?: string): ArchivedImage[] {
  // An index can have several variants for one platform under one name. The first runs everywhere.
  const distinct = images.filter(
    (image, index) => index === images.findIndex(({ digest }) => digest === image.digest),
  );
  if (name !== undefined && distinct.length > 1)
    throw new UsageError(
      t('This archive has {count} images, but --name can name only one.', {
        count: distinct.length,
      }),
      t('Leave out --name, or save one image per archive.'),
    );
  return distinct.map((image) => {
    const names = name === undefined ? image.names : [name];
    if (names.length === 0)
      throw new UsageError(
        t("An image in this archive has no name, so Pods couldn't refer to it."),
        t('Give it one with --name, as in: --name shop:1'),
      );
    names.forEach(requireImageName);
    return { ...image, names: [...new Set(names.map(normalizeImageName))] };
  });
}

/** Extracts the layers that are missing or damaged, and checks them against their digests. */
async function storeLayers(
  store: ImageStore,
  images: readonly ArchivedImage[],
  { scratch, budget, signal, onProgress }: LoadOptions & { scratch: string; budget: Budget },
): Promise<LoadResult> {
  const stored = store.list().flatMap(({ layers }) => layers);
  const sizes = new Map(stored.map(({ digest, size }) => [digest, size]));
  const wanted = images.flatMap(({ layers }) => layers);
  const ranges = new Map(wanted.map(({ digest, range }) => [digest, range]));
  const missing = [...ranges].filter(([digest]) => !store.isIntact(digest));
  const totalBytes = sum(missing.map(([, { size }]) => size));
  const newLayers = [...ranges.keys()].filter((digest) => !sizes.has(digest));
  const repairedLayers: string[] = [];
  let doneBytes = 0;
  for (const [digest, range] of missing) {
    const folder = mkdtempSync(join(scratch, 'layer-'));
    const report = (bytesRead: number) =>
      onProgress?.({ step: 'unpack', fraction: (doneBytes + bytesRead) / totalBytes });
    const layer = await extractLayer(range, { folder, budget, signal, onProgress: report });
    if (layer.digest !== digest)
      throw invalidArchiveError(t("the layer {digest} doesn't match its digest.", { digest }));
    const isChanged = store.addLayer(folder, layer);
    if (isChanged && sizes.has(digest)) repairedLayers.push(digest);
    sizes.set(digest, layer.size);
    doneBytes += range.size;
  }
  if (missing.length > 0) await store.syncLayers();
  signal?.throwIfAborted();
  const withSizes = ({ layers, ...image }: ArchivedImage): LoadedImage => ({
    ...image,
    layers: layers.map(({ digest }) => ({ digest, size: sizes.get(digest)! })),
  });
  const overridden = images.flatMap(({ names }) => names).filter(findImage);
  return { images: images.map(withSizes), newLayers, repairedLayers, overridden };
}

/** Moves the image's names to it. If it was loaded before, it keeps its other names. */
function addImage(images: readonly LoadedImage[], added: LoadedImage): readonly LoadedImage[] {
  const others = images.map((image) => withoutNames(image, added.names));
  const otherNames = others.find(({ id }) => id === added.id)?.names ?? [];
  return [
    ...others.filter(({ id }) => id !== added.id),
    { ...added, names: [...otherNames, ...added.names] },
  ];
}

function withoutNames(image: LoadedImage, names: readonly string[]): LoadedImage {
  return { ...image, names: image.names.filter((name) => !names.includes(name)) };
}
