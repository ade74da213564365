import {
  type CSIDriver,
  deepEqual,
  type FieldError,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type ResourceStrategy,
} from 'course/kit';
import { checkChoice, forbiddenValue, immutable, invalidValue, requiredValue } from '#apimachinery';
import { checkBacksteps } from '#small-cluster';
import { checkAmounts } from './fields/quantities.ts';

const accessModes = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'];

/** Settled by upstream SetDefaults_PersistentVolumeClaim and ValidatePersistentVolumeClaim. */
export const claimStrategy: Partial<ResourceStrategy> = {
  default: (object) => ({
    status: { phase: 'Pending' },
    ...fillClaim(object as PersistentVolumeClaim),
  }),
  validate(object, old) {
    const { spec = {} } = object as PersistentVolumeClaim;
    const { requests = {} } = spec.resources ?? {};
    return [
      ...checkModes(spec.accessModes),
      ...(requests.storage ? [] : [requiredValue('spec.resources[storage]')]),
      ...checkAmounts('spec.resources.requests', requests),
      ...checkClaimUpdate(spec, (old as PersistentVolumeClaim | undefined)?.spec),
    ];
  },
};

/** Settled by upstream SetDefaults_PersistentVolume and ValidatePersistentVolume. */
export const volumeStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, ...volume } = object as PersistentVolume;
    const own = { persistentVolumeReclaimPolicy: 'Retain', volumeMode: 'Filesystem' };
    return { status: { phase: 'Pending' }, ...volume, spec: { ...own, ...spec } };
  },
  validate(object, old) {
    const { spec = {} } = object as PersistentVolume;
    const policy = spec.persistentVolumeReclaimPolicy;
    const before = (old as PersistentVolume | undefined)?.spec;
    return [
      ...checkModes(spec.accessModes),
      ...(spec.capacity?.storage ? [] : [requiredValue('spec.capacity')]),
      ...checkAmounts('spec.capacity', spec.capacity),
      ...checkBacksteps('spec.hostPath.path', spec.hostPath?.path ?? ''),
      ...checkBacksteps('spec.local.path', spec.local?.path ?? ''),
      ...checkChoice('spec.persistentVolumeReclaimPolicy', policy, ['Delete', 'Recycle', 'Retain']),
      ...(!before || deepEqual(spec.volumeMode, before.volumeMode)
        ? []
        : [invalidValue('spec.volumeMode', spec.volumeMode, immutable)]),
    ];
  },
};

/** Settled by upstream's type: a status without `attached` cannot be. */
export const attachmentStrategy: Partial<ResourceStrategy> = {
  default: (object) => ({ status: { attached: false }, ...object }),
};

/** Settled by kubernetes pkg/apis/storage/v1/defaults.go. */
export const storageClassStrategy: Partial<ResourceStrategy> = {
  default: (object) => ({
    reclaimPolicy: 'Delete',
    volumeBindingMode: 'Immediate',
    ...object,
  }),
};

/** The same file settles it. */
export const csiDriverStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const usual = {
      attachRequired: true,
      fsGroupPolicy: 'ReadWriteOnceWithFSType',
      podInfoOnMount: false,
      requiresRepublish: false,
      seLinuxMount: false,
      storageCapacity: false,
      volumeLifecycleModes: ['Persistent'],
    };
    return { ...object, spec: { ...usual, ...(object as unknown as CSIDriver).spec } };
  },
};

/** A claim with all that its author left out. */
export function fillClaim(claim: PersistentVolumeClaim): PersistentVolumeClaim {
  return { ...claim, spec: { volumeMode: 'Filesystem', ...claim.spec } };
}

function checkModes(modes: readonly string[] = []): FieldError[] {
  if (modes.length === 0)
    return [requiredValue('spec.accessModes', 'at least 1 access mode is required')];
  return modes.flatMap((mode) => checkChoice('spec.accessModes', mode, accessModes));
}

type ClaimSpec = NonNullable<PersistentVolumeClaim['spec']>;

/** What is asked for can grow, and the volume is found once. */
function checkClaimUpdate(spec: ClaimSpec, old: ClaimSpec | undefined): FieldError[] {
  if (!old) return [];
  const { resources, volumeAttributesClassName } = old as ClaimSpec & Record<string, unknown>;
  // These two are found later, and stay.
  const volumeName = old.volumeName ?? spec.volumeName;
  const storageClassName = old.storageClassName ?? spec.storageClassName;
  const restored = { ...spec, resources, volumeAttributesClassName };
  if (deepEqual(restored, { ...old, volumeName, storageClassName })) return [];
  const why =
    'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims';
  return [forbiddenValue('spec', why)];
}
