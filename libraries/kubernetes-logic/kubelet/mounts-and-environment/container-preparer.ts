import type { Container, Pod, VolumeMount } from 'course/kit';
import type { Mounts } from '../container-runtime.ts';
import {
  type ContainerFiles,
  type HostPathRequirement,
  type LoadedImageInfo,
  type MountedFile,
  mountFailurePrefix,
} from '../machine.ts';
import { makeEnvironment } from './environment.ts';
import { resolveSubPath } from './resolve-sub-path.ts';
import { resolveSecurityContext } from './security-context.ts';
import { type ContainerSources, MissingSource } from './sources.ts';
import { type ResolvedVolume, resolveVolume, type VolumeFiles } from './volume-files.ts';

/** The directory where clients look for their apiserver credentials. */
export const serviceAccountDir = '/var/run/secrets/kubernetes.io/serviceaccount';

/** A container with `env` resolved to literal values, and its mounts. */
export interface PreparedContainer {
  readonly container: Container;
  readonly mounts: Mounts;
  /** Absent for an image that the course supplies. */
  readonly loadedImage?: LoadedImageInfo;
}

/**
 * Resolves a container's environment variables and volume mounts from its Pod's spec. A volume
 * becomes either read-only files, as for a ConfigMap, or a shared directory that containers write
 * to. The Pod's status must already have its IP addresses.
 */
export class ContainerPreparer {
  readonly #sources: ContainerSources;

  constructor(sources: ContainerSources) {
    this.#sources = sources;
  }

  /**
   * Throws MissingSource (`MountVolume.SetUp failed ...`) if any of the Pod's volumes can't be
   * resolved.
   */
  checkVolumes(pod: Pod): void {
    for (const volume of pod.spec?.volumes ?? []) {
      try {
        resolveVolume(pod, volume, this.#sources);
      } catch (error) {
        if (!(error instanceof MissingSource)) throw error;
        const prefix = `${mountFailurePrefix} for volume "${volume.name}"`;
        throw new MissingSource(`${prefix} : ${error.message}`);
      }
    }
  }

  /** Throws MissingSource if the Pod may not use its devices yet. */
  checkDevices(pod: Pod): void {
    this.#sources.checkDevices?.(pod);
  }

  /**
   * Resolves a container's environment, user and mounts. Throws MissingSource if it refers to
   * something that doesn't exist.
   */
  prepare(pod: Pod, container: Container): PreparedContainer {
    const variables = makeEnvironment(pod, container, this.#sources);
    const { envFrom: _, ...rest } = container;
    const loadedImage = this.#sources.loadedImage?.(pod.metadata?.namespace, container.image);
    const securityContext = resolveSecurityContext(pod, container, loadedImage?.user);
    return {
      ...(loadedImage && { loadedImage }),
      container: {
        ...rest,
        ...(securityContext && { securityContext }),
        env: [...variables].map(([name, value]) => ({ name, value })),
      },
      mounts: this.#mountAll(pod, container, variables),
    };
  }

  /**
   * Returns the current files of the volumes that a container mounts without a `subPath`, since
   * only those receive updates. A volume that can no longer be resolved is omitted, so it keeps its
   * contents.
   */
  refreshFiles(pod: Pod, { volumeMounts = [] }: Container): ContainerFiles {
    const fullMounts = volumeMounts.filter(({ subPath, subPathExpr }) => !subPath && !subPathExpr);
    const resolved = fullMounts.flatMap((mount) => {
      const contents = unlessMissing(() => this.#resolveMount(pod, mount));
      return contents && 'files' in contents
        ? [{ mountPoint: normalizeMountPath(mount), files: contents.files }]
        : [];
    });
    return {
      files: resolved.flatMap(({ mountPoint, files }) => mountFiles(files, mountPoint, '')),
      folders: resolved.map(({ mountPoint }) => mountPoint),
    };
  }

  #resolveMount(pod: Pod, { name }: VolumeMount): ResolvedVolume {
    const volume = pod.spec?.volumes?.find((each) => each.name === name);
    if (volume) return resolveVolume(pod, volume, this.#sources);
    throw new MissingSource(`the Pod has no volume "${name}"`);
  }

  #mountAll(
    pod: Pod,
    { volumeMounts = [] }: Container,
    variables: ReadonlyMap<string, string>,
  ): Mounts {
    const files: MountedFile[] = [];
    const folders: string[] = [];
    const shared: Record<string, string> = {};
    const readOnly: string[] = [];
    for (const mount of volumeMounts) {
      const subPath = resolveSubPath(mount, variables);
      const contents = this.#resolveMount(pod, mount);
      const mountPoint = normalizeMountPath(mount);
      if ('files' in contents) {
        files.push(...mountFiles(contents.files, mountPoint, subPath));
        if (!subPath) folders.push(mountPoint);
        continue;
      }
      shared[mountPoint] = subPath ? `${contents.folder}/${subPath}` : contents.folder;
      if (mount.readOnly) readOnly.push(mountPoint);
    }
    const hostPathChecks = listHostPathRequirements(pod, volumeMounts);
    const hasServiceAccountMount = volumeMounts.some(
      (mount) => normalizeMountPath(mount) === serviceAccountDir,
    );
    const credentials = hasServiceAccountMount ? [] : this.#serviceAccountFiles(pod);
    if (credentials.length > 0) folders.push(serviceAccountDir);
    return {
      files: [...files, ...credentials],
      folders,
      shared,
      ...(readOnly.length > 0 && { readOnly }),
      ...(hostPathChecks.length > 0 && { hostPathChecks }),
    };
  }

  /**
   * Returns the service account files for an older Pod that doesn't mount them itself. New Pods do,
   * because the apiserver adds a volume for them.
   */
  #serviceAccountFiles(pod: Pod): MountedFile[] {
    const { automountServiceAccountToken: automount } = pod.spec ?? {};
    const access = automount === false ? undefined : this.#sources.apiAccess?.(pod);
    if (!access || !(automount ?? access.automount ?? true)) return [];
    return [
      { path: `${serviceAccountDir}/token`, text: access.token },
      { path: `${serviceAccountDir}/ca.crt`, text: access.ca },
      { path: `${serviceAccountDir}/namespace`, text: pod.metadata?.namespace ?? 'default' },
    ];
  }
}

function listHostPathRequirements(
  { spec }: Pod,
  mounts: readonly VolumeMount[],
): HostPathRequirement[] {
  return (spec?.volumes ?? []).flatMap(({ name: volume, hostPath }) => {
    const { path = '', type } = hostPath ?? {};
    return type && mounts.some(({ name }) => name === volume) ? [{ volume, path, type }] : [];
  });
}

/**
 * Normalizes a mount path. It stays inside the container's root, however many `..` segments it has.
 */
function normalizeMountPath({ mountPath }: VolumeMount): string {
  const segments: string[] = [];
  for (const name of mountPath.split('/')) {
    if (name === '..') segments.pop();
    else if (name !== '' && name !== '.') segments.push(name);
  }
  return `/${segments.join('/')}`;
}

/**
 * Maps a volume's files to paths in the container. With `subPath`, only that file or directory is
 * mounted, at the mount path itself.
 */
function mountFiles(contents: VolumeFiles, mountPoint: string, subPath: string): MountedFile[] {
  const folder = mountPoint === '/' ? '' : mountPoint;
  return Object.entries(contents).flatMap(([path, file]) => {
    if (!subPath) return [{ path: `${folder}/${path}`, ...file }];
    if (path === subPath) return [{ path: folder, ...file, isSubPath: true }];
    if (!path.startsWith(`${subPath}/`)) return [];
    return [{ path: folder + path.slice(subPath.length), ...file, isSubPath: true }];
  });
}

function unlessMissing<T>(attempt: () => T): T | undefined {
  try {
    return attempt();
  } catch (error) {
    if (error instanceof MissingSource) return undefined;
    throw error;
  }
}
