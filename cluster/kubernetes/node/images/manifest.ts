import { hex, type ImageDisk, type ImageManifest, sha256 } from 'course/kit';

const megabyte = 1_000_000;

/**
 * The simulated disk that holds a node's images. It's small so that users can fill it. The
 * thresholds are the kubelet's defaults.
 */
export const imageDisk: ImageDisk = {
  capacity: 1000 * megabyte,
  otherBytes: 0,
  highPercent: 85,
  lowPercent: 80,
};

/**
 * Returns a synthetic manifest for a fully qualified image name. Built-in images are programs
 * without real layers, so each gets three fake ones: a common base, one for the repository and one
 * for the version.
 */
export function manifestOf(name: string): ImageManifest {
  const digest = name.split('@')[1] ?? digestOf(name);
  const layer = (content: string, size: number) => ({ digest: digestOf(content), size });
  const layers = [
    layer('base', 80 * megabyte),
    layer(repositoryOf(name), 40 * megabyte),
    layer(digest, 30 * megabyte),
  ];
  return { digest, layers };
}

/** Strips the tag or digest from a fully qualified image name. */
export function repositoryOf(name: string): string {
  return name.replace(/@.*|:[^/]*$/, '');
}

function digestOf(text: string): string {
  return `sha256:${hex(sha256(text))}`;
}
