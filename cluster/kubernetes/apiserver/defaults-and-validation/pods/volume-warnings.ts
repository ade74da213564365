// Upstream: kubernetes pkg/api/pod/warnings.go.
import type { Volume, VolumeProjection } from 'course/kit';

const formatDeprecation = (deprecated: number, removed: number): string =>
  `deprecated in v1.${deprecated}, non-functional in v1.${removed}+`;
const deprecatedSources: Readonly<Record<string, string>> = {
  photonPersistentDisk: formatDeprecation(11, 16),
  gitRepo: 'deprecated in v1.11, and disabled by default in v1.33+',
  scaleIO: formatDeprecation(16, 22),
  flocker: formatDeprecation(22, 25),
  storageOS: formatDeprecation(22, 25),
  quobyte: formatDeprecation(22, 25),
  glusterfs: formatDeprecation(25, 26),
  cephfs: formatDeprecation(28, 31),
  rbd: formatDeprecation(28, 31),
};

/** Returns warnings for deprecated volume sources and for files that would overwrite each other. */
export function getVolumeWarnings(volumes: readonly Volume[] = []): string[] {
  return [
    ...volumes.flatMap((volume, i) =>
      Object.entries(deprecatedSources)
        .filter(([name]) => name.replace('OS', 'os') in volume)
        .map(([name, deprecation]) => `spec.volumes[${i}].${name}: ${deprecation}`),
    ),
    ...volumes.flatMap(getFileWarnings),
  ];
}

/** A file in a volume. `source` says where it comes from, for use in the warning. */
interface VolumeFile {
  readonly path: string;
  readonly source?: string;
}

function getFileWarnings({ name, configMap, secret, downwardAPI, projected }: Volume): string[] {
  const sources = projected?.sources ?? [];
  const kinds: readonly [string, readonly VolumeFile[] | undefined][] = [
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
}: VolumeProjection): VolumeFile[] {
  const withSource = (source: string, files: readonly VolumeFile[] = []) =>
    files.map(({ path }) => ({ path, source }));
  return [
    ...withSource(`ConfigMap "${configMap?.name}"`, configMap?.items),
    ...withSource(`Secret "${secret?.name}"`, secret?.items),
    ...withSource('DownwardAPI', downwardAPI?.items),
    ...withSource('ServiceAccountToken', token && [token]),
  ];
}

function findOverlaps(files: readonly VolumeFile[]): string[] {
  const formatFile = ({ path, source }: VolumeFile) => `"${path}"${source ? ` (${source})` : ''}`;
  const contains = (outer: VolumeFile, inner: VolumeFile) =>
    `${inner.path}/`.startsWith(outer.path.replace(/\/*$/, '/'));
  return files.flatMap((file, i) =>
    files
      .slice(0, i)
      .filter((other) => contains(file, other) || contains(other, file))
      .map((other) => `${formatFile(file)} with ${formatFile(other)}`),
  );
}
