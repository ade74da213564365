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
 * The name with nothing left out: `nginx` is `docker.io/library/nginx:latest`. `image` is a valid name.
 *
 * Upstream: distribution/reference normalize.go, ParseDockerRef.
 * https://github.com/distribution/reference/blob/v0.6.0/normalize.go
 */
export function fullName(image: string): string {
  // TODO step 1, Names (rules 1 to 3).
  throw new NotImplemented('step 1: fullName');
}

/**
 * Gets the image for a container that is about to start. `images` are those that the node has. `now` is in milliseconds.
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
 * The files that a container sees. The first layer is the lowest.
 *
 * Upstream: the OCI image specification, layer.md.
 */
export function mergeLayers(layers: readonly ImageFiles[]): ImageFiles {
  // TODO step 4, One file system (rules 10 to 13).
  throw new NotImplemented('step 4: mergeLayers');
}

/** How many bytes of the disk these images take together. */
export function diskUsage(images: readonly StoredImage[]): number {
  // TODO step 5, A full disk (rule 14).
  throw new NotImplemented('step 5: diskUsage');
}

/**
 * The digests of the images to remove, in the order in which they go. `inUse` has the digests of the images that containers use.
 *
 * Upstream: kubernetes pkg/kubelet/images/image_gc_manager.go, GarbageCollect.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/images/image_gc_manager.go
 */
export function imagesToRemove(
  images: readonly StoredImage[],
  inUse: readonly string[],
  disk: ImageDisk,
): string[] {
  // TODO step 5, A full disk (rules 15 and 16).
  throw new NotImplemented('step 5: imagesToRemove');
}

// Given: all that follows is finished.

/** The name of the image with this digest, in the repository of a full name: `docker.io/library/nginx@sha256:4c0f...`. */
export function withDigest(name: string, digest: string): string {
  return `${name.replace(/@.*|:[^/]*$/, '')}@${digest}`;
}
