import {
  deepEqual,
  type FieldError,
  type PersistentVolume,
  type PersistentVolumeSpec,
  type ResourceStrategy,
} from 'course/kit';
import { checkChoice, forbiddenValue, requiredValue } from '#apimachinery';
import { checkVolumeAffinity } from './node-affinity.ts';
import type { ResourceList } from '../fields/quantities.ts';
import { checkOptionalText, checkUnchanged, errorIf } from '../fields/rule-lists.ts';
import { dnsSubdomain } from '../fields/text-formats.ts';
import { checkAccessModes, checkPositive, checkSizes, volumeModes } from './volume-fields.ts';
import { checkSources, fillSources, sourcesOf } from './volume-sources.ts';

/** Settled by upstream SetDefaults_PersistentVolume and ValidatePersistentVolume. */
export const volumeStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec, ...volume } = object as PersistentVolume;
    return { status: { phase: 'Pending' }, ...volume, spec: fillVolumeSpec(spec) };
  },
  validate(object, old) {
    const { spec = {} } = object as PersistentVolume;
    return [
      ...checkVolumeSpec(spec),
      ...(old ? checkVolumeUpdate(spec, fillVolumeSpec((old as PersistentVolume).spec)) : []),
    ];
  },
};

function fillVolumeSpec(spec: PersistentVolumeSpec = {}): PersistentVolumeSpec {
  return { persistentVolumeReclaimPolicy: 'Retain', volumeMode: 'Filesystem', ...fillSources(spec) };
}

function checkVolumeSpec(spec: PersistentVolumeSpec): FieldError[] {
  const { accessModes, nodeAffinity, persistentVolumeReclaimPolicy: policy } = spec;
  const ofPolicy = 'spec.persistentVolumeReclaimPolicy';
  return [
    ...errorIf(!accessModes?.length, requiredValue('spec.accessModes')),
    ...checkAccessModes('spec.accessModes', accessModes),
    ...checkCapacity('spec.capacity', spec.capacity),
    ...checkChoice(ofPolicy, policy, ['Delete', 'Recycle', 'Retain']),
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
    ...checkChoice('spec.volumeMode', spec.volumeMode, volumeModes),
  ];
}

function checkCapacity(field: string, capacity: ResourceList = {}): FieldError[] {
  const sizes = Object.entries(capacity);
  const badValue = sizes.length > 0 ? capacity : null;
  const detail = 'supported values: "storage"';
  return [
    ...errorIf(sizes.length === 0, requiredValue(field)),
    ...errorIf(capacity.storage === undefined || sizes.length > 1, {
      type: 'FieldValueNotSupported',
      field,
      badValue,
      detail,
    }),
    ...checkSizes(field, capacity),
    ...sizes.flatMap(([name, size]) => checkPositive(`${field}[${name}]`, size)),
  ];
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
    ...(old.nodeAffinity ? checkUnchanged('nodeAffinity', spec.nodeAffinity, old.nodeAffinity) : []),
  ];
}
