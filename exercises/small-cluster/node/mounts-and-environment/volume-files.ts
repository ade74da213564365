import type {
  DownwardAPIVolumeFile,
  KeyToPath,
  Pod,
  ProjectedVolumeSource,
  Volume,
  VolumeProjection,
} from 'course/kit';
import type { MountedFile } from '../machine.ts';
import { findOnlyUser } from './choose-user.ts';
import { readField, readResource } from './own-fields.ts';
import { hasBacksteps } from './paths.ts';
import {
  type Content,
  MissingSource,
  type Reference,
  readContents,
  type Sources,
} from './sources.ts';
import { findFolder } from './volume-folder.ts';

/** Files by their path in the volume. */
export type VolumeFiles = Readonly<Record<string, GivenFile>>;

/** What a file says, and what may be done with it. */
export type GivenFile = Omit<MountedFile, 'path'>;

/** What a volume is: given files, or a folder that the containers fill, as `findFolder` tells it. */
export type FilledVolume = { readonly files: VolumeFiles } | { readonly folder: string };

/** Throws MissingSource. */
export function fillVolume(pod: Pod, volume: Volume, sources: Sources): FilledVolume {
  const folder = findFolder(pod, volume, sources);
  return folder === undefined ? { files: listFiles(pod, volume, sources) } : { folder };
}

function listFiles(
  pod: Pod,
  { configMap, secret, downwardAPI, projected }: Volume,
  sources: Sources,
): VolumeFiles {
  if (projected) return project(pod, projected, sources);
  if (secret) {
    const { secretName: name, items, optional, defaultMode } = secret;
    const own = { sources: [{ secret: { name, items, optional } }], defaultMode };
    return project(pod, own, sources);
  }
  if (configMap || downwardAPI) {
    const { defaultMode } = configMap ?? downwardAPI ?? {};
    return project(pod, { sources: [{ configMap, downwardAPI }], defaultMode }, sources);
  }
  throw new MissingSource(
    'this cluster does not support this volume type: use configMap, secret, emptyDir, downwardAPI, projected, hostPath or persistentVolumeClaim',
  );
}

function project(
  pod: Pod,
  { sources: parts = [], defaultMode }: ProjectedVolumeSource,
  sources: Sources,
): VolumeFiles {
  // Upstream: kubernetes pkg/volume/volume_linux.go, changeFilePermission: the group of the Pod can read all.
  const forGroup = pod.spec?.securityContext?.fsGroup === undefined ? 0 : 0o440;
  const files = parts.flatMap((each) => {
    const modes = modesOf(each, pod);
    return Object.entries(filesOf(pod, each, sources)).map(([path, content]) => {
      const mode = modes[path] ?? defaultMode;
      return [path, { ...content, ...(mode !== undefined && { mode: mode | forGroup }) }] as const;
    });
  });
  for (const [path] of files) requireInnerPath(path);
  return Object.fromEntries(files);
}

/** What single files want, by their path. A token is only for the Pod's own user and group, if it has one. */
function modesOf(
  { configMap, secret, downwardAPI, serviceAccountToken }: VolumeProjection,
  pod: Pod,
): Readonly<Record<string, number | undefined>> {
  if (serviceAccountToken) {
    const isOwn = findOnlyUser(pod) ?? pod.spec?.securityContext?.fsGroup;
    return isOwn === undefined ? {} : { [serviceAccountToken.path]: 0o600 };
  }
  const items = configMap?.items ?? secret?.items ?? downwardAPI?.items ?? [];
  return Object.fromEntries(items.map(({ path, mode }) => [path, mode]));
}

/** The apiserver refuses such a path, but it may not have looked. Upstream: kubernetes pkg/volume/util/atomic_writer.go, validatePath. */
function requireInnerPath(path: string): void {
  if (path.startsWith('/')) throw new MissingSource(`invalid path: must be relative path: ${path}`);
  if (hasBacksteps(path)) throw new MissingSource(`invalid path: must not contain '..': ${path}`);
}

function filesOf(pod: Pod, projection: VolumeProjection, sources: Sources): Contents {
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
    { text: tellOwn(pod, item, sources) },
  ]);
  return Object.fromEntries(files);
}

type Contents = Readonly<Record<string, Content>>;

/** All keys as files, or those that are named, under the names that they get. */
function pickKeys(
  sources: Sources,
  reference: Reference,
  items: readonly KeyToPath[] | undefined,
): Contents {
  const contents = readContents(sources, reference) ?? {};
  if (!items?.length) return contents;
  const files = items.flatMap(({ key, path }) => {
    if (contents[key]) return [[path, contents[key]]];
    if (reference.optional) return [];
    const what =
      reference.kind === 'ConfigMap'
        ? 'configmap references non-existent config'
        : 'references non-existent secret';
    throw new MissingSource(`${what} key: ${key}`);
  });
  return Object.fromEntries(files);
}

function tellOwn(
  pod: Pod,
  { fieldRef, resourceFieldRef }: DownwardAPIVolumeFile,
  sources: Sources,
): string {
  if (fieldRef) return readField(pod, fieldRef);
  const all = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])];
  const container = all.find(({ name }) => name === resourceFieldRef?.containerName);
  if (!resourceFieldRef || !container) return '';
  return readResource(container, resourceFieldRef, sources.allocatable());
}
