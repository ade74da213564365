import type { FieldError, PersistentVolumeSpec } from 'course/kit';
import { forbiddenValue, requiredValue, validateEnum } from '#apimachinery';
import { validatePathNoBacksteps } from '#kubernetes-logic';
import { enums } from '../../../objects/openapi/enums.ts';
import { dnsLabel, dnsSubdomain } from '../fields/text-formats.ts';
import { invalidIf, requiredIf, validateRequiredString } from '../fields/validators.ts';
import { validateDriverName } from './volume-fields.ts';

type Spec = PersistentVolumeSpec;

/** The defaults and validation rules for one type of PersistentVolume source. */
interface SourceRules<T> {
  readonly required?: readonly (keyof T & string)[];
  readonly defaults?: Partial<T>;
  readonly validate?: (field: string, source: T) => FieldError[];
}

const secretFields = [
  'controllerPublishSecretRef',
  'controllerExpandSecretRef',
  'nodePublishSecretRef',
  'nodeExpandSecretRef',
] as const;

/** Listed in the order that upstream validates them. */
const sources: { readonly [Name in keyof Spec]: SourceRules<NonNullable<Spec[Name]>> } = {
  hostPath: {
    defaults: { type: '' },
    required: ['path'],
    validate: (field, { path, type }) => [
      ...validatePathNoBacksteps(`${field}.path`, path ?? ''),
      ...validateEnum(`${field}.type`, path && type, enums['v1.HostPathType']),
    ],
  },
  gcePersistentDisk: { required: ['pdName'] },
  awsElasticBlockStore: { required: ['volumeID'] },
  glusterfs: { required: ['endpoints', 'path'] },
  flocker: {},
  nfs: {
    required: ['server', 'path'],
    validate: (field, { path = '' }) =>
      invalidIf(path[0] !== '/', `${field}.path`, path, 'must be an absolute path'),
  },
  rbd: {
    required: ['monitors', 'image'],
    defaults: { pool: 'rbd', user: 'admin', keyring: '/etc/ceph/keyring' },
  },
  quobyte: { required: ['registry', 'volume'] },
  cephfs: { required: ['monitors'] },
  iscsi: {
    required: ['targetPortal', 'iqn'],
    defaults: { iscsiInterface: 'default' },
    validate: (field, { iqn, lun = 0 }) => [
      ...invalidIf(iqn && !/^(iqn|eui|naa)/.test(iqn), `${field}.iqn`, iqn, 'must be valid format'),
      ...invalidIf(
        lun < 0 || lun > 255,
        `${field}.lun`,
        lun,
        'must be between 0 and 255, inclusive',
      ),
    ],
  },
  cinder: { required: ['volumeID'] },
  fc: {
    validate: (field, { targetWWNs, wwids }) =>
      requiredIf(
        !targetWWNs?.length && !wwids?.length,
        `${field}.targetWWNs`,
        'must specify either targetWWNs or wwids, but not both',
      ),
  },
  flexVolume: { required: ['driver'] },
  azureFile: { required: ['secretName', 'shareName'] },
  vsphereVolume: { required: ['volumePath'] },
  photonPersistentDisk: { required: ['pdID'] },
  portworxVolume: { required: ['volumeID'] },
  azureDisk: { required: ['diskName', 'diskURI'] },
  scaleIO: { required: ['gateway', 'system', 'volumeName'] },
  local: {
    required: ['path'],
    validate: (field, { path }) => validatePathNoBacksteps(`${field}.path`, path ?? ''),
  },
  storageos: { required: ['volumeName'] },
  csi: {
    validate: (field, csi) => [
      ...validateDriverName(`${field}.driver`, csi.driver),
      ...validateRequiredString(`${field}.volumeHandle`, csi.volumeHandle),
      ...secretFields.flatMap((name) => {
        const secret = csi[name];
        if (!secret) return [];
        return [
          ...validateRequiredString(`${field}.${name}.name`, secret.name, dnsSubdomain),
          ...validateRequiredString(`${field}.${name}.namespace`, secret.namespace, dnsLabel),
        ];
      }),
    ],
  },
};

type Source = Readonly<Record<string, unknown>>;

const rulesByName = sources as Readonly<Record<string, SourceRules<Source>>>;

/**
 * Returns the sources that are set in a spec, with their field names. A valid volume has exactly
 * one.
 */
export function getVolumeSources(spec: Spec): [name: string, source: Source][] {
  return Object.keys(sources).flatMap((name) => {
    const source = spec[name as keyof Spec] as Source | undefined;
    return source ? [[name, source] as [string, Source]] : [];
  });
}

/** Applies the defaults of each source in a spec. */
export function defaultVolumeSources(spec: Spec): Spec {
  const defaulted = getVolumeSources(spec).map(([name, source]) => [
    name,
    { ...rulesByName[name]!.defaults, ...source },
  ]);
  return { ...spec, ...Object.fromEntries(defaulted) };
}

/** Validates that a volume has exactly one source, and validates that source. */
export function validateVolumeSources(spec: Spec): FieldError[] {
  const [first, ...others] = getVolumeSources(spec);
  if (!first) return [requiredValue('spec', 'must specify a volume type')];
  const [name, source] = first;
  const { required = [], validate } = rulesByName[name]!;
  return [
    ...required
      .filter((each) => !source[each])
      .map((each) => requiredValue(`spec.${name}.${each}`)),
    ...(validate?.(`spec.${name}`, source) ?? []),
    ...others.map(([other]) =>
      forbiddenValue(`spec.${other}`, 'may not specify more than 1 volume type'),
    ),
  ];
}
