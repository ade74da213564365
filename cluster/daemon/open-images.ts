import { join } from 'node:path';
import type { LoadedImageName } from '../kubernetes/node/images/loaded-images.ts';
import { chooseRootsFolder } from '../runtime/image-store/choose-roots-folder.ts';
import { ClusterImages } from '../runtime/image-store/cluster-images.ts';
import { ImageStore, type LoadedImage } from '../runtime/image-store/image-store.ts';
import { findImage } from '../runtime/images/find-image.ts';
import { findIsolation } from '../runtime/isolation/find-isolation.ts';
import { canMountHostFolders } from '../runtime/isolation/host-folders.ts';
import type { CoreSupervisor } from '../supervisor/core-supervisor.ts';
import { queryComponent } from '../supervisor/query-component.ts';
import { getWorkspaceOf } from './throwaway-info.ts';

/** The loaded images of a running cluster, for its machines and for its kubelets. */
export interface OpenImages {
  /** Absent if Pods can't run them on this host. */
  readonly images?: ClusterImages;
  /** Returns the same array until the images change. */
  describe(): readonly LoadedImageName[];
}

/** Gives the cluster in `root` the images of its workspace. */
export function openImages(
  root: string,
  runFolder: string,
  getCore: () => CoreSupervisor,
): OpenImages {
  let last: readonly LoadedImage[] = [];
  let names: readonly LoadedImageName[] = [];
  if (!findIsolation().isAvailable || !canMountHostFolders()) return { describe: () => names };
  const workspace = getWorkspaceOf(root);
  const store = new ImageStore(workspace);
  // The workspace's disk may ignore case, and the run directory may be on another disk or in memory.
  const candidates = [runFolder, new ImageStore(root).path].map((path) => join(path, 'roots'));
  const images = new ClusterImages({
    store,
    folder: chooseRootsFolder(store, candidates),
    mergeLayers: (layers) => queryComponent(getCore(), 'image unpacker', layers),
    getMergeVersion: () => getCore().pid,
  });
  // A throwaway cluster belongs to a goal, in all of its namespaces.
  const isUsable = ({ hidesSupplied }: LoadedImageName) => root === workspace || !hidesSupplied;
  const describe = () => {
    const current = images.list();
    if (current !== last) names = current.flatMap(describeImage).filter(isUsable);
    last = current;
    return names;
  };
  return { images, describe };
}

function describeImage({ id, digest, layers, config, names }: LoadedImage): LoadedImageName[] {
  return names.map((name) => ({
    name,
    id,
    digest,
    layers,
    user: config.User,
    hidesSupplied: findImage(name) !== undefined,
  }));
}
