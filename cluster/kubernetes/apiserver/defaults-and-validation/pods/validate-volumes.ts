// Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidateVolumes.

import { compareQuantities, type FieldError, type Volume } from 'course/kit';
import { validateLocalDescendingPath, validatePathNoBacksteps } from '#small-cluster';
import { enums } from '../../../objects/openapi/enums.ts';
import { checkAnnotations, checkLabels } from '../fields/metadata.ts';
import { checkLength } from '../fields/rule-lists.ts';
import { dnsLabel, dnsSubdomain } from '../fields/text-formats.ts';
import { checkClaimSpec } from '../storage/claims.ts';
import {
  between,
  choice,
  fields,
  forbiddenIf,
  invalidIf,
  oneOf,
  type Rule,
  repeatedIf,
  required,
  text,
  without,
} from './rules.ts';
import {
  checkConfigMapVolume,
  checkDownwardVolume,
  checkProjectedVolume,
  checkSecretVolume,
} from './validate-volume-files.ts';

type Source<Name extends keyof Volume> = NonNullable<Volume[Name]>;
type ClaimTemplate = NonNullable<Source<'ephemeral'>['volumeClaimTemplate']>;

/** Of storage that this cluster cannot mount, only what it cannot do without is checked. */
function needs(...names: readonly string[]): Rule<object | undefined> {
  return fields<object>(Object.fromEntries(names.map((name) => [name, required()])));
}

const claimTemplate = fields<ClaimTemplate>({
  metadata: (field, { labels, annotations, ...others } = {}) => [
    ...checkAnnotations(`${field}.annotations`, annotations),
    ...checkLabels(`${field}.labels`, labels),
    ...without(Object.keys(others), 'cannot be set')(field, others),
  ],
  spec: checkClaimSpec,
});

const checkSource = oneOf<Volume & { image?: object }>(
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
            ...choice(...enums['v1.HostPathType'])(`${field}.type`, source.type),
          ]
        : needs('path')(field, source),
    gitRepo: fields<Source<'gitRepo'>>({
      repository: required(),
      directory: (field, path = '') => validateLocalDescendingPath(field, path),
    }),
    gcePersistentDisk: (field, disk) => needs('pdName')(field.replace(/gceP(\w+)$/, 'p$1'), disk),
    awsElasticBlockStore: needs('volumeID'),
    secret: checkSecretVolume,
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
    glusterfs: needs('endpoints', 'path'),
    flocker: needs(),
    persistentVolumeClaim: needs('claimName'),
    rbd: needs('monitors', 'image'),
    cinder: needs('volumeID'),
    cephfs: needs('monitors'),
    quobyte: needs('volume'),
    downwardAPI: checkDownwardVolume,
    fc: needs(),
    flexVolume: needs('driver'),
    configMap: checkConfigMapVolume,
    azureFile: needs('secretName', 'shareName'),
    vsphereVolume: needs('volumePath'),
    photonPersistentDisk: needs('pdID'),
    portworxVolume: needs('volumeID'),
    azureDisk: needs('diskName', 'diskURI'),
    storageos: needs('volumeName'),
    projected: checkProjectedVolume,
    scaleIO: needs('gateway', 'system', 'volumeName'),
    csi: fields<Source<'csi'>>({
      driver: (field, name = '') => [
        ...required()(field, name),
        ...checkLength(field, name.length, 63),
        ...text((driver) => dnsSubdomain(driver.toLowerCase()))(field, name),
      ],
      nodePublishSecretRef: (field, secret) => [
        ...needs('name')(field, secret),
        ...text(dnsSubdomain)(field.replace(/\w+$/, 'name'), secret?.name),
      ],
    }),
    ephemeral: fields<Source<'ephemeral'>>({ volumeClaimTemplate: required(claimTemplate) }),
    image: needs(),
  },
  'volume',
);

/** What is wrong with a Pod's volumes, and those with which nothing is: only they can be mounted. */
export function checkVolumes(
  field: string,
  volumes: readonly Volume[] = [],
): { readonly errors: FieldError[]; readonly sound: ReadonlyMap<string, Volume> } {
  const sound = new Map<string, Volume>();
  const errors = volumes.flatMap((volume, i) => {
    const at = `${field}[${i}]`;
    const wrong = [
      ...checkSource(at, volume),
      ...required(text(dnsLabel))(`${at}.name`, volume.name),
      ...repeatedIf(sound.has(volume.name), `${at}.name`, volume.name),
    ];
    if (wrong.length === 0) sound.set(volume.name, volume);
    return wrong;
  });
  return { errors, sound };
}
