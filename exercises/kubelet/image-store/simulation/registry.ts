import type { ImageFiles, ImageLayer, ImageManifest } from 'course/kit';

// For readability, digests are plain words and sizes are in MB.

const layer = (digest: string, size: number): ImageLayer => ({ digest, size });
const debian = layer('debian', 60);
const alpine = layer('alpine', 10);
const python = layer('python', 40);

/** The layers of each job's image, by job name. */
export const jobs: Readonly<Record<string, readonly ImageLayer[]>> = {
  report: [debian, python, layer('report', 10)],
  mail: [debian, python, layer('mail', 5)],
  backup: [alpine, layer('backup', 25)],
  scan: [alpine, layer('scan', 35)],
  resize: [debian, layer('resize', 30)],
};

/** Resolves a full image name, given the shop's latest build number. */
export function findManifest(fullName: string, build: number): ImageManifest {
  const name = fullName.slice(fullName.lastIndexOf('/') + 1, fullName.lastIndexOf(':'));
  const layers = jobs[name];
  if (layers) return { digest: name, layers };
  return {
    digest: `build-${build}`,
    layers: [debian, layer('setup', 5), layer(`app-${build}`, 5)],
  };
}

/** Returns the files in one of the shop's layers. */
export function getLayerFiles({ digest }: ImageLayer): ImageFiles {
  if (digest === 'debian') return { '/bin/sh': 'a shell' };
  if (digest === 'setup') return { '/etc/password': 'secret', '/www/test.html': 'a test' };
  return { '/etc/.wh.password': '', '/www/.wh..wh..opq': '', '/www/shop.html': digest };
}
