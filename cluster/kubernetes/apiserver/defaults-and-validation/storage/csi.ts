import {
  type CSIDriver,
  type CSINode,
  type CSIStorageCapacity,
  compareQuantities,
  deepEqual,
  type FieldError,
  type ResourceStrategy,
  type VolumeAttachment,
} from 'course/kit';
import {
  duplicateValue,
  immutableFieldMessage,
  invalidValue,
  validateEnum,
  validateNonNegative,
  validateString,
} from '#apimachinery';
import { asGoValue } from '../fields/go-struct.ts';
import { validateLabelSelector } from '../fields/selectors.ts';
import { dnsSubdomain, qualifiedName } from '../fields/text-formats.ts';
import {
  duplicateIf,
  forbiddenIf,
  invalidIf,
  requiredIf,
  validateEach,
  validateImmutableField,
  validateOptionalString,
  validateRequiredString,
  validateTokenLifetime,
} from '../fields/validators.ts';
import { validateDriverName } from './volume-fields.ts';

// Upstream: kubernetes pkg/apis/storage/v1/defaults.go and
// pkg/apis/storage/validation/validation.go.

/** Defaults and validates CSIDrivers, which describe a driver's capabilities. */
export const csiDriverStrategy: Partial<ResourceStrategy> = {
  default(object) {
    const { spec } = object as Partial<CSIDriver>;
    const modes = spec?.volumeLifecycleModes;
    const defaults = {
      attachRequired: true,
      fsGroupPolicy: 'ReadWriteOnceWithFSType',
      podInfoOnMount: false,
      requiresRepublish: false,
      seLinuxMount: false,
      storageCapacity: false,
    };
    const volumeLifecycleModes = modes?.length ? modes : ['Persistent'];
    return { ...object, spec: { ...defaults, ...spec, volumeLifecycleModes } };
  },
  validate(object, old) {
    const { spec = {} } = object as Partial<CSIDriver>;
    const { attachRequired, volumeLifecycleModes: modes = [], tokenRequests = [] } = spec;
    const oldSpec = (old as Partial<CSIDriver> | undefined)?.spec ?? spec;
    const policies = ['File', 'None', 'ReadWriteOnceWithFSType'];
    return [
      ...validateEnum('spec.fsGroupPolicy', spec.fsGroupPolicy, policies),
      ...validateTokenRequests(tokenRequests),
      ...modes.flatMap((mode) =>
        validateEnum('spec.volumeLifecycleModes', mode, ['Persistent', 'Ephemeral']),
      ),
      ...validateImmutableField('spec.attachedRequired', attachRequired, oldSpec.attachRequired),
      ...validateImmutableField('spec.volumeLifecycleModes', modes, oldSpec.volumeLifecycleModes),
    ];
  },
};

function validateTokenRequests(requests: CSIDriver['spec']['tokenRequests'] = []): FieldError[] {
  const audiences = requests.map(({ audience = '' }) => audience);
  return validateEach('spec.tokenRequests', requests, (field, request, i) => {
    const { audience = '', expirationSeconds } = request;
    if (audiences.indexOf(audience) < i) return [duplicateValue(`${field}.audience`, audience)];
    return validateTokenLifetime(`${field}.expirationSeconds`, expirationSeconds);
  });
}

type NodeDriver = CSINode['spec']['drivers'][number];

/** Validates CSINodes, which list the drivers installed on a node. */
export const csiNodeStrategy: Partial<ResourceStrategy> = {
  validate(object, old) {
    const drivers = (object as Partial<CSINode>).spec?.drivers ?? [];
    const oldDrivers = (old as Partial<CSINode> | undefined)?.spec?.drivers ?? [];
    return [
      ...validateEach('spec.drivers', drivers, (field, driver, i) => [
        ...validateNodeDriver(field, driver),
        ...duplicateIf(
          drivers.findIndex(({ name }) => name === driver.name) < i,
          `${field}.name`,
          driver.name,
        ),
      ]),
      ...drivers
        .filter((driver) =>
          oldDrivers.some(
            (oldDriver) => oldDriver.name === driver.name && !deepEqual(oldDriver, driver),
          ),
        )
        .map((driver) =>
          invalidValue(
            'spec.drivers',
            asGoValue(driver, 'storage.k8s.io/v1.CSINodeDriver'),
            immutableFieldMessage,
          ),
        ),
    ];
  },
};

function validateNodeDriver(field: string, driver: NodeDriver): FieldError[] {
  const { name, nodeID, allocatable, topologyKeys = [] } = driver;
  return [
    ...validateDriverName(`${field}.name`, name),
    ...validateRequiredString(`${field}.nodeID`, nodeID),
    ...validateNonNegative(`${field}.allocatable.count`, allocatable?.count),
    ...topologyKeys.flatMap((key, i) => [
      ...requiredIf(key === '', field),
      ...duplicateIf(topologyKeys.indexOf(key) < i, field, key),
      ...validateString(field, key, qualifiedName),
    ]),
  ];
}

/**
 * Validates CSIStorageCapacities, which report how much space a StorageClass has on a set of nodes.
 */
export const storageCapacityStrategy: Partial<ResourceStrategy> = {
  validate(object, old) {
    const { nodeTopology, storageClassName = '', capacity } = object as Partial<CSIStorageCapacity>;
    return [
      ...validateLabelSelector('nodeTopology', nodeTopology),
      ...validateString('storageClassName', storageClassName, dnsSubdomain),
      ...invalidIf(
        compareQuantities(capacity ?? '0', '0') < 0,
        'capacity',
        capacity,
        'must be greater than or equal to 0',
      ),
      ...(old ? validateImmutableField('nodeTopology', nodeTopology, old.nodeTopology) : []),
      ...(old
        ? validateImmutableField('storageClassName', storageClassName, old.storageClassName ?? '')
        : []),
    ];
  },
};

/**
 * Defaults and validates VolumeAttachments, which request that a volume be attached to a node. The
 * status always has `attached`.
 */
export const attachmentStrategy: Partial<ResourceStrategy> = {
  default: (object) => ({
    ...object,
    status: { attached: false, ...(object as Partial<VolumeAttachment>).status },
  }),
  validate(object, old) {
    const {
      attacher,
      nodeName = '',
      source = {},
    } = (object as Partial<VolumeAttachment>).spec ?? {};
    const { persistentVolumeName: volume, inlineVolumeSpec: inline } = source;
    const goSpec = asGoValue(object.spec ?? {}, 'storage.k8s.io/v1.VolumeAttachmentSpec');
    const volumeField = 'spec.source.persistentVolumeName';
    const exactlyOneDetail =
      'must specify exactly one of inlineVolumeSpec and persistentVolumeName';
    return [
      ...validateRequiredString('spec.attacher', attacher),
      ...requiredIf(volume === undefined && !inline, 'spec.source', exactlyOneDetail),
      ...requiredIf(volume === '', volumeField, 'must specify non empty persistentVolumeName'),
      ...forbiddenIf(volume && inline, 'spec.source', exactlyOneDetail),
      ...validateString('spec.nodeName', nodeName, dnsSubdomain),
      ...(old
        ? invalidIf(
            !deepEqual(object.spec ?? {}, old.spec ?? {}),
            'spec',
            goSpec,
            immutableFieldMessage,
          )
        : validateDriverName('spec.attacher', attacher)),
      ...validateOptionalString(volumeField, volume, dnsSubdomain),
    ];
  },
};
