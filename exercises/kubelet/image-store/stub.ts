import {
  type EnsuredImage,
  type ImageDisk,
  type ImageFiles,
  type ImageRequest,
  NotImplemented,
  type ResolveImage,
  type StoredImage,
} from 'course/kit';

/**
 * Expands a name to its full form: `nginx` becomes `docker.io/library/nginx:latest`. `image` is a valid name.
 *
 * Upstream: distribution/reference normalize.go, ParseDockerRef.
 * https://github.com/distribution/reference/blob/v0.6.0/normalize.go
 */
export function fullName(image: string): string {
  // TODO step 1, Names (rules 1 to 3).
  throw new NotImplemented('step 1: fullName');
}

/**
 * Gets the image for a container that is about to start. `images` are the node's current images. `now` is in milliseconds.
 *
 * Upstream: kubernetes pkg/kubelet/images/image_manager.go, EnsureImageExists.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/images/image_manager.go
 */
export function ensureImage(
  images: readonly StoredImage[],
  request: ImageRequest,
  resolve: ResolveImage,
  now: number,
): EnsuredImage {
  // TODO step 2, The pull policy (rules 4 to 6).
  // TODO step 3, Tags and layers (rules 7 to 9).
  throw new NotImplemented('step 2: ensureImage');
}

/**
 * Returns the files that a container sees. The first layer is the lowest.
 *
 * Upstream: the OCI image specification, layer.md.
 */
export function mergeLayers(layers: readonly ImageFiles[]): ImageFiles {
  // TODO step 4, Merging layers (rules 10 to 13).
  throw new NotImplemented('step 4: mergeLayers');
}

/** Returns the total bytes that these images take up on disk. */
export function diskUsage(images: readonly StoredImage[]): number {
  // TODO step 5, Garbage collection (rule 14).
  throw new NotImplemented('step 5: diskUsage');
}

/**
 * Returns the digests of the images to remove, in order of removal. `inUse` holds the digests of images that containers are using.
 *
 * Upstream: kubernetes pkg/kubelet/images/image_gc_manager.go, GarbageCollect.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/images/image_gc_manager.go
 */
export function imagesToRemove(
  images: readonly StoredImage[],
  inUse: readonly string[],
  disk: ImageDisk,
): string[] {
  // TODO step 5, Garbage collection (rules 15 and 16).
  throw new NotImplemented('step 5: imagesToRemove');
}

// Provided: everything below is already written.

/** Replaces the tag or digest of a full name with this digest: `docker.io/library/nginx@sha256:4c0f...`. */
export function withDigest(name: string, digest: string): string {
  return `${name.replace(/@.*|:[^/]*$/, '')}@${digest}`;
}
