// The volumes whose files the kubelet writes. Where upstream leaves out the place in a list, so do these texts.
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
import { validateLocalNonReservedPath } from '#small-cluster';
import { between, each, fields, forbiddenIf, invalidIf, required } from './rules.ts';
import { checkFieldRef, checkResourceRef } from './validate-downward-api.ts';

const mode = between(0, 0o777, 'must be a number between 0 and 0777 (octal), both inclusive');
const path = required(validateLocalNonReservedPath);
const items = each(fields<KeyToPath>({ key: required(), path, mode }));

/** What is wrong with a volume of a Secret. */
export const checkSecretVolume = fields<SecretVolumeSource>({
  secretName: required(),
  defaultMode: mode,
  items,
});

/** What is wrong with a volume of a ConfigMap. */
export const checkConfigMapVolume = fields<ConfigMapVolumeSource>({
  name: required(),
  defaultMode: mode,
  items,
});

/** What is wrong with a volume that tells a Pod about itself. */
export function checkDownwardVolume(
  field: string,
  source: DownwardAPIVolumeSource = {},
): FieldError[] {
  return [
    ...mode(`${field}.defaultMode`, source.defaultMode),
    ...(source.items ?? []).flatMap((file) => checkDownwardFile(field, file)),
  ];
}

function checkDownwardFile(field: string, file: DownwardAPIVolumeFile): FieldError[] {
  return [
    ...path(`${field}.path`, file.path),
    ...checkContent(field, file),
    ...mode(`${field}.mode`, file.mode),
  ];
}

function checkContent(
  field: string,
  { fieldRef, resourceFieldRef }: DownwardAPIVolumeFile,
): FieldError[] {
  const both = 'fieldRef and resourceFieldRef can not be specified simultaneously';
  if (fieldRef)
    return [
      ...checkFieldRef(`${field}.fieldRef`, fieldRef, 'file'),
      ...invalidIf(resourceFieldRef, field, 'resource', both),
    ];
  if (resourceFieldRef)
    return checkResourceRef(`${field}.resourceFieldRef`, resourceFieldRef, 'file');
  return [requiredValue(field, 'one of fieldRef and resourceFieldRef is required')];
}

/** What is wrong with a volume that is put together from several sources. */
export function checkProjectedVolume(
  field: string,
  source: ProjectedVolumeSource = {},
): FieldError[] {
  const taken = new Set<string>();
  const claim = (file: string | undefined, shown: string | undefined) =>
    invalidIf(
      file && (taken.has(file) || !taken.add(file)),
      field,
      shown ?? '',
      'conflicting duplicate paths',
    );
  const keyed = (at: string, from?: ConfigMapProjection) => [
    ...fields<ConfigMapProjection>({ name: required(), items })(at, from),
    ...(from?.items ?? []).flatMap((item) => claim(item.path, from?.name)),
  ];
  const projection = fields<VolumeProjection>({
    secret: keyed,
    configMap: keyed,
    downwardAPI: (at, from) =>
      (from?.items ?? []).flatMap((file) => [
        ...checkDownwardFile(at, file),
        ...claim(file.path, file.path),
      ]),
    serviceAccountToken: (at, token) =>
      token ? [...checkLifetime(at, token), ...path(`${field}.path`, token.path)] : [],
  });
  return [
    ...mode(`${field}.defaultMode`, source.defaultMode),
    ...each<VolumeProjection>((at, from) => [
      ...projection(at, from),
      ...forbiddenIf(
        Object.keys(from).length > 1,
        at,
        'may not specify more than 1 volume type per source',
      ),
    ])(`${field}.sources`, source.sources),
  ];
}

const checkLifetime = fields<ServiceAccountTokenProjection>({
  expirationSeconds: (field, seconds = 3600) => [
    ...invalidIf(seconds < 600, field, seconds, 'may not specify a duration less than 10 minutes'),
    ...invalidIf(
      seconds > 2 ** 32,
      field,
      seconds,
      'may not specify a duration larger than 2^32 seconds',
    ),
  ],
});
