import type { Container, Pod, VolumeMount } from 'course/kit';
import type { Mounts } from '../container-runtime.ts';
import {
  type ContainerFiles,
  type HostPathRequirement,
  type MountedFile,
  mountFailurePrefix,
} from '../machine.ts';
import { chooseUser } from './choose-user.ts';
import { makeEnvironment } from './environment.ts';
import { findSubPath } from './find-sub-path.ts';
import { MissingSource, type Sources } from './sources.ts';
import { type FilledVolume, fillVolume, type VolumeFiles } from './volume-files.ts';

/** Where programs look for what they need to speak to the apiserver. */
export const accountFolder = '/var/run/secrets/kubernetes.io/serviceaccount';

/** A container with plain values in `env`, and what it finds besides. */
export interface DressedContainer {
  readonly container: Container;
  readonly outfit: Mounts;
}

/** Gives containers what their Pod's spec says: variables, files, shared folders. `pod` has its addresses in its status. */
export class ContainerPreparer {
  readonly #sources: Sources;

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  /** Throws MissingSource, as `MountVolume.SetUp failed ...`, unless every volume of the Pod can be filled. */
  checkVolumes(pod: Pod): void {
    for (const volume of pod.spec?.volumes ?? [])
      try {
        fillVolume(pod, volume, this.#sources);
      } catch (error) {
        if (!(error instanceof MissingSource)) throw error;
        const what = `${mountFailurePrefix} for volume "${volume.name}"`;
        throw new MissingSource(`${what} : ${error.message}`);
      }
  }

  /** Throws MissingSource when the container names something that does not exist. */
  dress(pod: Pod, container: Container): DressedContainer {
    const variables = makeEnvironment(pod, container, this.#sources);
    const { envFrom: _, ...rest } = container;
    const securityContext = chooseUser(pod, container);
    return {
      container: {
        ...rest,
        ...(securityContext && { securityContext }),
        env: [...variables].map(([name, value]) => ({ name, value })),
      },
      outfit: this.#mountAll(pod, container, variables),
    };
  }

  /**
   * The given files of a container that follow changes, as they are at present: those of volumes that it sees as a whole. A volume
   * that cannot be filled any more is left out, so it stays as it is.
   */
  refill(pod: Pod, { volumeMounts = [] }: Container): ContainerFiles {
    const whole = volumeMounts.filter(({ subPath, subPathExpr }) => !subPath && !subPathExpr);
    const filled = whole.flatMap((mount) => {
      const found = unlessMissing(() => this.#fill(pod, mount));
      return found && 'files' in found ? [{ place: placeMount(mount), files: found.files }] : [];
    });
    return {
      files: filled.flatMap(({ place, files }) => mountFiles(files, place, '')),
      folders: filled.map(({ place }) => place),
    };
  }

  #fill(pod: Pod, { name }: VolumeMount): FilledVolume {
    const volume = pod.spec?.volumes?.find((each) => each.name === name);
    if (volume) return fillVolume(pod, volume, this.#sources);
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
      const subPath = findSubPath(mount, variables);
      const found = this.#fill(pod, mount);
      const place = placeMount(mount);
      if ('files' in found) {
        files.push(...mountFiles(found.files, place, subPath));
        if (!subPath) folders.push(place);
        continue;
      }
      shared[place] = subPath ? `${found.folder}/${subPath}` : found.folder;
      if (mount.readOnly) readOnly.push(place);
    }
    const demands = listDemands(pod, volumeMounts);
    const hasAccount = volumeMounts.some((mount) => placeMount(mount) === accountFolder);
    const own = hasAccount ? [] : this.#accountFiles(pod);
    if (own.length > 0) folders.push(accountFolder);
    return {
      files: [...files, ...own],
      folders,
      shared,
      ...(readOnly.length > 0 && { readOnly }),
      ...(demands.length > 0 && { demands }),
    };
  }

  /** The apiserver adds a volume with these to each new Pod. Those from before have none. */
  #accountFiles(pod: Pod): MountedFile[] {
    const { automountServiceAccountToken: isAsked } = pod.spec ?? {};
    const access = isAsked === false ? undefined : this.#sources.apiAccess?.(pod);
    if (!access || !(isAsked ?? access.automount ?? true)) return [];
    return [
      { path: `${accountFolder}/token`, text: access.token },
      { path: `${accountFolder}/ca.crt`, text: access.ca },
      { path: `${accountFolder}/namespace`, text: pod.metadata?.namespace ?? 'default' },
    ];
  }
}

function listDemands({ spec }: Pod, mounts: readonly VolumeMount[]): HostPathRequirement[] {
  return (spec?.volumes ?? []).flatMap(({ name: volume, hostPath }) => {
    const { path = '', type } = hostPath ?? {};
    return type && mounts.some(({ name }) => name === volume) ? [{ volume, path, type }] : [];
  });
}

/** Where a volume is mounted. However many `..` the path has, that is below the container's root. */
function placeMount({ mountPath }: VolumeMount): string {
  const names: string[] = [];
  for (const name of mountPath.split('/'))
    if (name === '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  return `/${names.join('/')}`;
}

/** With `subPath`, only one file or folder of the volume is mounted, and stands at the mount's path itself. */
function mountFiles(found: VolumeFiles, place: string, subPath: string): MountedFile[] {
  const folder = place === '/' ? '' : place;
  return Object.entries(found).flatMap(([path, file]) => {
    if (!subPath) return [{ path: `${folder}/${path}`, ...file }];
    if (path === subPath) return [{ path: folder, ...file, isAlone: true }];
    if (!path.startsWith(`${subPath}/`)) return [];
    return [{ path: folder + path.slice(subPath.length), ...file, isAlone: true }];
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
