// Upstream: kubernetes pkg/api/pod/warnings.go.
import type { Volume, VolumeProjection } from 'course/kit';

const gone = (deprecated: number, removed: number): string =>
  `deprecated in v1.${deprecated}, non-functional in v1.${removed}+`;
const oldSources: Readonly<Record<string, string>> = {
  photonPersistentDisk: gone(11, 16),
  gitRepo: 'deprecated in v1.11',
  scaleIO: gone(16, 22),
  flocker: gone(22, 25),
  storageOS: gone(22, 25),
  quobyte: gone(22, 25),
  glusterfs: gone(25, 26),
  cephfs: gone(28, 31),
  rbd: gone(28, 31),
};

/** Warns of sources that Kubernetes has given up, and of files that would be written over each other. */
export function warnOfVolumes(volumes: readonly Volume[] = []): string[] {
  return [
    ...volumes.flatMap((volume, i) =>
      Object.entries(oldSources)
        .filter(([name]) => name.replace('OS', 'os') in volume)
        .map(([name, why]) => `spec.volumes[${i}].${name}: ${why}`),
    ),
    ...volumes.flatMap(warnOfFiles),
  ];
}

/** A file of a volume, with the words for where it comes from. */
interface File {
  readonly path: string;
  readonly source?: string;
}

function warnOfFiles({ name, configMap, secret, downwardAPI, projected }: Volume): string[] {
  const sources = projected?.sources ?? [];
  const kinds: readonly [string, readonly File[] | undefined][] = [
    [`ConfigMap "${configMap?.name}"`, configMap?.items],
    [`Secret "${secret?.secretName}"`, secret?.items],
    ['DownwardAPI', downwardAPI?.items],
    ['Projected', sources.flatMap(listFiles)],
  ];
  return [
    ...sources
      .filter((source) => Object.keys(source).length === 0)
      .map(() => `volume "${name}" (Projected) has no sources provided`),
    ...kinds.flatMap(([kind, files = []]) =>
      findOverlaps(files).map((pair) => `volume "${name}" (${kind}): overlapping paths: ${pair}`),
    ),
  ];
}

function listFiles({
  configMap,
  secret,
  downwardAPI,
  serviceAccountToken: token,
}: VolumeProjection): File[] {
  const from = (source: string, files: readonly File[] = []) =>
    files.map(({ path }) => ({ path, source }));
  return [
    ...from(`ConfigMap "${configMap?.name}"`, configMap?.items),
    ...from(`Secret "${secret?.name}"`, secret?.items),
    ...from('DownwardAPI', downwardAPI?.items),
    ...from('ServiceAccountToken', token && [token]),
  ];
}

function findOverlaps(files: readonly File[]): string[] {
  const show = ({ path, source }: File) => `"${path}"${source ? ` (${source})` : ''}`;
  const holds = (outer: File, inner: File) =>
    `${inner.path}/`.startsWith(outer.path.replace(/\/*$/, '/'));
  return files.flatMap((file, i) =>
    files
      .slice(0, i)
      .filter((other) => holds(file, other) || holds(other, file))
      .map((other) => `${show(file)} with ${show(other)}`),
  );
}
