// Validation of a Pod's volumes. A rule is a function from a field path and a value to errors.
// `fields` builds one for an object, and `oneOf` requires exactly one of its variants. Some rules
// rewrite the path to match upstream's errors.
// Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidateVolumes.

import { compareQuantities, type FieldError, type Volume } from 'course/kit';
import { validateLocalDescendingPath, validatePathNoBacksteps } from '#kubernetes-logic';
import { enums } from '../../../objects/openapi/enums.ts';
import { validateClaimTemplateMetadata } from '../fields/metadata.ts';
import {
  between,
  enumOf,
  fields,
  oneOf,
  optionalString,
  type Rule,
  required,
} from '../fields/rules.ts';
import { dnsLabel, dnsSubdomain } from '../fields/text-formats.ts';
import { duplicateIf, forbiddenIf, invalidIf } from '../fields/validators.ts';
import { validateClaimSpec } from '../storage/claims.ts';
import { validateDriverName } from '../storage/volume-fields.ts';
import {
  validateConfigMapVolume,
  validateDownwardApiVolume,
  validateProjectedVolume,
  validateSecretVolume,
} from './validate-volume-files.ts';

type Source<Name extends keyof Volume> = NonNullable<Volume[Name]>;
type ClaimTemplate = NonNullable<Source<'ephemeral'>['volumeClaimTemplate']>;

/**
 * Builds a rule that only checks required fields. Used for volume types that this cluster can't
 * mount.
 */
function requireFields(...names: readonly string[]): Rule<object | undefined> {
  return fields<object>(Object.fromEntries(names.map((name) => [name, required()])));
}

const validateClaimTemplate = fields<ClaimTemplate>({
  metadata: validateClaimTemplateMetadata,
  spec: validateClaimSpec,
});

const validateVolumeSource = oneOf<Volume & { image?: object }>(
  {
    emptyDir: fields<Source<'emptyDir'>>({
      sizeLimit: (field, size = '0') =>
        forbiddenIf(
          compareQuantities(size, '0') < 0,
          field,
          'SizeLimit field must be a valid resource quantity',
        ),
    }),
    hostPath: (field, source) =>
      source?.path
        ? [
            ...validatePathNoBacksteps(`${field}.path`, source.path),
            ...enumOf(...enums['v1.HostPathType'])(`${field}.type`, source.type),
          ]
        : requireFields('path')(field, source),
    gitRepo: fields<Source<'gitRepo'>>({
      repository: required(),
      directory: (field, path = '') => validateLocalDescendingPath(field, path),
    }),
    gcePersistentDisk: (field, disk) =>
      requireFields('pdName')(field.replace(/gceP(\w+)$/, 'p$1'), disk),
    awsElasticBlockStore: requireFields('volumeID'),
    secret: validateSecretVolume,
    nfs: fields<Source<'nfs'>>({
      server: required(),
      path: (field, path = '') => [
        ...required()(field, path),
        ...invalidIf(!path.startsWith('/'), field, path, 'must be an absolute path'),
      ],
    }),
    iscsi: fields<Source<'iscsi'>>({
      targetPortal: required(),
      iqn: required(),
      lun: between(0, 255),
    }),
    glusterfs: requireFields('endpoints', 'path'),
    flocker: requireFields(),
    persistentVolumeClaim: requireFields('claimName'),
    rbd: requireFields('monitors', 'image'),
    cinder: requireFields('volumeID'),
    cephfs: requireFields('monitors'),
    quobyte: requireFields('volume'),
    downwardAPI: validateDownwardApiVolume,
    fc: requireFields(),
    flexVolume: requireFields('driver'),
    configMap: validateConfigMapVolume,
    azureFile: requireFields('secretName', 'shareName'),
    vsphereVolume: requireFields('volumePath'),
    photonPersistentDisk: requireFields('pdID'),
    portworxVolume: requireFields('volumeID'),
    azureDisk: requireFields('diskName', 'diskURI'),
    storageos: requireFields('volumeName'),
    projected: validateProjectedVolume,
    scaleIO: requireFields('gateway', 'system', 'volumeName'),
    csi: fields<Source<'csi'>>({
      driver: validateDriverName,
      nodePublishSecretRef: (field, secret) => [
        ...requireFields('name')(field, secret),
        ...optionalString(dnsSubdomain)(field.replace(/\w+$/, 'name'), secret?.name),
      ],
    }),
    ephemeral: fields<Source<'ephemeral'>>({
      volumeClaimTemplate: required(validateClaimTemplate),
    }),
    image: requireFields(),
  },
  'volume',
);

/**
 * Validates a Pod's volumes. Returns the errors and the valid volumes by name, since only those can
 * be mounted.
 */
export function validateVolumes(
  field: string,
  volumes: readonly Volume[] = [],
): { readonly errors: FieldError[]; readonly validVolumes: ReadonlyMap<string, Volume> } {
  const validVolumes = new Map<string, Volume>();
  const errors = volumes.flatMap((volume, i) => {
    const volumeField = `${field}[${i}]`;
    const volumeErrors = [
      ...validateVolumeSource(volumeField, volume),
      ...required(optionalString(dnsLabel))(`${volumeField}.name`, volume.name),
      ...duplicateIf(validVolumes.has(volume.name), `${volumeField}.name`, volume.name),
    ];
    if (volumeErrors.length === 0) validVolumes.set(volume.name, volume);
    return volumeErrors;
  });
  return { errors, validVolumes };
}
