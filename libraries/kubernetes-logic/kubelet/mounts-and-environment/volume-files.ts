import type {
  DownwardAPIVolumeFile,
  KeyToPath,
  Pod,
  ProjectedVolumeSource,
  Volume,
  VolumeProjection,
} from 'course/kit';
import type { MountedFile } from '../machine.ts';
import { readField, readResource } from './downward-api.ts';
import { hasBacksteps } from './paths.ts';
import { findCommonUser } from './security-context.ts';
import {
  type ContainerSources,
  type Content,
  MissingSource,
  readContents,
  type SourceReference,
} from './sources.ts';
import { findVolumeDir } from './volume-dir.ts';

/** The volume types that a Pod can mount. */
export const supportedVolumeTypes: readonly string[] = [
  'configMap',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'hostPath',
  'persistentVolumeClaim',
  'projected',
  'secret',
];

/** Files keyed by their path in the volume. */
export type VolumeFiles = Readonly<Record<string, VolumeFile>>;

/** A file's contents and permissions. */
export type VolumeFile = Omit<MountedFile, 'path'>;

/**
 * A resolved volume: either fixed files, or a directory that containers write to (see
 * `findVolumeDir`).
 */
export type ResolvedVolume = { readonly files: VolumeFiles } | { readonly folder: string };

/**
 * Resolves a volume to its files or its directory. ConfigMap, Secret and downward API volumes are
 * handled as projected volumes with a single source. Throws MissingSource if the volume is invalid
 * or refers to something that doesn't exist.
 */
export function resolveVolume(pod: Pod, volume: Volume, sources: ContainerSources): ResolvedVolume {
  const folder = findVolumeDir(pod, volume, sources);
  return folder === undefined ? { files: listFiles(pod, volume, sources) } : { folder };
}

function listFiles(
  pod: Pod,
  { configMap, secret, downwardAPI, projected }: Volume,
  sources: ContainerSources,
): VolumeFiles {
  if (projected) return projectFiles(pod, projected, sources);
  if (secret) {
    const { secretName: name, items, optional, defaultMode } = secret;
    const projection = { sources: [{ secret: { name, items, optional } }], defaultMode };
    return projectFiles(pod, projection, sources);
  }
  if (configMap || downwardAPI) {
    const { defaultMode } = configMap ?? downwardAPI ?? {};
    return projectFiles(pod, { sources: [{ configMap, downwardAPI }], defaultMode }, sources);
  }
  throw new MissingSource(
    `this cluster does not support this volume type: use one of ${supportedVolumeTypes.join(', ')}`,
  );
}

function projectFiles(
  pod: Pod,
  { sources: projections = [], defaultMode }: ProjectedVolumeSource,
  sources: ContainerSources,
): VolumeFiles {
  // Every file is readable by the Pod's `fsGroup`.
  // Upstream: kubernetes pkg/volume/volume_linux.go, changeFilePermission.
  const groupBits = pod.spec?.securityContext?.fsGroup === undefined ? 0 : 0o440;
  const files = projections.flatMap((source) => {
    const modes = getFileModes(source, pod);
    return Object.entries(readProjection(pod, source, sources)).map(([path, content]) => {
      const mode = modes[path] ?? defaultMode;
      return [path, { ...content, ...(mode !== undefined && { mode: mode | groupBits }) }] as const;
    });
  });
  for (const [path] of files) assertInsideVolume(path);
  return Object.fromEntries(files);
}

/**
 * Returns the modes of individual files, by path. A token is restricted to the Pod's user or group,
 * if it has one.
 */
function getFileModes(
  { configMap, secret, downwardAPI, serviceAccountToken }: VolumeProjection,
  pod: Pod,
): Readonly<Record<string, number | undefined>> {
  if (serviceAccountToken) {
    const owner = findCommonUser(pod) ?? pod.spec?.securityContext?.fsGroup;
    return owner === undefined ? {} : { [serviceAccountToken.path]: 0o600 };
  }
  const items = configMap?.items ?? secret?.items ?? downwardAPI?.items ?? [];
  return Object.fromEntries(items.map(({ path, mode }) => [path, mode]));
}

/**
 * The apiserver rejects such paths, but it may not have validated this Pod.
 * Upstream: kubernetes pkg/volume/util/atomic_writer.go, validatePath.
 */
function assertInsideVolume(path: string): void {
  if (path.startsWith('/')) throw new MissingSource(`invalid path: must be relative path: ${path}`);
  if (hasBacksteps(path)) throw new MissingSource(`invalid path: must not contain '..': ${path}`);
}

function readProjection(
  pod: Pod,
  projection: VolumeProjection,
  sources: ContainerSources,
): Contents {
  const { configMap, secret, downwardAPI, serviceAccountToken } = projection;
  const namespace = pod.metadata?.namespace ?? 'default';
  if (configMap || secret) {
    const { name = '', items, optional } = configMap ?? secret ?? {};
    const kind = configMap ? 'ConfigMap' : 'Secret';
    return pickKeys(sources, { kind, namespace, name, optional }, items);
  }
  if (serviceAccountToken) {
    const token = sources.apiAccess?.(pod, serviceAccountToken)?.token;
    if (token === undefined) throw new MissingSource('this cluster does not issue tokens to Pods');
    return { [serviceAccountToken.path]: { text: token } };
  }
  const files = (downwardAPI?.items ?? []).map((item) => [
    item.path,
    { text: readDownwardApiItem(pod, item, sources) },
  ]);
  return Object.fromEntries(files);
}

type Contents = Readonly<Record<string, Content>>;

/** Returns one file per key, or only the keys in `items` at the paths given there. */
function pickKeys(
  sources: ContainerSources,
  reference: SourceReference,
  items: readonly KeyToPath[] | undefined,
): Contents {
  const contents = readContents(sources, reference) ?? {};
  if (!items?.length) return contents;
  const files = items.flatMap(({ key, path }) => {
    if (contents[key]) return [[path, contents[key]]];
    if (reference.optional) return [];
    const prefix =
      reference.kind === 'ConfigMap'
        ? 'configmap references non-existent config'
        : 'references non-existent secret';
    throw new MissingSource(`${prefix} key: ${key}`);
  });
  return Object.fromEntries(files);
}

function readDownwardApiItem(
  pod: Pod,
  { fieldRef, resourceFieldRef }: DownwardAPIVolumeFile,
  sources: ContainerSources,
): string {
  if (fieldRef) return readField(pod, fieldRef);
  const containers = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])];
  const container = containers.find(({ name }) => name === resourceFieldRef?.containerName);
  if (!resourceFieldRef || !container) return '';
  return readResource(pod, container, resourceFieldRef, sources.allocatable());
}
