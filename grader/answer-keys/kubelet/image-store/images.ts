import type { EnsuredImage, ImageManifest, ResolveImage, StoredImage } from 'course/kit';

/** The current time in every request. */
export const now = 900;

/**
 * Builds a manifest. For example, `manifest('a1', { base: 60 })` is `sha256:a1` with one 60-byte
 * layer.
 */
export function manifest(id: string, sizes: Readonly<Record<string, number>>): ImageManifest {
  const layers = Object.entries(sizes).map(([digest, size]) => ({ digest, size }));
  return { digest: `sha256:${id}`, layers };
}

/**
 * Returns the image as a node stores it after pulling `name`, which has the form `repository:tag`.
 */
export function storedImage(image: ImageManifest, name: string, lastUsed = 100): StoredImage {
  const repository = name.slice(0, name.lastIndexOf(':'));
  return { ...image, names: [name, `${repository}@${image.digest}`], lastUsed };
}

export const shop = 'quay.io/shop:1';
export const oldShop = manifest('a1', { base: 60, v1: 5 });
export const newShop = manifest('b2', { base: 60, v2: 6 });
export const database = storedImage(manifest('d4', { db: 30 }), 'quay.io/db:1', 200);

/** Creates a fake registry that resolves every name to `image` and records the requested names. */
export function createRegistry(image?: ImageManifest): {
  resolve: ResolveImage;
  requestedNames: string[];
} {
  const requestedNames: string[] = [];
  const resolve = (name: string) => {
    requestedNames.push(name);
    return image;
  };
  return { resolve, requestedNames };
}

/**
 * Returns a sorted copy. A value that isn't an array is returned unchanged, so that a failure shows
 * it.
 */
export function sorted<T>(list: readonly T[], key: (item: T) => unknown = String): readonly T[] {
  if (!Array.isArray(list)) return list;
  return [...list].sort((a, b) => (String(key(a)) < String(key(b)) ? -1 : 1));
}

/** Sorts the arrays in a result, because the brief allows any order. */
export function normalizeResult(result: EnsuredImage): EnsuredImage {
  if (!Array.isArray(result?.images)) return result;
  const images = result.images.map((image) => image && { ...image, names: sorted(image.names) });
  return {
    ...result,
    downloads: sorted(result.downloads),
    images: sorted(images, (image) => image?.digest),
  };
}
