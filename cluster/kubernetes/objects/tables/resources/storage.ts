import type {
  CSIDriver,
  CSINode,
  CSIStorageCapacity,
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
  VolumeAttachment,
  VolumeAttributesClass,
} from 'course/kit';
import {
  ageColumn,
  type Column,
  countColumn,
  flagColumn,
  nameColumn,
  textColumn,
} from '../column.ts';

type Volume = PersistentVolume | PersistentVolumeClaim;

const classColumns: readonly Column<Volume>[] = [
  textColumn(
    'StorageClass',
    ({ metadata, spec }) =>
      metadata?.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec?.storageClassName,
  ),
  textColumn('VolumeAttributesClass', ({ spec }) => spec?.volumeAttributesClassName ?? '<unset>'),
];

const modeColumn: Column<Volume> = {
  ...textColumn('VolumeMode', ({ spec }) => spec?.volumeMode ?? '<unset>'),
  priority: 1,
};

export const volumeColumns: readonly Column<PersistentVolume>[] = [
  nameColumn,
  textColumn('Capacity', ({ spec }) => spec?.capacity?.storage ?? '0'),
  textColumn('Access Modes', ({ spec }) => formatAccessModes(spec?.accessModes)),
  textColumn('Reclaim Policy', ({ spec }) => spec?.persistentVolumeReclaimPolicy),
  textColumn('Status', formatPhase),
  textColumn('Claim', ({ spec }) =>
    spec?.claimRef ? `${spec.claimRef.namespace ?? ''}/${spec.claimRef.name ?? ''}` : '',
  ),
  ...classColumns,
  textColumn('Reason', ({ status }) => status?.reason),
  ageColumn,
  modeColumn,
];

export const claimColumns: readonly Column<PersistentVolumeClaim>[] = [
  nameColumn,
  textColumn('Status', formatPhase),
  textColumn('Volume', ({ spec }) => spec?.volumeName),
  textColumn('Capacity', ({ spec, status }) =>
    spec?.volumeName ? (status?.capacity?.storage ?? '0') : '',
  ),
  textColumn('Access Modes', ({ spec, status }) =>
    spec?.volumeName ? formatAccessModes(status?.accessModes) : '',
  ),
  ...classColumns,
  ageColumn,
  modeColumn,
];

export const storageClassColumns: readonly Column<StorageClass>[] = [
  { ...nameColumn, cell: formatClassName },
  textColumn('Provisioner', ({ provisioner }) => provisioner),
  textColumn('ReclaimPolicy', ({ reclaimPolicy }) => reclaimPolicy ?? 'Delete'),
  textColumn('VolumeBindingMode', ({ volumeBindingMode }) => volumeBindingMode ?? 'Immediate'),
  textColumn('AllowVolumeExpansion', ({ allowVolumeExpansion }) => allowVolumeExpansion ?? false),
  ageColumn,
];

export const attachmentColumns: readonly Column<VolumeAttachment>[] = [
  nameColumn,
  { ...textColumn('Attacher', ({ spec }) => spec.attacher), format: 'name' },
  textColumn('PV', ({ spec }) => spec.source.persistentVolumeName),
  textColumn('Node', ({ spec }) => spec.nodeName),
  flagColumn('Attached', ({ status }) => status?.attached),
  ageColumn,
];

export const attributesClassColumns: readonly Column<VolumeAttributesClass>[] = [
  nameColumn,
  textColumn('DriverName', ({ driverName }) => driverName),
  ageColumn,
];

export const csiNodeColumns: readonly Column<CSINode>[] = [
  nameColumn,
  countColumn('Drivers', ({ spec }) => spec.drivers?.length),
  ageColumn,
];

export const csiCapacityColumns: readonly Column<CSIStorageCapacity>[] = [
  nameColumn,
  textColumn('StorageClassName', ({ storageClassName }) => storageClassName),
  textColumn('Capacity', ({ capacity }) => capacity ?? '<unset>'),
];

export const csiDriverColumns: readonly Column<CSIDriver>[] = [
  nameColumn,
  flagColumn('AttachRequired', ({ spec }) => spec.attachRequired ?? true),
  flagColumn('PodInfoOnMount', ({ spec }) => spec.podInfoOnMount),
  flagColumn('StorageCapacity', ({ spec }) => spec.storageCapacity),
  textColumn(
    'TokenRequests',
    ({ spec }) => spec.tokenRequests?.map(({ audience }) => audience).join(',') ?? '<unset>',
  ),
  flagColumn('RequiresRepublish', ({ spec }) => spec.requiresRepublish),
  textColumn('Modes', ({ spec }) => spec.volumeLifecycleModes?.join(',') || '<none>'),
  ageColumn,
];

const shortModes = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
};

function formatAccessModes(modes: readonly string[] = []): string {
  const present = Object.entries(shortModes).filter(([mode]) => modes.includes(mode));
  return present.map(([, short]) => short).join(',');
}

function formatPhase({ metadata, status }: Volume): string | undefined {
  return metadata?.deletionTimestamp ? 'Terminating' : status?.phase;
}

function formatClassName({ metadata }: StorageClass): string {
  const { annotations = {}, name = '' } = metadata ?? {};
  const isDefault = ['storageclass', 'storageclass.beta'].some(
    (group) => annotations[`${group}.kubernetes.io/is-default-class`] === 'true',
  );
  return isDefault ? `${name} (default)` : name;
}
