// Validation of the volumes whose files the kubelet writes. Error paths omit the list index
// wherever upstream's do.
// Upstream: kubernetes pkg/apis/core/validation/validation.go, validateVolumeSource.

import type {
  ConfigMapProjection,
  ConfigMapVolumeSource,
  DownwardAPIVolumeFile,
  DownwardAPIVolumeSource,
  FieldError,
  KeyToPath,
  ProjectedVolumeSource,
  SecretVolumeSource,
  ServiceAccountTokenProjection,
  VolumeProjection,
} from 'course/kit';
import { requiredValue } from '#apimachinery';
import { validateLocalNonReservedPath } from '#kubernetes-logic';
import { between, each, fields, required } from '../fields/rules.ts';
import {
  forbiddenIf,
  invalidIf,
  validateEach,
  validateTokenLifetime,
} from '../fields/validators.ts';
import { validateFieldRef, validateResourceFieldRef } from './validate-downward-api.ts';

const mode = between(0, 0o777, 'must be a number between 0 and 0777 (octal), both inclusive');
const filePath = required(validateLocalNonReservedPath);
const items = each(fields<KeyToPath>({ key: required(), path: filePath, mode }));

export const validateSecretVolume = fields<SecretVolumeSource>({
  secretName: required(),
  defaultMode: mode,
  items,
});

export const validateConfigMapVolume = fields<ConfigMapVolumeSource>({
  name: required(),
  defaultMode: mode,
  items,
});

/** Validates a volume that exposes a Pod's own fields as files. */
export function validateDownwardApiVolume(
  path: string,
  source: DownwardAPIVolumeSource = {},
): FieldError[] {
  return [
    ...mode(`${path}.defaultMode`, source.defaultMode),
    ...(source.items ?? []).flatMap((file) => validateDownwardApiFile(path, file)),
  ];
}

function validateDownwardApiFile(path: string, file: DownwardAPIVolumeFile): FieldError[] {
  return [
    ...filePath(`${path}.path`, file.path),
    ...validateFileSource(path, file),
    ...mode(`${path}.mode`, file.mode),
  ];
}

function validateFileSource(
  path: string,
  { fieldRef, resourceFieldRef }: DownwardAPIVolumeFile,
): FieldError[] {
  const bothRefsMessage = 'fieldRef and resourceFieldRef can not be specified simultaneously';
  if (fieldRef)
    return [
      ...validateFieldRef(`${path}.fieldRef`, fieldRef, 'file'),
      ...invalidIf(resourceFieldRef, path, 'resource', bothRefsMessage),
    ];
  if (resourceFieldRef)
    return validateResourceFieldRef(`${path}.resourceFieldRef`, resourceFieldRef, 'file');
  return [requiredValue(path, 'one of fieldRef and resourceFieldRef is required')];
}

/** Validates a volume that combines several sources. */
export function validateProjectedVolume(
  path: string,
  source: ProjectedVolumeSource = {},
): FieldError[] {
  const usedPaths = new Set<string>();
  const reservePath = (file: string | undefined, badValue: string | undefined) =>
    invalidIf(
      file && (usedPaths.has(file) || !usedPaths.add(file)),
      path,
      badValue ?? '',
      'conflicting duplicate paths',
    );
  const validateKeyProjection = (itemPath: string, from?: ConfigMapProjection) => [
    ...fields<ConfigMapProjection>({ name: required(), items })(itemPath, from),
    ...(from?.items ?? []).flatMap((item) => reservePath(item.path, from?.name)),
  ];
  const projection = fields<VolumeProjection>({
    secret: validateKeyProjection,
    configMap: validateKeyProjection,
    downwardAPI: (itemPath, from) =>
      (from?.items ?? []).flatMap((file) => [
        ...validateDownwardApiFile(itemPath, file),
        ...reservePath(file.path, file.path),
      ]),
    serviceAccountToken: (itemPath, token) =>
      token
        ? [...validateTokenProjection(itemPath, token), ...filePath(`${path}.path`, token.path)]
        : [],
  });
  return [
    ...mode(`${path}.defaultMode`, source.defaultMode),
    ...validateEach(`${path}.sources`, source.sources, (itemPath, from) => [
      ...projection(itemPath, from),
      ...forbiddenIf(
        Object.keys(from).length > 1,
        itemPath,
        'may not specify more than 1 volume type per source',
      ),
    ]),
  ];
}

const validateTokenProjection = fields<ServiceAccountTokenProjection>({
  expirationSeconds: validateTokenLifetime,
});
