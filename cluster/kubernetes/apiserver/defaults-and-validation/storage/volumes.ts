import {
  type Clock,
  deepEqual,
  type FieldError,
  formatTime,
  type PersistentVolume,
  type PersistentVolumeSpec,
  type PersistentVolumeStatus,
  type ResourceStrategy,
  type VolumeNodeAffinity,
} from 'course/kit';
import { requiredValue, validateEnum } from '#apimachinery';
import { asGoValue } from '../fields/go-struct.ts';
import type { ResourceList } from '../fields/quantities.ts';
import { dnsSubdomain } from '../fields/text-formats.ts';
import {
  errorIf,
  forbiddenIf,
  invalidIf,
  requiredIf,
  validateImmutableField,
  validateOptionalString,
  validateRequiredString,
} from '../fields/validators.ts';
import { validateNodeSelector } from '../pods/validate-affinity.ts';
import {
  addProtectionFinalizer,
  validateAccessModes,
  validatePositiveQuantity,
  validateSizes,
  volumeModes,
} from './volume-fields.ts';
import { defaultVolumeSources, getVolumeSources, validateVolumeSources } from './volume-sources.ts';

/**
 * Defaults and validates PersistentVolumes.
 * Upstream: SetDefaults_PersistentVolume and ValidatePersistentVolume.
 */
export const volumeStrategy = (clock: Pick<Clock, 'now'>): Partial<ResourceStrategy> => ({
  default(object) {
    const { spec, status, ...volume } = object as PersistentVolume;
    return { ...volume, spec: defaultVolumeSpec(spec), status: { phase: 'Pending', ...status } };
  },
  admit(object, old) {
    const status = setPhaseTransitionTime(
      object.status as PersistentVolumeStatus,
      old?.status as PersistentVolumeStatus | undefined,
      clock,
    );
    return {
      ...(old ? object : addProtectionFinalizer(object, 'kubernetes.io/pv-protection')),
      status,
    };
  },
  validate(object, old) {
    const { spec = {} } = object as PersistentVolume;
    return [
      ...validateVolumeSpec(spec),
      ...(old ? validateVolumeUpdate(spec, (old as PersistentVolume).spec ?? {}) : []),
    ];
  },
});

/**
 * Sets `lastPhaseTransitionTime` when the phase changes, unless the client set a new time itself.
 * Upstream: kubernetes pkg/registry/core/persistentvolume/strategy.go.
 */
function setPhaseTransitionTime(
  status: PersistentVolumeStatus,
  old: PersistentVolumeStatus | undefined,
  clock: Pick<Clock, 'now'>,
): PersistentVolumeStatus {
  const { lastPhaseTransitionTime: oldTime } = old ?? {};
  const { lastPhaseTransitionTime: time = oldTime } = status;
  const needsTimestamp = status.phase !== old?.phase && time === oldTime;
  const lastPhaseTransitionTime = needsTimestamp ? formatTime(clock.now()) : time;
  return { ...status, ...(lastPhaseTransitionTime && { lastPhaseTransitionTime }) };
}

function defaultVolumeSpec(spec: PersistentVolumeSpec = {}): PersistentVolumeSpec {
  return {
    persistentVolumeReclaimPolicy: 'Retain',
    volumeMode: 'Filesystem',
    ...defaultVolumeSources(spec),
  };
}

function validateVolumeSpec(spec: PersistentVolumeSpec): FieldError[] {
  const { accessModes, nodeAffinity, persistentVolumeReclaimPolicy: policy } = spec;
  const policyField = 'spec.persistentVolumeReclaimPolicy';
  return [
    ...requiredIf(!accessModes?.length, 'spec.accessModes'),
    ...validateAccessModes('spec.accessModes', accessModes),
    ...validateCapacity('spec.capacity', spec.capacity),
    ...validateEnum(policyField, policy, ['Delete', 'Recycle', 'Retain']),
    ...(nodeAffinity ? validateVolumeNodeAffinity('spec.nodeAffinity.required', nodeAffinity) : []),
    ...validateVolumeSources(spec),
    ...requiredIf(
      spec.local && !nodeAffinity,
      'spec.nodeAffinity',
      'Local volume requires node affinity',
    ),
    ...forbiddenIf(
      policy === 'Recycle' && /^\/[/.]*$/.test(spec.hostPath?.path ?? ''),
      policyField,
      "may not be 'recycle' for a hostPath mount of '/'",
    ),
    ...validateOptionalString(
      'spec.storageClassName',
      spec.storageClassName || undefined,
      dnsSubdomain,
    ),
    ...validateEnum('spec.volumeMode', spec.volumeMode, volumeModes),
    ...validateAttributesClass(spec),
  ];
}

function validateAttributesClass({
  volumeAttributesClassName: name,
  csi,
}: PersistentVolumeSpec): FieldError[] {
  if (name === undefined) return [];
  return [
    ...validateRequiredString(
      'spec.volumeAttributesClassName',
      name,
      dnsSubdomain,
      'an empty string is disallowed',
    ),
    ...requiredIf(!csi, 'spec.csi', 'has to be specified when using volumeAttributesClassName'),
  ];
}

function validateCapacity(field: string, capacity?: ResourceList): FieldError[] {
  const sizes = Object.entries(capacity ?? {}).sort();
  const badValue = capacity ? Object.fromEntries(sizes) : null;
  const detail = 'supported values: "storage"';
  return [
    ...requiredIf(sizes.length === 0, field),
    ...errorIf(capacity?.storage === undefined || sizes.length > 1, {
      type: 'FieldValueNotSupported',
      field,
      badValue,
      detail,
    }),
    ...validateSizes(field, capacity),
    ...sizes.flatMap(([name, size]) => validatePositiveQuantity(`${field}[${name}]`, size)),
  ];
}

function validateVolumeNodeAffinity(field: string, { required }: VolumeNodeAffinity): FieldError[] {
  if (required) return [...validateNodeSelector(field, required)];
  return [requiredValue(field, 'must specify required node constraints')];
}

/**
 * Validates an update. The source is immutable, but a volume that was stored without one can add
 * it.
 */
function validateVolumeUpdate(spec: PersistentVolumeSpec, old: PersistentVolumeSpec): FieldError[] {
  const field = 'spec.persistentvolumesource';
  const oldSources = getVolumeSources(old);
  return [
    ...forbiddenIf(
      oldSources.length > 0 && !deepEqual(getVolumeSources(spec), oldSources),
      field,
      `${field} is immutable after creation`,
    ),
    ...validateImmutableField('volumeMode', spec.volumeMode, old.volumeMode),
    ...invalidIf(
      old.nodeAffinity && !deepEqual(spec.nodeAffinity, old.nodeAffinity),
      'nodeAffinity',
      asGoValue(spec.nodeAffinity, 'v1.VolumeNodeAffinity'),
      'field is immutable, except for updating from beta label to GA',
    ),
    ...forbiddenIf(
      old.volumeAttributesClassName && spec.volumeAttributesClassName === undefined,
      'spec.volumeAttributesClassName',
      'update from non-nil value to nil is forbidden',
    ),
  ];
}
