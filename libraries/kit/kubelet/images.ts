/** A container's `imagePullPolicy`. */
export type ImagePullPolicy = 'Always' | 'IfNotPresent' | 'Never';

/** One layer of an image. Layers with the same digest are identical. */
export interface ImageLayer {
  /** The hash of its content, such as `sha256:9a0b...`. */
  readonly digest: string;
  /** The size in bytes. */
  readonly size: number;
}

/** A registry's description of an image. See the OCI image specification, manifest.md. */
export interface ImageManifest {
  /** The hash of the manifest. Images with the same digest are identical. */
  readonly digest: string;
  /** The layers, bottom first. A layer may appear more than once. */
  readonly layers: readonly ImageLayer[];
}

/** An image stored on a node's disk. */
export interface StoredImage extends ImageManifest {
  /** Its full names, in any order: `docker.io/library/nginx:1.27`, `docker.io/library/nginx@sha256:4c0f...`. */
  readonly names: readonly string[];
  /** When a container last needed it, in milliseconds. */
  readonly lastUsed: number;
}

/** A container's image request. `image` is as written in the Pod, such as `nginx`. */
export interface ImageRequest {
  readonly image: string;
  readonly policy: ImagePullPolicy;
}

/** Looks up a full name in the registry. Returns undefined if the name is unknown or the registry is unreachable. */
export type ResolveImage = (fullName: string) => ImageManifest | undefined;

/** The result of an image request. */
export interface EnsuredImage {
  readonly outcome: 'Present' | 'Pulled' | 'ErrImagePull' | 'ErrImageNeverPull';
  /** The digest of the image that the container runs. Absent if there was an error. */
  readonly digest?: string;
  /** The digests of the layers to download, in any order. */
  readonly downloads: readonly string[];
  /** All the images on the node afterward, in any order. */
  readonly images: readonly StoredImage[];
}

/** File contents keyed by full path, such as `/etc/hosts`. Directories have no entries of their own. */
export type ImageFiles = Readonly<Record<string, string>>;

/** The disk where a node stores its images. Sizes are in bytes. */
export interface ImageDisk {
  readonly capacity: number;
  /** Space used by other data, such as logs. */
  readonly otherBytes: number;
  /** The kubelet's `imageGCHighThresholdPercent`, which defaults to 85. */
  readonly highPercent: number;
  /** The kubelet's `imageGCLowThresholdPercent`, which defaults to 80. */
  readonly lowPercent: number;
}
