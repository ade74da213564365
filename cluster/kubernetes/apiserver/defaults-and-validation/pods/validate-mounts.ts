// Validation of a container's volume mounts and block devices.
// Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidateVolumeMounts and
// ValidateVolumeDevices.

import type { Container, FieldError, Volume, VolumeDevice, VolumeMount } from 'course/kit';
import { missingReference, validateEnum } from '#apimachinery';
import { validateLocalDescendingPath } from '#kubernetes-logic';
import { each } from '../fields/rules.ts';
import { forbiddenIf, invalidIf, requiredIf } from '../fields/validators.ts';

/**
 * The volumes that can be mounted, by name. Undefined if more will be added later, so names can't
 * be checked.
 */
export type KnownVolumes = ReadonlyMap<string, Volume> | undefined;

/**
 * Validates a container's `volumeMounts`. Like upstream, omits the list index from the path of some
 * errors.
 */
export function validateVolumeMounts(
  path: string,
  container: Container,
  volumes: KnownVolumes,
): FieldError[] {
  const { volumeMounts, volumeDevices: devices = [] } = container;
  return each<VolumeMount>((itemPath, mount, earlier) => {
    const { name = '', mountPath: target = '', subPath = '', subPathExpr = '' } = mount;
    const namePath = `${itemPath}.name`;
    const targetPath = `${itemPath}.mountPath`;
    return [
      ...requiredIf(!name, namePath),
      ...(volumes && !volumes.has(name) ? [missingReference(namePath, name)] : []),
      ...requiredIf(!target, targetPath),
      ...invalidIf(
        earlier.some(({ mountPath = '' }) => mountPath === target),
        targetPath,
        target,
        'must be unique',
      ),
      ...invalidIf(
        devices.some((device) => device.name === name),
        namePath,
        name,
        'must not already exist in volumeDevices',
      ),
      ...invalidIf(
        devices.some(({ devicePath }) => devicePath === target),
        targetPath,
        target,
        'must not already exist as a path in volumeDevices',
      ),
      ...validateLocalDescendingPath(`${path}.subPath`, subPath),
      ...invalidIf(
        subPath && subPathExpr,
        `${itemPath}.subPathExpr`,
        subPathExpr,
        'subPathExpr and subPath are mutually exclusive',
      ),
      ...validateLocalDescendingPath(`${path}.subPathExpr`, subPathExpr),
      ...validateMountPropagation(`${path}.mountPropagation`, mount, container),
      ...validateRecursiveReadOnly(`${path}.recursiveReadOnly`, mount),
    ];
  })(path, volumeMounts);
}

function validateMountPropagation(
  path: string,
  { mountPropagation: mode }: VolumeMount,
  { securityContext }: Container,
): FieldError[] {
  const message = 'Bidirectional mount propagation is available only to privileged containers';
  return [
    ...validateEnum(path, mode, ['Bidirectional', 'HostToContainer', 'None']),
    ...forbiddenIf(mode === 'Bidirectional' && !securityContext?.privileged, path, message),
  ];
}

function validateRecursiveReadOnly(path: string, mount: VolumeMount): FieldError[] {
  const { recursiveReadOnly: mode, readOnly, mountPropagation = 'None' } = mount;
  if (mode !== 'Enabled' && mode !== 'IfPossible')
    return validateEnum(path, mode, ['Disabled', 'Enabled', 'IfPossible']);
  const when = 'may only be specified when';
  return [
    ...forbiddenIf(!readOnly, path, `${when} readOnly is true`),
    ...forbiddenIf(
      mountPropagation !== 'None',
      path,
      `${when} mountPropagation is None or not specified`,
    ),
  ];
}

/** Validates a container's `volumeDevices`. */
export function validateVolumeDevices(
  path: string,
  container: Container,
  volumes: KnownVolumes,
): FieldError[] {
  const { volumeDevices, volumeMounts: mounts = [] } = container;
  return each<VolumeDevice>((itemPath, { name = '', devicePath: target = '' }, earlier) => {
    const namePath = `${itemPath}.name`;
    const targetPath = `${itemPath}.devicePath`;
    const volume = volumes?.get(name);
    const isUnsupportedSource = volume && !volume.persistentVolumeClaim && !volume.ephemeral;
    return [
      ...requiredIf(!name, namePath),
      ...invalidIf(
        earlier.some((other) => other.name === name),
        namePath,
        name,
        'must be unique',
      ),
      ...invalidIf(
        isUnsupportedSource,
        namePath,
        name,
        'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode',
      ),
      ...(volumes && !volume ? [missingReference(namePath, name)] : []),
      ...requiredIf(!target, targetPath),
      ...invalidIf(
        earlier.some(({ devicePath }) => devicePath === target),
        targetPath,
        target,
        'must be unique',
      ),
      ...invalidIf(
        target.split('/').includes('..'),
        targetPath,
        target,
        "can not contain backsteps ('..')",
      ),
      ...invalidIf(
        mounts.some((mount) => mount.name === name),
        namePath,
        name,
        'must not already exist in volumeMounts',
      ),
      ...invalidIf(
        mounts.some(({ mountPath }) => mountPath === target),
        targetPath,
        target,
        'must not already exist as a path in volumeMounts',
      ),
    ];
  })(path, volumeDevices);
}
