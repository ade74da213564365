import type {
  ObjectReference,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  StorageClass,
  Stored,
} from '../kubernetes.ts';

/** Annotates the default class, used by claims that name none. */
export const defaultClass = 'storageclass.kubernetes.io/is-default-class';

/** The provisioner of a StorageClass whose volumes are created manually. */
export const noProvisioner = 'kubernetes.io/no-provisioner';

/** Returns the reference that a volume holds to its claim: the claim's namespace, name and uid. */
export function referToClaim({ metadata }: Stored<PersistentVolumeClaim>): ObjectReference {
  const { namespace = '', name, uid } = metadata;
  return { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid };
}

/** Builds a new volume for a claim. It's reserved for that claim from the start, and its name is deterministic. */
export function buildVolume(
  claim: Stored<PersistentVolumeClaim>,
  storageClass: Stored<StorageClass>,
): PersistentVolume {
  const name = `pvc-${claim.metadata.uid}`;
  const { accessModes, volumeMode, resources } = claim.spec ?? {};
  return {
    metadata: { name },
    spec: {
      ...(accessModes && { accessModes }),
      ...(volumeMode && { volumeMode }),
      storageClassName: storageClass.metadata.name,
      capacity: { storage: resources?.requests?.storage ?? '0' },
      persistentVolumeReclaimPolicy: storageClass.reclaimPolicy ?? 'Delete',
      claimRef: referToClaim(claim),
      hostPath: { path: `/var/lib/volumes/${name}` },
    },
  };
}

/**
 * Reports whether a claim must wait before taking a free volume. With WaitForFirstConsumer, it waits until a Pod that uses
 * it has a node, which the real scheduler notes in a claim annotation. A claim that names its volume never waits.
 */
export function waitsForPod(
  { metadata, spec }: Stored<PersistentVolumeClaim>,
  storageClass: Stored<StorageClass> | undefined,
  listPods: () => readonly Stored<Pod>[],
): boolean {
  if (spec?.volumeName || storageClass?.volumeBindingMode !== 'WaitForFirstConsumer') return false;
  return !listPods().some(
    (pod) =>
      pod.spec?.nodeName &&
      pod.metadata.namespace === metadata.namespace &&
      claimsOf(pod).includes(metadata.name),
  );
}

/** Returns the names of the claims that a Pod uses, including those of its ephemeral volumes. */
export function claimsOf({ metadata, spec }: Pod): string[] {
  return (spec?.volumes ?? []).flatMap(({ name, ephemeral, persistentVolumeClaim }) =>
    ephemeral ? `${metadata?.name}-${name}` : (persistentVolumeClaim?.claimName ?? []),
  );
}
