import {
  type Clock,
  deepEqual,
  type FieldError,
  formatTime,
  type PersistentVolume,
  type PersistentVolumeSpec,
  type ResourceStrategy,
  type VolumeNodeAffinity,
} from 'course/kit';
import { forbiddenValue, invalidValue, requiredValue, validateEnum } from '#apimachinery';
import type { ResourceList } from '../fields/quantities.ts';
import { checkOptionalText, checkUnchanged, errorIf } from '../fields/rule-lists.ts';
import { dnsSubdomain } from '../fields/text-formats.ts';
import { checkNodeSelector } from '../pods/validate-affinity.ts';
import {
  checkAccessModes,
  checkPositive,
  checkSizes,
  dropAttributesClass,
  protect,
  volumeModes,
} from './volume-fields.ts';
import { checkSources, fillSources, sourcesOf } from './volume-sources.ts';

/** Upstream: upstream SetDefaults_PersistentVolume and ValidatePersistentVolume. */
export const volumeStrategy = (clock: Pick<Clock, 'now'>): Partial<ResourceStrategy> => ({
  default(object) {
    const { spec, status, ...volume } = object as PersistentVolume;
    return { ...volume, spec: fillVolumeSpec(spec), status: { phase: 'Pending', ...status } };
  },
  admit(object, old) {
    const status = datePhase(object.status as Phase, old?.status as Phase | undefined, clock);
    const volume = dropAttributesClass(object, old);
    return { ...(old ? volume : protect(volume, 'kubernetes.io/pv-protection')), status };
  },
  validate(object, old) {
    const { spec = {} } = object as PersistentVolume;
    return [
      ...checkVolumeSpec(spec),
      ...(old ? checkVolumeUpdate(spec, (old as PersistentVolume).spec ?? {}) : []),
    ];
  },
});

interface Phase {
  readonly phase?: string;
  readonly lastPhaseTransitionTime?: string;
}

/** Upstream: kubernetes pkg/registry/core/persistentvolume/strategy.go. */
function datePhase(status: Phase, old: Phase | undefined, clock: Pick<Clock, 'now'>): Phase {
  const { lastPhaseTransitionTime: before } = old ?? {};
  const { lastPhaseTransitionTime: time = before } = status;
  const isNew = status.phase !== old?.phase && time === before;
  const lastPhaseTransitionTime = isNew ? formatTime(clock.now()) : time;
  return { ...status, ...(lastPhaseTransitionTime && { lastPhaseTransitionTime }) };
}

function fillVolumeSpec(spec: PersistentVolumeSpec = {}): PersistentVolumeSpec {
  return {
    persistentVolumeReclaimPolicy: 'Retain',
    volumeMode: 'Filesystem',
    ...fillSources(spec),
  };
}

function checkVolumeSpec(spec: PersistentVolumeSpec): FieldError[] {
  const { accessModes, nodeAffinity, persistentVolumeReclaimPolicy: policy } = spec;
  const ofPolicy = 'spec.persistentVolumeReclaimPolicy';
  return [
    ...errorIf(!accessModes?.length, requiredValue('spec.accessModes')),
    ...checkAccessModes('spec.accessModes', accessModes),
    ...checkCapacity('spec.capacity', spec.capacity),
    ...validateEnum(ofPolicy, policy, ['Delete', 'Recycle', 'Retain']),
    ...(nodeAffinity ? checkVolumeAffinity('spec.nodeAffinity.required', nodeAffinity) : []),
    ...checkSources(spec),
    ...errorIf(
      spec.local && !nodeAffinity,
      requiredValue('spec.nodeAffinity', 'Local volume requires node affinity'),
    ),
    ...errorIf(
      policy === 'Recycle' && /^\/[/.]*$/.test(spec.hostPath?.path ?? ''),
      forbiddenValue(ofPolicy, "may not be 'recycle' for a hostPath mount of '/'"),
    ),
    ...checkOptionalText('spec.storageClassName', spec.storageClassName || undefined, dnsSubdomain),
    ...validateEnum('spec.volumeMode', spec.volumeMode, volumeModes),
  ];
}

function checkCapacity(field: string, capacity?: ResourceList): FieldError[] {
  const sizes = Object.entries(capacity ?? {}).sort();
  const badValue = capacity ? Object.fromEntries(sizes) : null;
  const detail = 'supported values: "storage"';
  return [
    ...errorIf(sizes.length === 0, requiredValue(field)),
    ...errorIf(capacity?.storage === undefined || sizes.length > 1, {
      type: 'FieldValueNotSupported',
      field,
      badValue,
      detail,
    }),
    ...checkSizes(field, capacity),
    ...sizes.flatMap(([name, size]) => checkPositive(`${field}[${name}]`, size)),
  ];
}

function checkVolumeAffinity(field: string, { required }: VolumeNodeAffinity): FieldError[] {
  if (required) return [...checkNodeSelector(field, required)];
  return [requiredValue(field, 'must specify required node constraints')];
}

/** A volume that was stored without a source can get one. */
function checkVolumeUpdate(spec: PersistentVolumeSpec, old: PersistentVolumeSpec): FieldError[] {
  const field = 'spec.persistentvolumesource';
  const before = sourcesOf(old);
  return [
    ...errorIf(
      before.length > 0 && !deepEqual(sourcesOf(spec), before),
      forbiddenValue(field, `${field} is immutable after creation`),
    ),
    ...checkUnchanged('volumeMode', spec.volumeMode, old.volumeMode),
    ...errorIf(
      old.nodeAffinity && !deepEqual(spec.nodeAffinity, old.nodeAffinity),
      invalidValue(
        'nodeAffinity',
        spec.nodeAffinity ?? null,
        'field is immutable, except for updating from beta label to GA',
      ),
    ),
  ];
}
