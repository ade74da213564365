// Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidateVolumeMounts and ValidateVolumeDevices.
import type { Container, FieldError, Volume, VolumeDevice, VolumeMount } from 'course/kit';
import { missingReference, validateEnum } from '#apimachinery';
import { validateLocalDescendingPath } from '#small-cluster';
import { each, forbiddenIf, invalidIf, requiredIf } from './rules.ts';

/** The volumes that can be mounted, by name. Undefined when others come later. */
export type KnownVolumes = ReadonlyMap<string, Volume> | undefined;

/** What is wrong with a container's `volumeMounts`. For some fields, upstream names no place in the list. */
export function checkMounts(
  field: string,
  container: Container,
  volumes: KnownVolumes,
): FieldError[] {
  const { volumeMounts, volumeDevices: devices = [] } = container;
  return each<VolumeMount>((at, mount, before) => {
    const { name = '', mountPath: path = '', subPath = '', subPathExpr = '' } = mount;
    const [atName, atPath] = [`${at}.name`, `${at}.mountPath`];
    return [
      ...requiredIf(!name, atName),
      ...(volumes && !volumes.has(name) ? [missingReference(atName, name)] : []),
      ...requiredIf(!path, atPath),
      ...invalidIf(
        before.some(({ mountPath = '' }) => mountPath === path),
        atPath,
        path,
        'must be unique',
      ),
      ...invalidIf(
        devices.some((device) => device.name === name),
        atName,
        name,
        'must not already exist in volumeDevices',
      ),
      ...invalidIf(
        devices.some(({ devicePath }) => devicePath === path),
        atPath,
        path,
        'must not already exist as a path in volumeDevices',
      ),
      ...validateLocalDescendingPath(`${field}.subPath`, subPath),
      ...invalidIf(
        subPath && subPathExpr,
        `${at}.subPathExpr`,
        subPathExpr,
        'subPathExpr and subPath are mutually exclusive',
      ),
      ...validateLocalDescendingPath(`${field}.subPathExpr`, subPathExpr),
      ...checkPropagation(`${field}.mountPropagation`, mount, container),
      ...checkRecursion(`${field}.recursiveReadOnly`, mount),
    ];
  })(field, volumeMounts);
}

function checkPropagation(
  field: string,
  { mountPropagation: way }: VolumeMount,
  { securityContext }: Container,
): FieldError[] {
  const why = 'Bidirectional mount propagation is available only to privileged containers';
  return [
    ...validateEnum(field, way, ['Bidirectional', 'HostToContainer', 'None']),
    ...forbiddenIf(way === 'Bidirectional' && !securityContext?.privileged, field, why),
  ];
}

function checkRecursion(field: string, mount: VolumeMount): FieldError[] {
  const { recursiveReadOnly: way, readOnly, mountPropagation = 'None' } = mount;
  if (way !== 'Enabled' && way !== 'IfPossible')
    return validateEnum(field, way, ['Disabled', 'Enabled', 'IfPossible']);
  const when = 'may only be specified when';
  return [
    ...forbiddenIf(!readOnly, field, `${when} readOnly is true`),
    ...forbiddenIf(
      mountPropagation !== 'None',
      field,
      `${when} mountPropagation is None or not specified`,
    ),
  ];
}

/** What is wrong with a container's `volumeDevices`. */
export function checkDevices(
  field: string,
  container: Container,
  volumes: KnownVolumes,
): FieldError[] {
  const { volumeDevices, volumeMounts: mounts = [] } = container;
  return each<VolumeDevice>((at, { name = '', devicePath: path = '' }, before) => {
    const [atName, atPath] = [`${at}.name`, `${at}.devicePath`];
    const volume = volumes?.get(name);
    const isOther = volume && !volume.persistentVolumeClaim && !volume.ephemeral;
    return [
      ...requiredIf(!name, atName),
      ...invalidIf(
        before.some((other) => other.name === name),
        atName,
        name,
        'must be unique',
      ),
      ...invalidIf(
        isOther,
        atName,
        name,
        'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode',
      ),
      ...(volumes && !volume ? [missingReference(atName, name)] : []),
      ...requiredIf(!path, atPath),
      ...invalidIf(
        before.some(({ devicePath }) => devicePath === path),
        atPath,
        path,
        'must be unique',
      ),
      ...invalidIf(
        path.split('/').includes('..'),
        atPath,
        path,
        "can not contain backsteps ('..')",
      ),
      ...invalidIf(
        mounts.some((mount) => mount.name === name),
        atName,
        name,
        'must not already exist in volumeMounts',
      ),
      ...invalidIf(
        mounts.some(({ mountPath }) => mountPath === path),
        atPath,
        path,
        'must not already exist as a path in volumeMounts',
      ),
    ];
  })(field, volumeDevices);
}
