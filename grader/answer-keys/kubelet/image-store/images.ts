import type { EnsuredImage, ImageManifest, ResolveImage, StoredImage } from 'course/kit';
import { expect } from 'vitest';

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
function normalizeResult(result: EnsuredImage): EnsuredImage {
  if (!Array.isArray(result?.images)) return result;
  const images = result.images.map((image) => image && { ...image, names: sorted(image.names) });
  return {
    ...result,
    downloads: sorted(result.downloads),
    images: sorted(images, (image) => image?.digest),
  };
}

/**
 * Checks the result of `ensureImage` one part at a time, so that a failure shows the first wrong
 * decision rather than its consequences. `rule` is the one that decides the outcome.
 */
export function expectEnsured(
  result: EnsuredImage,
  wanted: EnsuredImage,
  rule: number,
  note: string,
): void {
  const [actual, expected] = [normalizeResult(result), normalizeResult(wanted)];
  // Rules 7 to 9 only apply after a pull.
  const noPullRule =
    expected.outcome === 'Pulled' ? undefined : expected.outcome === 'Present' ? 4 : 6;
  const check = (
    part: (each: EnsuredImage) => unknown,
    cited: number,
    compared: string,
    detail = '',
  ) =>
    expect(part(actual), `Rule ${cited}: ${note}${detail} Compared: ${compared}`).toEqual(
      part(expected),
    );

  if (Array.isArray(actual?.images)) {
    check(({ outcome }) => outcome, rule, 'the returned outcome');
    check(({ digest }) => digest, noPullRule ?? 6, 'the returned digest');
    check(({ downloads }) => downloads, noPullRule ?? 9, 'the returned downloads, sorted');
    check(
      ({ images }) => images.map((image) => image?.digest),
      noPullRule ?? 7,
      'the digests of the returned images, sorted',
    );
    for (const [i, { digest, names }] of expected.images.entries()) {
      check(({ images }) => images[i]!.lastUsed, noPullRule ?? 7, `the lastUsed of ${digest}`);
      const missing = names.filter((name) => !actual.images[i]!.names?.includes?.(name));
      const detail =
        missing.length > 0 ? ` In your result, ${digest} lacks ${missing.join(' and ')}.` : '';
      check(
        ({ images }) => images[i]!.names,
        noPullRule ?? 8,
        `the names of ${digest}, sorted`,
        detail,
      );
    }
  }
  check((all) => all, noPullRule ?? 7, 'the result of ensureImage, with its arrays sorted');
}
