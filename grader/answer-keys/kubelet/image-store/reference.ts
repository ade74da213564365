import type {
  EnsuredImage,
  ImageDisk,
  ImageFiles,
  ImageManifest,
  ImageRequest,
  ResolveImage,
  StoredImage,
} from 'course/kit';

/** Expands a name to its full form: `nginx` becomes `docker.io/library/nginx:latest`. */
export function fullName(image: string): string {
  const [tagged = image, digest] = image.split('@');
  const parts = tagged.split('/');
  const hasHost = parts.length > 1 && isHost(parts[0]!);
  const host = hasHost ? parts.shift() : 'docker.io';
  if (host === 'docker.io' && parts.length === 1) parts.unshift('library');
  // With the host removed, a colon can't be a port.
  const [path, tag = 'latest'] = parts.join('/').split(':');
  return digest ? `${host}/${path}@${digest}` : `${host}/${path}:${tag}`;
}

function isHost(part: string): boolean {
  return part.includes('.') || part.includes(':') || part === 'localhost';
}

/** Gets the image for a container that is about to start. */
export function ensureImage(
  images: readonly StoredImage[],
  { image, policy }: ImageRequest,
  resolve: ResolveImage,
  now: number,
): EnsuredImage {
  const name = fullName(image);
  const present = images.find(({ names }) => names.includes(name));
  if (present && policy !== 'Always') {
    const after = images.map((each) => (each === present ? { ...each, lastUsed: now } : each));
    return { outcome: 'Present', digest: present.digest, downloads: [], images: after };
  }
  if (policy === 'Never') return { outcome: 'ErrImageNeverPull', downloads: [], images };
  const manifest = resolve(name);
  if (!manifest) return { outcome: 'ErrImagePull', downloads: [], images };
  return pull(images, name, manifest, now);
}

function pull(
  images: readonly StoredImage[],
  name: string,
  { digest, layers }: ImageManifest,
  now: number,
): EnsuredImage {
  const stored = layerSizes(images);
  const missing = layers.map((layer) => layer.digest).filter((each) => !stored.has(each));
  const oldNames = images.find((each) => each.digest === digest)?.names ?? [];
  const names = [...new Set([...oldNames, name, withDigest(name, digest)])];
  // Keep the image that had the tag, because a container may still be running from it.
  const others = images
    .filter((each) => each.digest !== digest)
    .map((each) => ({ ...each, names: each.names.filter((other) => other !== name) }));
  const after = [...others, { digest, layers, names, lastUsed: now }];
  return { outcome: 'Pulled', digest, downloads: [...new Set(missing)], images: after };
}

/** Returns the size of each layer on disk, keyed by digest. */
function layerSizes(images: readonly StoredImage[]): Map<string, number> {
  const layers = images.flatMap((image) => image.layers);
  return new Map(layers.map(({ digest, size }) => [digest, size]));
}

const whiteout = '.wh.';
const opaque = '.wh..wh..opq';

/** Returns the files that a container sees. The first layer is the lowest. */
export function mergeLayers(layers: readonly ImageFiles[]): ImageFiles {
  return layers.reduce(applyLayer, {});
}

/** Hides before it adds, so that a layer's whiteouts can't affect its own files. */
function applyLayer(lower: ImageFiles, layer: ImageFiles): ImageFiles {
  const entries = Object.keys(layer);
  const kept = Object.entries(lower).filter(([path]) => !entries.some((each) => hides(each, path)));
  const added = Object.entries(layer).filter(([path]) => !baseName(path).startsWith(whiteout));
  return Object.fromEntries([...kept, ...added]);
}

/** Whether a layer's entry hides this file in a lower layer. */
function hides(entry: string, path: string): boolean {
  if (isInside(entry, path)) return true;
  const name = baseName(entry);
  const folder = entry.slice(0, -name.length);
  if (name === opaque) return path.startsWith(folder);
  const target = name.startsWith(whiteout) ? folder + name.slice(whiteout.length) : entry;
  return path === target || isInside(path, target);
}

function isInside(path: string, folder: string): boolean {
  return path.startsWith(`${folder}/`);
}

function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Returns the total bytes that these images take up on disk. */
export function diskUsage(images: readonly StoredImage[]): number {
  return [...layerSizes(images).values()].reduce((sum, size) => sum + size, 0);
}

/** Returns the digests of the images to remove, in order of removal. */
export function imagesToRemove(
  images: readonly StoredImage[],
  inUse: readonly string[],
  { capacity, otherBytes, highPercent, lowPercent }: ImageDisk,
): string[] {
  const removed: string[] = [];
  // What an image frees depends on which others remain, so measure again each time.
  const usedPercent = () => {
    const left = images.filter(({ digest }) => !removed.includes(digest));
    return ((otherBytes + diskUsage(left)) * 100) / capacity;
  };
  if (usedPercent() < highPercent) return [];
  const unused = images.filter(({ digest }) => !inUse.includes(digest));
  for (const { digest } of unused.sort((a, b) => a.lastUsed - b.lastUsed)) {
    if (usedPercent() <= lowPercent) break;
    removed.push(digest);
  }
  return removed;
}

// Provided: everything below is already written.

/** Replaces the tag or digest of a full name with this digest: `docker.io/library/nginx@sha256:4c0f...`. */
export function withDigest(name: string, digest: string): string {
  return `${name.replace(/@.*|:[^/]*$/, '')}@${digest}`;
}
