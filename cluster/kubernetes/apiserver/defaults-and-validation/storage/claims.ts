import {
  apiResources,
  type Client,
  compareQuantities,
  deepEqual,
  type FieldError,
  forbidden,
  type PersistentVolumeClaim,
  type PersistentVolumeClaimSpec,
  type TypedLocalObjectReference,
  type Unstructured,
} from 'course/kit';
import { requiredValue, validateEnum } from '#apimachinery';
import { findObject } from '#kubernetes-logic';
import type { ClusterStrategy } from '../cluster-strategy.ts';
import { validateLabelSelector } from '../fields/selectors.ts';
import { dnsSubdomain } from '../fields/text-formats.ts';
import {
  forbiddenIf,
  invalidIf,
  requiredIf,
  validateImmutableField,
  validateOptionalString,
  validateRequiredString,
} from '../fields/validators.ts';
import {
  addProtectionFinalizer,
  validateAccessModes,
  validatePositiveQuantity,
  validateSizes,
  volumeModes,
} from './volume-fields.ts';

/**
 * Defaults and validates PersistentVolumeClaims.
 * Upstream: SetDefaults_PersistentVolumeClaim and ValidatePersistentVolumeClaim.
 */
export const claimStrategy = (registries: () => Client): Partial<ClusterStrategy> => ({
  defaultDecoded: defaultWholeClaim,
  default(object) {
    const claim = defaultWholeClaim(object);
    return { ...claim, spec: normalizeDataSources((claim as PersistentVolumeClaim).spec) };
  },
  admit(claim, old) {
    if (!old) return addProtectionFinalizer(claim, 'kubernetes.io/pvc-protection');
    requireExpansionAllowed(
      claim as PersistentVolumeClaim,
      old as PersistentVolumeClaim,
      registries(),
    );
    return claim;
  },
  validate(object, old) {
    const claim = object as PersistentVolumeClaim;
    return [
      ...validateClaimSpec('spec', claim.spec),
      ...(old ? validateClaimUpdate(claim, old as PersistentVolumeClaim) : []),
      ...validateSizes('status.capacity', claim.status?.capacity),
    ];
  },
});

function defaultWholeClaim(object: Unstructured): Unstructured {
  const claim = defaultClaim(object as PersistentVolumeClaim);
  return { ...claim, status: { phase: 'Pending', ...claim.status } };
}

/** Applies defaults to a claim or claim template. */
export function defaultClaim(claim: PersistentVolumeClaim): PersistentVolumeClaim {
  return { ...claim, spec: { volumeMode: 'Filesystem', ...claim.spec } };
}

/** Validates the spec of a claim or claim template. */
export function validateClaimSpec(
  field: string,
  spec: PersistentVolumeClaimSpec = {},
): FieldError[] {
  const { accessModes, storageClassName, dataSource, dataSourceRef } = spec;
  const size = spec.resources?.requests?.storage;
  const sizeField = `${field}.resources[storage]`;
  return [
    ...requiredIf(
      !accessModes?.length,
      `${field}.accessModes`,
      'at least 1 access mode is required',
    ),
    ...validateLabelSelector(`${field}.selector`, spec.selector),
    ...validateAccessModes(`${field}.accessModes`, accessModes),
    ...(size === undefined
      ? [requiredValue(sizeField)]
      : validatePositiveQuantity(sizeField, size)),
    ...validateOptionalString(
      `${field}.storageClassName`,
      storageClassName || undefined,
      dnsSubdomain,
    ),
    ...validateEnum(`${field}.volumeMode`, spec.volumeMode, volumeModes),
    ...(dataSource ? validateDataSource(`${field}.dataSource`, dataSource) : []),
    ...(dataSourceRef ? validateDataSource(`${field}.dataSourceRef`, dataSourceRef) : []),
    ...invalidIf(
      dataSource && dataSourceRef && !deepEqual(dataSource, dataSourceRef),
      field,
      {},
      'must match dataSourceRef',
    ),
    ...validateOptionalString(
      `${field}.volumeAttributesClassName`,
      spec.volumeAttributesClassName || undefined,
      dnsSubdomain,
    ),
  ];
}

const legacySourceKinds = ['/PersistentVolumeClaim', 'snapshot.storage.k8s.io/VolumeSnapshot'];

/**
 * Keeps `dataSource` and `dataSourceRef` in sync. On its own, the older `dataSource` supports only
 * two kinds and is dropped for any other. A source in another namespace is dropped too.
 * Upstream: kubernetes pkg/api/persistentvolumeclaim/util.go.
 */
function normalizeDataSources(spec: PersistentVolumeClaimSpec = {}): PersistentVolumeClaimSpec {
  const { dataSource, dataSourceRef, ...rest } = spec;
  const isLegacyKind = legacySourceKinds.includes(
    `${dataSource?.apiGroup ?? ''}/${dataSource?.kind}`,
  );
  const isLocalRef = dataSourceRef && !('namespace' in dataSourceRef);
  const source = isLocalRef ? dataSourceRef : isLegacyKind && dataSource;
  return source ? { ...rest, dataSource: dataSource ?? source, dataSourceRef: source } : rest;
}

function validateDataSource(field: string, source: TypedLocalObjectReference): FieldError[] {
  const { apiGroup, kind = '', name } = source;
  const detail = "must be 'PersistentVolumeClaim' when referencing the default apiGroup";
  return [
    ...validateRequiredString(`${field}.name`, name),
    ...validateRequiredString(`${field}.kind`, kind),
    ...invalidIf(!apiGroup && kind !== 'PersistentVolumeClaim', field, kind, detail),
    ...validateOptionalString(`${field}.apiGroup`, apiGroup, dnsSubdomain),
  ];
}

function getRequestedSize({ spec }: PersistentVolumeClaim): string {
  return spec?.resources?.requests?.storage ?? '0';
}

/**
 * Throws Forbidden if a bound claim grows but its StorageClass doesn't allow expansion.
 * Upstream: kubernetes plugin/pkg/admission/storage/persistentvolume/resize/admission.go.
 */
function requireExpansionAllowed(
  claim: PersistentVolumeClaim,
  old: PersistentVolumeClaim,
  registries: Client,
): void {
  if (
    old.status?.phase !== 'Bound' ||
    compareQuantities(getRequestedSize(claim), getRequestedSize(old)) <= 0
  )
    return;
  const name = old.spec?.storageClassName;
  if (name && findObject(registries, 'storageclasses', '', name)?.allowVolumeExpansion) return;
  const detail =
    'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize';
  throw forbidden(apiResources.persistentvolumeclaims, old.metadata?.name ?? '', detail);
}

/**
 * Validates an update. A bound claim can be resized, and the volume and class can each be set once.
 */
function validateClaimUpdate(
  claim: PersistentVolumeClaim,
  old: PersistentVolumeClaim,
): FieldError[] {
  const { spec = {}, status } = claim;
  const { volumeName, storageClassName, volumeAttributesClassName } = spec as Record<
    string,
    string
  >;
  const oldSpec = { volumeName, storageClassName, ...old.spec };
  const sizeChange = compareQuantities(getRequestedSize(claim), getRequestedSize(old));
  const { resources = {} } = oldSpec;
  const resized = {
    ...resources,
    requests: { ...resources.requests, storage: getRequestedSize(claim) },
  };
  const mayResize =
    spec.resources?.requests?.storage && (status?.phase === 'Bound' || sizeChange === 0);
  const allowed = {
    ...oldSpec,
    ...(status?.phase === 'Bound' && { volumeAttributesClassName }),
    ...(mayResize && { resources: resized }),
  };
  const detail =
    'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims';
  return [
    ...forbiddenIf(!deepEqual(spec, allowed), 'spec', detail),
    ...forbiddenIf(
      sizeChange < 0 &&
        compareQuantities(getRequestedSize(claim), status?.capacity?.storage ?? '0') <= 0,
      'spec.resources.requests.storage',
      'field can not be less than status.capacity',
    ),
    ...validateImmutableField('volumeMode', spec.volumeMode, oldSpec.volumeMode),
    ...forbiddenIf(
      old.status?.currentVolumeAttributesClassName && !volumeAttributesClassName,
      'spec.volumeAttributesClassName',
      `update to ${volumeAttributesClassName === '' ? 'empty string' : 'nil'} is forbidden when status.currentVolumeAttributesClassName is not nil`,
    ),
  ];
}
